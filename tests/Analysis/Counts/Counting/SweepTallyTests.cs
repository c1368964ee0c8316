using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Counting;

public sealed class SweepTallyTests
{
    /// <summary>However a sweep is split into parts, their saved counts add up to those of a single accumulator.</summary>
    [Fact]
    public void Saved_tallies_add_up_to_the_whole()
    {
        const int Count = 3000;
        var whole = SyntheticSweep.Accumulate(Count);
        var sum = SyntheticSweep.Accumulator(SyntheticSweep.Outage(), SyntheticSweep.WriteRate(), SyntheticSweep.Protocols.Count);
        var part = SyntheticSweep.Accumulator(SyntheticSweep.Outage(), SyntheticSweep.WriteRate(), SyntheticSweep.Protocols.Count);
        for (int scenario = 0; scenario < Count; scenario++)
        {
            part.Add([.. Enumerable.Range(0, SyntheticSweep.Protocols.Count).Select(protocol => SyntheticSweep.Row(scenario, protocol))]);
            if (scenario % 700 == 699 || scenario == Count - 1)
            {
                sum.AddSaved(part.Save());
                part.Clear();
            }
        }

        Assert.Equal(whole.Save(), sum.Save());
    }

    /// <summary>Receipts store the format and messages show it, so it must identify the axes without listing them.</summary>
    [Fact]
    public void The_format_string_is_short_and_changes_with_the_axes()
    {
        static string FormatOf(string retention, int count = 100) => SweepTally.FormatOf(Configs.Parse($$"""
            {
              "name": "x", "count": {{count}},
              "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "retention_bytes": { "uniform": ["1MiB", "{{retention}}"] },
                "max_rounds": { "uniform": [3, 30] } }
            }
            """));

        Assert.Equal(FormatOf("2MiB"), FormatOf("2MiB", count: 200));
        Assert.NotEqual(FormatOf("2MiB"), FormatOf("3MiB"));
        Assert.InRange(FormatOf("2MiB").Length, 1, 60);
    }

    [Fact]
    public void A_truncated_tally_or_one_with_other_cells_is_rejected()
    {
        byte[] saved = SyntheticSweep.Accumulate(100).Save();
        var other = SyntheticSweep.Accumulator(SyntheticSweep.Outage(3), SyntheticSweep.WriteRate(), SyntheticSweep.Protocols.Count);
        Assert.Throws<InvalidDataException>(() => other.AddSaved(saved));
        Assert.Throws<InvalidDataException>(() => SyntheticSweep.Accumulate(0).AddSaved(saved.AsSpan(0, saved.Length - 1)));
    }

    /// <summary>
    /// Most damage still looks like valid counts, so only the checksum catches it. Receipts store the tally as Base64, where a changed
    /// character that decodes to the same bytes does no harm.
    /// </summary>
    [Fact]
    public void Changing_any_character_of_a_saved_tally_is_detected()
    {
        var saved = SyntheticSweep.Accumulate(100).Save();
        var text = Convert.ToBase64String(saved);
        var sum = SyntheticSweep.Accumulate(0);
        var empty = sum.Save();
        var damaged = 0;
        for (var at = 0; at < text.TrimEnd('=').Length; at++)
        {
            var bytes = Convert.FromBase64String($"{text[..at]}{(text[at] == 'A' ? 'B' : 'A')}{text[(at + 1)..]}");
            if (!bytes.AsSpan().SequenceEqual(saved))
            {
                Assert.Throws<InvalidDataException>(() => sum.AddSaved(bytes));
                damaged++;
            }
        }

        Assert.True(damaged >= text.TrimEnd('=').Length - 1, $"{damaged} of {text.Length}");
        Assert.Equal(empty, sum.Save());
        Assert.Throws<InvalidDataException>(() => sum.AddSaved([]));
    }
}
