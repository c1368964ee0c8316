using System.IO.Hashing;

namespace WalSweep.Tests.Sweep.Parquet;

/// <summary>Damages pages and recomputes their checksums, so that the damage reaches the decoders.</summary>
internal static class ForgedPage
{
    /// <summary>The pages of an intact file.</summary>
    public static List<Page> PagesOf(byte[] file)
    {
        var found = new List<Page>();
        using TableReader reader = TableReader.Open(file, "memory");
        foreach (ChunkInfo chunk in reader.File.RowGroups.SelectMany(g => g.Columns))
        {
            for (int start = (int)chunk.Offset; start < chunk.Offset + chunk.StoredBytes;)
            {
                var page = PageHeader.Read(file, start, 0, new Place("memory", ""));
                found.Add(new Page(start, page.ContentStart, page.StoredBytes));
                start = page.End;
            }
        }

        return found;
    }

    /// <summary>Changes one to three bytes of a page's content, and its checksum.</summary>
    public static byte[] Damage(byte[] original, Page page, Random random)
    {
        byte[] file = [.. original];
        int checksum = page.Start;
        for (int field = 1; field < 4; field++)
        {
            checksum = EndOfVarint(file, checksum + 1);
        }

        checksum++;
        int length = EndOfVarint(file, checksum) - checksum;
        var encoded = new ByteBuffer(64);
        do
        {
            for (int change = random.Next(1, 4); change > 0; change--)
            {
                file[page.ContentStart + random.Next(Math.Min(page.ContentBytes, random.Next(2) == 0 ? 16 : int.MaxValue))] =
                    (byte)random.Next(256);
            }

            encoded.Truncate();
            encoded.WriteZigzag((int)Crc32.HashToUInt32(file.AsSpan(page.ContentStart, page.ContentBytes)));
        }
        while (encoded.Length != length);
        encoded.Written.CopyTo(file.AsSpan(checksum));
        return file;
    }

    private static int EndOfVarint(byte[] file, int start)
    {
        while (file[start] >= 0x80)
        {
            start++;
        }

        return start + 1;
    }

    /// <summary>A page: where its header and its content begin, and the bytes of the content.</summary>
    internal readonly record struct Page(int Start, int ContentStart, int ContentBytes);
}
