namespace WalSweep.Tests.Sweep.Config;

/// <summary>No file can crash the reader. It gives a clear message, in bounded time and size.</summary>
public class HostileConfigTests
{
    private const string Start = "{\"name\": \"x\", \"count\": 1, ";

    [Theory]
    [InlineData("", "c.json:1:1: …JSON…found an empty file")]
    [InlineData(" \n// nothing yet\n", "c.json:3:1: …JSON…found an empty file")]
    [InlineData("{", "c.json:1:2: …a closing bracket (} or ])…found the end of the file")]
    [InlineData("{\"name\": \"x", "c.json:1:12: …a closing quote (\")…found the end of the file")]
    [InlineData("{\"name\": \"x\n\"count\": 1}", "c.json:1:12: …a closing quote (\") before the end of the line")]
    [InlineData("{\n  \"name\": \"x\"\n  \"count\": 1}", "c.json:3:3: …a comma before this")]
    [InlineData("{\"name\": \"x\" count: 1}", "c.json:1:14: …a comma or a closing bracket…found \"count\"")]
    [InlineData("{\"name\" \"x\"}", "c.json:1:9: …a colon (:) after the key…found '\"'")]
    [InlineData("{name: \"x\"}", "c.json:1:2: a key…quotes…\"name\"")]
    [InlineData("{'name': 'x'}", "c.json:1:2: …double quotes (\")…found a single quote (')")]
    [InlineData("{\"name\": \"x\",\n", "c.json:2:1: …found the end of the file")]
    [InlineData("{,}", "c.json:1:2: …a key in double quotes…found ','")]
    [InlineData("{\"name\": }", "c.json:1:10: …a value…found '}'")]
    [InlineData("{\"näme\": tru}", "c.json:1:13: text…quotes…\"tru\"")]
    [InlineData("{\"name\": x}", "c.json:1:10: text…quotes…\"x\"")]
    [InlineData("{\"name\": \"x\", \"count\": NaN}", "c.json:1:24: text…quotes…\"NaN\"")]
    [InlineData("{\"latency\": 1.5ms}", "c.json:1:16: a number with a unit…quotes…\"1.5ms\"")]
    [InlineData("{\"write_rate\": 5k/s, \"x\": 1}", "c.json:1:17: a number with a unit…quotes…\"5k/s\"")]
    [InlineData("{\"burst_factor\": 1,5}",
        "c.json:1:20: …a key…found \"5\"…decimal…point…")]
    [InlineData("{\"file\": \"C:\\data.csv\"}", "c.json:1:14: a backslash in a text is written twice (\\\\)")]
    [InlineData("{\"name\": \"x\", \"count\": 1]", "c.json:1:25: …another closing bracket…found ']'")]
    [InlineData(
        "{\"name\": \"x\", \"count\": 1} 7", "c.json:1:27: …end of the file…found \"7\"")]
    [InlineData("{\"name\": \"x\", \"count\": 1, /* open", "c.json:1:27: …*/ at the end of the comment…found the end of the file")]
    [InlineData("{\"name\": \"x\", \"count\": 01}", "c.json:1:25: not JSON: Invalid leading zero before '1'.")]
    public void Invalid_JSON_is_reported_with_its_position_and_a_fix(string text, string expected) =>
        MessageAssert.Fits(expected, Configs.ErrorsOf(text));

    /// <summary>Error columns count characters, not bytes.</summary>
    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_byte_order_mark_gives_the_encoding(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        var text = "{\n  \"name\": \"x\", \"title\": \"café “q”\", \"cuont\": 1, \"count\": 1}";
        const string expected = "c.json:2:37: unknown key \"cuont\"; did you mean \"count\"?";
        Assert.Equal(expected, Configs.ErrorsOf([.. encoding.GetPreamble(), .. encoding.GetBytes(text)]));
        var good = encoding.GetBytes(text.Replace("\"cuont\": 1, ", "", StringComparison.Ordinal));
        Assert.Equal("café “q”", ConfigReader.Parse([.. encoding.GetPreamble(), .. good], "c.json", ".").Title);
    }

    [Fact]
    public void Comments_trailing_commas_and_a_byte_order_mark_are_accepted() =>
        Assert.Equal("", Configs.ErrorsOf("\uFEFF// a sweep\n{\"name\": \"x\", /* many */ \"count\": 1, \"parameters\": {}, }\n// end"));

