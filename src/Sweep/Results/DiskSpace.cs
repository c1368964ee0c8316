using System.ComponentModel;
using System.Runtime.InteropServices;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Asks the system directly where <see cref="DriveInfo"/> is wrong. On Windows, it rejects <c>\\server\share</c> and misses disks mounted
/// in folders. On Linux, it multiplies blocks by <c>f_bsize</c>, which is 256 times too large on Docker Desktop's mounts.
/// </summary>
internal static partial class DiskSpace
{
    /// <summary>The free bytes of a file system that reports no size, such as ramfs. Any sweep fits.</summary>
    public const long Unknown = long.MaxValue;

    /// <summary>Free bytes on the disk of a folder, which need not exist, or <see cref="Unknown"/>.</summary>
    /// <exception cref="StorageException">Its drive or share cannot be reached.</exception>
    public static long FreeBytes(string folder, Func<string, bool> exists) => StorageException.Guard(folder, () =>
    {
        string path = Path.GetFullPath(folder);
        while (!exists(path))
        {
            path = Path.GetDirectoryName(path) ?? throw new DirectoryNotFoundException($"cannot reach {path}");
        }

        if (OperatingSystem.IsWindows())
        {
            return FreeBytesOnWindows(path);
        }

        return BlocksOnLinux(path)?.FreeBytes ?? FreeBytesOf(new DriveInfo(path));
    });

    /// <summary>Null if the call fails or is not available. Other systems lay out its result differently.</summary>
    internal static Blocks? BlocksOnLinux(string folder)
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess)
        {
            return null;
        }

        try
        {
            return StatVfs(folder, out var blocks) == 0 ? blocks : null;
        }
        catch (Exception failure) when (failure is DllNotFoundException or EntryPointNotFoundException)
        {
            return null;
        }
    }

    /// <summary>This is right on macOS, where the <c>f_bsize</c> of <c>statfs</c> is the unit of the block counts.</summary>
    private static long FreeBytesOf(DriveInfo drive) => OrUnknown(drive.AvailableFreeSpace, drive.TotalSize);

    private static long OrUnknown(long availableBytes, long totalBytes) => totalBytes == 0 ? Unknown : availableBytes;

    /// <summary>The name of a share must end with a backslash.</summary>
    private static long FreeBytesOnWindows(string folder) =>
        GetDiskFreeSpace(Path.EndsInDirectorySeparator(folder) ? folder : folder + '\\', out long available, out long total, out _)
            ? OrUnknown(available, total)
            : throw new IOException(new Win32Exception(Marshal.GetLastPInvokeError()).Message);

    [LibraryImport("kernel32", EntryPoint = "GetDiskFreeSpaceExW", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool GetDiskFreeSpace(string folder, out long availableToUser, out long total, out long free);

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatVfs(string path, out Blocks blocks);

    /// <summary>The start of <c>struct statvfs</c> on 64-bit Linux, with room to spare for the rest.</summary>
    /// <param name="TransferBytes"><c>f_bsize</c>: the preferred size of a read or write.</param>
    /// <param name="BlockBytes"><c>f_frsize</c>: the unit of the three counts.</param>
    /// <param name="Total"><c>f_blocks</c>.</param>
    /// <param name="Free"><c>f_bfree</c>, which includes the blocks that only root may use.</param>
    /// <param name="Available"><c>f_bavail</c>.</param>
    [StructLayout(LayoutKind.Sequential, Size = 256)]
    internal readonly record struct Blocks(ulong TransferBytes, ulong BlockBytes, ulong Total, ulong Free, ulong Available)
    {
        public long FreeBytes => OrUnknown(BytesOf(Available), BytesOf(Total));

        private long BytesOf(ulong blocks) => long.CreateSaturating((UInt128)blocks * BlockBytes);
    }
}
