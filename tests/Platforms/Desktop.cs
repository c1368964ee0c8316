using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

// Runs a command in surroundings that only Windows has, and exits with the command's code.
//   desktop excel FILE COMMAND...     while FILE is open, as it is in Excel
//   desktop console FILE COMMAND...   in a new console, whose text is then written to FILE
return args switch
{
    ["excel", var file, _, ..] => RunBesideExcel(file, args[2..]),
    ["console", _, _, ..] => Run([Environment.ProcessPath!, "this-console", .. args[1..]], inNewConsole: true),
    ["this-console", var file, _, ..] => RunAndCopyScreen(file, args[2..]),
    _ => throw new ArgumentException("Usage: desktop excel|console FILE COMMAND..."),
};

static int Run(string[] command, bool inNewConsole = false)
{
    using var process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { CreateNoWindow = inNewConsole })!;
    process.WaitForExit();
    return process.ExitCode;
}

// Excel may write the file, and lets others read it, but not write, rename or delete it.
static int RunBesideExcel(string file, string[] command)
{
    using var held = File.Open(file, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
    return Run(command);
}

static int RunAndCopyScreen(string file, string[] command)
{
    // The code page of an American Windows, which has neither ✓ nor ✗.
    const uint CodePage = 437;
    const int StandardOutput = -11;
    Require(SetConsoleOutputCP(CodePage));

    // A process inherits its parent's output even in a new console, so this opens the console itself.
    const uint ReadAndWrite = 0xC0000000;
    var console = CreateFileW("CONOUT$", ReadAndWrite, FileShare.ReadWrite, security: 0, FileMode.Open, flags: 0, template: 0);
    Require(console != -1 && SetStdHandle(StandardOutput, console));
    int exitCode = Run(command);
    var screen = new char[Console.BufferWidth * (Console.CursorTop + 1)];
    Require(ReadConsoleOutputCharacterW(console, screen, screen.Length, 0, out int length));
    File.WriteAllLines(file, screen[..length].Chunk(Console.BufferWidth).Select(line => new string(line).TrimEnd()));
    return exitCode;
}

static void Require(bool succeeded)
{
    if (!succeeded)
    {
        throw new Win32Exception(Marshal.GetLastPInvokeError());
    }
}

[DllImport("kernel32", SetLastError = true)]
static extern bool SetConsoleOutputCP(uint codePage);

[DllImport("kernel32", SetLastError = true)]
static extern bool SetStdHandle(int which, nint handle);

[DllImport("kernel32", SetLastError = true, CharSet = CharSet.Unicode)]
static extern nint CreateFileW(string name, uint access, FileShare share, nint security, FileMode mode, uint flags, nint template);

[DllImport("kernel32", SetLastError = true, CharSet = CharSet.Unicode)]
static extern bool ReadConsoleOutputCharacterW(nint console, [Out] char[] text, int capacity, int firstCell, out int length);