    [Theory]
    [InlineData("\"parameters\": {\"write_rate\": \"1e999/s\"}}", "found \"1e999/s\"")]
    [InlineData("\"weather\": {\"burst_factor\": 1e999}}", "found 1e999")]
    [InlineData("\"seed\": 99999999999999999999999999}", "found 99999999999999999999999999")]
    [InlineData("\"seed\": 1e400}", "found 1e400")]
    [InlineData("\"weather\": {\"burst_factor\": -1e999}}", "found -1e999")]
    [InlineData("\"weather\": {\"outage\": {\"uniform\": [\"1e-320s\", \"1e308s\"]}}}", "… 1us and 30d")]
    [InlineData("\"title\": \"\\ud800\"}", "surrogate pair")]
    [InlineData("\"\\udc00\": 1}", "surrogate pair")]
    [InlineData("\"w\u202Erite\u0007\": 1}", "unknown key \"w\\u202erite\\u0007\"")]
    [InlineData("\"durability\": \"\U0001F512\"}", "found \"\U0001F512\"")]
    public void Extreme_numbers_and_unusual_characters_get_a_readable_error(string members, string expected)
    {
        var text = members.Replace("\u0007", "\\u0007", StringComparison.Ordinal);
        MessageAssert.Has(expected, Configs.ErrorsOf(Start + text));
    }

    [Fact]
    public void Letters_that_are_not_UTF8_matter_only_in_a_text()
    {
        Assert.Equal("", Configs.ErrorsOf(Encoding.Latin1.GetBytes("// Größe\n{\"name\": \"x\", \"count\": 1}")));
        var titled = "{\"name\": \"x\", \"count\": 1,\n \"title\": \"Größe\"}";
        MessageAssert.Fits("c.json:2:11: title: …save the file as UTF-8", Configs.ErrorsOf(Encoding.Latin1.GetBytes(titled)));
        MessageAssert.Fits("c.json:1:1: …save it as UTF-8", Configs.ErrorsOf(Encoding.Unicode.GetBytes(titled)));
    }

    [Fact]
    public void Deep_nesting_is_refused()
    {
        var text = Start + "\"parameters\": " + string.Concat(Enumerable.Repeat("{\"a\":[", 100_000));
        MessageAssert.Names(Configs.ErrorsOf(text), "16 brackets");
    }

    [Fact]
    public void A_huge_file_is_refused_without_being_read_to_the_end()
    {
        var path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        try
        {
            using (var file = File.Create(path))
            {
                file.SetLength(1L << 30);
            }

            var refusal = Assert.Throws<ConfigException>(() => ConfigReader.Load(path));
            MessageAssert.Fits($"{path}:… 128 MiB…", refusal.Message);
        }
        finally
        {
            File.Delete(path);
        }
    }

    [Fact]
    public void A_missing_file_and_a_folder_are_named()
    {
        var missing = Assert.Throws<ConfigException>(() => ConfigReader.Load("no/such.json"));
        MessageAssert.Fits("no/such.json: …no such file", missing.Message);
        var folder = Assert.Throws<ConfigException>(() => ConfigReader.Load(Path.GetTempPath()));
        MessageAssert.Names(folder.Message, "a folder");
    }

    [Theory]
    [InlineData(1_000_000, "at most 250000 values")]
    [InlineData(200_000, "and 199900 more errors")]
    [Heavy]
    public void A_million_keys_give_a_bounded_report(int keys, string expected)
    {
        var text = new StringBuilder(Start);
        for (var i = 0; i < keys; i++)
        {
            text.Append("\"k").Append(i).Append("\":1,");
        }

        var errors = Configs.ErrorsOf(text.Append('}').ToString());
        Assert.Contains(expected, errors, StringComparison.Ordinal);
        Assert.InRange(errors.Split('\n').Length, 1, 101);
    }

    [Fact]
    public void Repeated_keys_and_long_ones_give_a_bounded_report()
    {
        var key = new string('k', 100_000);
        var errors = Configs.ErrorsOf(Start + string.Concat(Enumerable.Repeat($"\"{key}\": 1, ", 100)) + "}");
        Assert.InRange(errors.Length, 1, 100 * 200);
    }

    [Fact]
    [Sampled]
    public void Any_mutation_of_a_good_file_is_read_or_refused_but_never_crashes()
    {
        const int seed = 99;
        var random = new Random(seed);
        var good = Encoding.UTF8.GetBytes(Golden.Read("configs/extremes.json"));
        var refused = 0;
        var count = TestSample.Size(small: 600, full: 3_000);
        for (var i = 0; i < count; i++)
        {
            var text = good.ToArray();
            for (var change = random.Next(1, 4); change > 0; change--)
            {
                text[random.Next(text.Length)] = i % 2 == 0 ? (byte)random.Next(256) : good[random.Next(text.Length)];
            }

            refused += Configs.ErrorsOf(random.Next(10) == 0 ? text[..random.Next(text.Length)] : text).Length > 0 ? 1 : 0;
        }

        Assert.InRange(refused, count / 3, count - 1);
    }
}
