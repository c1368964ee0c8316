using System.Net;
using System.Text.Json.Nodes;
using WalSweep.Tests.Cli;

namespace WalSweep.Tests.Questions.Explore;

/// <summary>A running <c>walsweep explore</c>, and a client that talks only to it.</summary>
internal sealed class ExploreProcess : IDisposable
{
    // Connections are not reused: after a refusal of its own, HttpListener sends a second, empty answer.
    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false, PooledConnectionLifetime = TimeSpan.Zero });

    public ExploreProcess(params string[] arguments)
    {
        Process = Walsweep.Start(["explore", "--no-open", .. arguments]);
        Process.WaitUntil(() => Process.Output.Contains('\n', StringComparison.Ordinal));
        Address = new(Process.Output.Split('\n')[0]);
    }

    public Walsweep Process { get; }

    public Uri Address { get; }

    /// <summary>The line of JSON that begins a frame, and the dots after it.</summary>
    public static (JsonNode Head, byte[] Dots) Split(byte[] frame) =>
        Array.IndexOf(frame, (byte)'\n') is var end ? (JsonNode.Parse(frame.AsSpan(0, end))!, frame[(end + 1)..]) : default;

    public async Task<(HttpStatusCode Status, string Text)> SendAsync(string path, Action<HttpRequestMessage>? change = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Address, path));
        change?.Invoke(request);
        using var response = await _client.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    public Task<byte[]> BytesAsync(string path) => _client.GetByteArrayAsync(new Uri(Address, path));

    public void Dispose()
    {
        _client.Dispose();
        Process.Dispose();
    }
}
