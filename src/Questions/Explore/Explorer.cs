using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Timeline;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Replay;

namespace WalSweep.Questions.Explore;

/// <summary>Answers the page of <c>walsweep explore</c>. It writes no files, and remembers only each tab's latest sample.</summary>
/// <param name="config">The sweep as the command line gave it.</param>
/// <param name="word">How the command line named it.</param>
/// <param name="file">Its file.</param>
/// <param name="given">The command line's changes.</param>
/// <param name="command">Formats a walsweep command.</param>
internal sealed class Explorer(
    SweepConfig config, string word, string file, IReadOnlyList<ConfigChange> given, Func<IEnumerable<string>, string> command)
{
    /// <summary>How long to simulate for a slider's new position, and for each denser picture after it.</summary>
    private static readonly TimeSpan _firstTime = TimeSpan.FromMilliseconds(3), _laterTime = TimeSpan.FromMilliseconds(90);

    private readonly Tabs _tabs = new(config.Protocols.Count);
    private readonly List<PageView> _views = PageView.AllOf(config);
    private readonly byte[] _textAtStart = SharedFile.ReadAllBytes(file);

    internal static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> node) => new([.. items.Select(node)]);

    /// <summary>The media type and content of a resource; null if there is none of this name.</summary>
    /// <exception cref="ConfigException">The request is invalid, or its values are impossible.</exception>
    internal (string Type, byte[] Content)? Answer(string name, PageRequest request, CancellationToken stop) => name switch
    {
        "" => Text("text/html", PageWriter.Read("explore.html", typeof(Explorer))),
        "explore.js" or "maps.js" => Text("text/javascript", PageWriter.Read(name, typeof(Explorer))),
        "explore.css" => Text("text/css", $"{PageWriter.Read("page.css")}{PageWriter.Read(name, typeof(Explorer))}"
            + $"@media screen and (prefers-color-scheme:dark){{{PageWriter.Read("page-dark.css")}}}"),
        "setup" => Text("application/json", Setup().ToJsonString()),
        "frame" => ("application/octet-stream", Frame(request, stop)),
        "leave" => Text("text/plain", _tabs.Close(request.Tab) is null ? "unknown" : "closed"),
        "timeline" => ("image/svg+xml", Timeline(request)),
        "config" => ("application/json", ConfigLock.WriteBriefly(Load([.. request.Changes, CountOf(request.Count)]))),
        _ => null,
    };

    private static (string, byte[]) Text(string type, string text) => ($"{type}; charset=utf-8", Encoding.UTF8.GetBytes(text));

    private static string Invariant(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static ConfigChange CountOf(int count) => new("--count", ConfigKeys.Count, Invariant(count));

    /// <summary>The page's value replaces the command line's, and any part of it.</summary>
    private ConfigChange[] With(ConfigChange[] changes) =>
        [.. given.Where(own => !changes.Any(change => $"{own.Path}.".StartsWith($"{change.Path}.", StringComparison.Ordinal))), .. changes];

    private SweepConfig Load(ConfigChange[] changes)
    {
        RefuseIfEdited();
        return ConfigReader.LoadChanged(file, With(changes));
    }

    /// <summary>The page's headings and sliders are those of the start, so they would not fit an edited config.</summary>
    private void RefuseIfEdited()
    {
        if (!File.Exists(file) || !SharedFile.ReadAllBytes(file).AsSpan().SequenceEqual(_textAtStart))
        {
            throw new ConfigException([new(new(file), "", "The config has changed. Start explore again.")]);
        }
    }

    private PageView ViewOf(PageRequest request) => _views.Find(view => view.Name == (request["view"] ?? _views[0].Name))
        ?? throw PageRequest.Refusal("view", $"expected one of {string.Join(", ", _views.Select(view => view.Name))}");

    /// <summary>Null in a view of all scenarios.</summary>
    private MarkedMap? MapOf(SweepConfig changed, PageRequest request) =>
        ViewOf(request).Fault is { } fault ? new(changed, fault, request.Mark) : null;

    private int? ScenarioOf(PageRequest request) => request.Scenario >= config.Count
        ? throw PageRequest.Refusal("scenario", $"expected a whole number from 0 to {Invariant((int)config.Count - 1)}")
        : request.Scenario;

    private JsonObject Setup()
    {
        var (x, y) = DotAxis.Choose(DotAxis.Of(config), null, null);
        return new()
        {
            ["name"] = config.Name,
            ["title"] = config.Title,
            ["most"] = Math.Min(config.Count, PageRequest.MostScenarios),
            ["views"] = List(_views, view => new JsonArray(view.Name, view.Label)),
            ["versions"] = List(config.Protocols, version => new JsonObject { ["name"] = version.Name, ["label"] = version.Label }),
            ["controls"] = List(Controls.All(config), control => control),
            ["first"] = List(Controls.First(config, x.Key, y.Key), key => key),
        };
    }

    /// <summary>A line of JSON, then the dots from <see cref="PageRequest.From"/> on, as many as time allowed.</summary>
    private byte[] Frame(PageRequest request, CancellationToken stop)
    {
        RefuseIfEdited();
        int? marked = ScenarioOf(request);
        var (tab, abandoned) = _tabs.Begin(request.Tab);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, abandoned);
        lock (tab.Turn)
        {
            either.Token.ThrowIfCancellationRequested();
            if (request.From == 0 || tab.Sample?.Count != request.From || tab.Sampled?.SequenceEqual(request.Changes) != true)
            {
                tab.Sample = new(Load(request.Changes), tab.Sample);
            }

            // If a trial fails or the request is abandoned, the counts are incomplete and must not be continued.
            tab.Sampled = null;
            var sample = tab.Sample;
            var (x, y) = DotAxis.Choose(sample.Axes, request["x"], request["y"]);
            sample.Grow(request.From, TimeSpan.MaxValue, x, y, tab.Dots, either.Token);
            sample.Grow(request.Count, request.From == 0 ? _firstTime : _laterTime, x, y, tab.Dots, either.Token);
            tab.Sampled = request.Changes;
            if (sample.Count == request.Count)
            {
                sample.Complete(either.Token);
            }

            var head = Encoding.UTF8.GetBytes(Describe(tab, request, marked, x, y, either.Token).ToJsonString());
            return [.. head, (byte)'\n', .. tab.Dots.AsSpan((request.From * sample.DotBytes)..(sample.Count * sample.DotBytes))];
        }
    }

    private JsonObject Describe(Tab tab, PageRequest request, int? marked, DotAxis x, DotAxis y, CancellationToken stop)
    {
        var sample = tab.Sample!;
        var changed = sample.Config;
        var sets = With(request.Changes).Where(change => change.Path != ConfigKeys.Count).SelectMany(change => change.Arguments);
        string folder = $"results/{changed.Name}-explored-{SweepCommands.TagOf(config, sets)}";
        string[] replayed = ["replay", word, .. sets];
        var map = MapOf(changed, request);
        var cluster = map?.Map;
        MapAxis[] own = cluster is null ? [] : [cluster.Across, cluster.Up];
        var axes = sample.Axes.Select(axis => (axis.Key, axis.Axis.Label)).Union(own.Select(axis => (axis.Parameter.Key, axis.Axis.Label)));
        var frame = new JsonObject
        {
            ["count"] = sample.Count,
            ["x"] = cluster?.Across.Parameter.Key ?? x.Key,
            ["y"] = cluster?.Up.Parameter.Key ?? y.Key,
            ["axes"] = List(axes, axis => new JsonArray(axis.Key, axis.Label)),
            ["stops"] = map?.Stops(),
            ["maps"] = map is null
                ? PageMaps.Of(sample, tab.Dots, x, y, ViewOf(request).Subject, request)
                : PageMaps.Of(map, changed, request, isFinal: sample.Count == request.Count, stop),
            ["numbers"] = List(changed.Protocols.Index(), at => List(sample.Numbers(at.Index), row => new JsonArray(row.Name, row.Text))),
            ["lost"] = sample.AboutLostWrites(),
            ["values"] = new JsonObject(
                from parameter in ParameterSpace.All
                where request[parameter.Key] is not null && changed.Specs[parameter] is ConstantSpec
                select KeyValuePair.Create(parameter.Key, (JsonNode?)Math.Min(changed.Specs.Support(parameter).Min, double.MaxValue))),

            // A slider's first picture does not wait for the search for trials that were cut off.
            ["warnings"] = List(
                (request.From > 0 || sample.Count == request.Count ? sample.CutOff(stop) : [])
                    .Concat(changed.Warnings.Except(config.Warnings).Select(warning => $"{warning.Path}: {warning.Message}"))
                    .Append(map?.Warning).OfType<string>(),
                warning => warning),
            ["run"] = command(["run", word, .. sets, "--count", Invariant(request.Count), "--out", folder]),
        };
        if (cluster is not null && map is { Point: (double across, double up) })
        {
            var replay = SweepReplay.OfPoint(cluster.ScenarioAt(across, up), word);
            var story = TrialStory.For(replay, replay.Protocols);
            frame["marked"] = new JsonArray(cluster.Across.Axis.FractionOf(across), cluster.Up.Axis.FractionOf(up));
            frame["sentence"] = $"With {cluster.Across.Words(across)} and {cluster.Up.Words(up)}: {string.Join(' ', story)}";
            frame["replay"] = command(
            [
                .. replayed, .. cluster.Arguments, .. ClusterMap.ArgumentsOf(cluster.Across.Parameter, across),
                .. ClusterMap.ArgumentsOf(cluster.Up.Parameter, up),
            ]);
        }
        else if (marked is { } scenario)
        {
            var (dot, sentence) = sample.Inspect(scenario, x, y, stop);
            frame["marked"] = cluster is null ? List([0, 2], at => (dot[at] | (dot[at + 1] << 8)) / (double)DotAxis.Outside) : null;
            frame["sentence"] = sentence;
            var count = $"{ConfigKeys.Count}={Invariant(request.Count)}";
            frame["replay"] = command([.. replayed, "--set", count, "--scenario", Invariant(scenario)]);
        }

        return frame;
    }

    private byte[] Timeline(PageRequest request)
    {
        var changed = Load(request.Changes);
        var replay = MapOf(changed, request) is { Map: { } cluster, Point: (double across, double up) }
            ? SweepReplay.OfPoint(cluster.ScenarioAt(across, up), word)
            : SweepReplay.Draw(changed, ScenarioOf(request) ?? throw PageRequest.Refusal("scenario", "missing"), word);
        var version = ProtocolVersion.Find(request["protocol"] ?? "", replay.Protocols)
            ?? throw PageRequest.Refusal("protocol", $"expected one of {string.Join(", ", replay.Protocols)}");

        // All versions get the same time axis, so that their pictures can be compared.
        var all = replay.Protocols.ToDictionary(one => one, one => TimelineContent.Of(replay, replay.Record(one), replay.Row(one)));
        List<double> timesS = [.. all.Values.SelectMany(one => one.TimesS).Order()];
        return SvgWriter.ToBytes(TimelinePicture.FigureOf(all[version] with { TimesS = timesS }));
    }
}
