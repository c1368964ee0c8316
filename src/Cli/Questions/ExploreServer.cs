using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using WalSweep.Questions.Explore;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary>
/// Serves the page of <c>explore</c> on 127.0.0.1, to whoever knows the token in its address. It uses <see cref="HttpListener"/>,
/// because ASP.NET Core is not part of the base runtime.
/// </summary>
internal sealed class ExploreServer : IDisposable
{
    private const int _mostUnderWay = 8;
    private const int _warmUpFrames = 20;
    private const string _policy =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self'; "
        + "frame-ancestors 'none'";

    /// <summary>A browser does not send the part after the #, so the answer cannot quote it.</summary>
    private const string _wrongAddress =
        "This address is incomplete, or it is from an earlier start of walsweep explore. Open the address that it printed last.\n"
        + "To get your view back, copy the end of this address, from the # on, and append it to the new one.";

    private readonly HttpListener _listener = new();
    private readonly string _prefix = $"/{RandomNumberGenerator.GetHexString(32, lowercase: true)}/";
    private readonly Explorer _explorer;
    private readonly Streams _streams;
    private readonly string _host;
    private int _underWay;

    /// <exception cref="UsageException">The port cannot be used.</exception>
    public ExploreServer(Explorer explorer, int? port, Streams streams)
    {
        (_explorer, _streams, port) = (explorer, streams, port ?? FreePort());
        _host = new UriBuilder("http", "127.0.0.1", port.Value).Uri.Authority;
        try
        {
            _listener.Prefixes.Add($"http://{_host}/");
            _listener.Start();
        }
        catch (HttpListenerException failure)
        {
            throw new UsageException($"Cannot listen on {_host}: {failure.Message.TrimEnd('.')}. Choose another --port, or leave it out.");
        }
    }

    public string Address => $"http://{_host}{_prefix}";

    /// <summary>Answers requests until it is stopped.</summary>
    public void Serve(CancellationToken stop)
    {
        try
        {
            // While the browser starts, .NET compiles the simulator.
            var next = _listener.GetContextAsync();
            for (int frame = 0; frame < _warmUpFrames && !next.IsCompleted; frame++)
            {
                _explorer.Answer(frame == 1 ? "setup" : "frame", new PageRequest([]), stop);
            }

            for (; ; next = _listener.GetContextAsync())
            {
                var context = next.WaitAsync(stop).GetAwaiter().GetResult();
                _ = Task.Factory.StartNew(() => Respond(context, stop), stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            }
        }
        catch (Exception failure) when (failure is OperationCanceledException || failure.InnerException is OperationCanceledException)
        {
            // Ctrl-C is the normal end.
        }
    }

    public void Dispose() => _listener.Close();

    /// <summary><see cref="HttpListener"/> cannot choose a port itself.</summary>
    private static int FreePort()
    {
        using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        probe.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)probe.LocalEndPoint!).Port;
    }

    private static (HttpStatusCode, string, byte[]) Refusal(HttpStatusCode status, string why) =>
        (status, "text/plain; charset=utf-8", Encoding.UTF8.GetBytes(why));

    private void Respond(HttpListenerContext context, CancellationToken stop)
    {
        var (status, type, content) = Guard(context.Request) ?? Answer(context.Request, stop);
        var response = context.Response;
        try
        {
            // On a connection that stays open, the end of an answer can wait 40 ms for a delayed acknowledgement.
            (response.StatusCode, response.ContentType, response.KeepAlive) = ((int)status, type, false);
            response.Headers["Content-Security-Policy"] = _policy;
            response.Headers["X-Content-Type-Options"] = "nosniff";
            response.Headers["Referrer-Policy"] = "no-referrer";
            response.Headers["Cache-Control"] = "no-store";
            response.Close(content, willBlock: true);
        }
        catch (Exception failure) when (failure is HttpListenerException or IOException or ObjectDisposedException)
        {
            // The browser has left the page, or the server is stopping.
            response.Abort();
        }
    }

    /// <summary>Other sites can make a browser send requests here, so only the page's own are answered.</summary>
    private (HttpStatusCode, string, byte[])? Guard(HttpListenerRequest request)
    {
        string path = request.Url!.AbsolutePath;
        bool hasToken = path.Length >= _prefix.Length
            && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(path[.._prefix.Length]), Encoding.UTF8.GetBytes(_prefix));
        return request.Headers["Host"] != _host || (request.Headers["Origin"] is { } origin && origin != $"http://{_host}") || !hasToken
            ? Refusal(HttpStatusCode.Forbidden, _wrongAddress)
            : request.HttpMethod != "GET" ? Refusal(HttpStatusCode.MethodNotAllowed, "Only GET is answered.") : null;
    }

    private (HttpStatusCode, string, byte[]) Answer(HttpListenerRequest request, CancellationToken stop)
    {
        try
        {
            return Interlocked.Increment(ref _underWay) > _mostUnderWay
                ? Refusal(HttpStatusCode.ServiceUnavailable, "Too many requests are under way. Try again.")
                : _explorer.Answer(request.Url!.AbsolutePath[_prefix.Length..], new(request.QueryString), stop) is var (type, content)
                ? (HttpStatusCode.OK, type, content)
                : Refusal(HttpStatusCode.NotFound, "There is no such page.");
        }
        catch (ConfigException refusal)
        {
            var lines = refusal.Errors.Select(error => error.Path.Length == 0 ? $"{error}" : $"{error.Path}: {error.Message}");
            return Refusal(HttpStatusCode.BadRequest, string.Join('\n', lines));
        }
        catch (Exception failure) when (failure.GetBaseException() is OperationCanceledException)
        {
            return Refusal(HttpStatusCode.Conflict, "A newer request has replaced this one.");
        }
#pragma warning disable CA1031 // A bug ends one request, not the server. It is shown on the page and printed whole.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            if (!stop.IsCancellationRequested)
            {
                _streams.Say($"internal error: {request.Url!.Query}: {failure}");
            }

            return Refusal(HttpStatusCode.InternalServerError, $"internal error: {failure.Message}");
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }
}
