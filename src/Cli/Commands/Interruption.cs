using System.Runtime.InteropServices;

namespace WalSweep.Cli;

/// <summary>The first Ctrl-C, SIGTERM or SIGHUP requests a graceful stop. The second kills the process.</summary>
internal sealed class Interruption : IDisposable
{
    private readonly CancellationTokenSource _request = new();
    private readonly PosixSignalRegistration[] _registrations;
    private int _signals;

    public Interruption()
    {
        _registrations =
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle),
            PosixSignalRegistration.Create(PosixSignal.SIGHUP, Handle),
        ];
    }

    public CancellationToken Token => _request.Token;

    /// <summary>Runs cancellable work with the machine kept awake, and discards its result if a signal arrived.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static T Run<T>(Func<CancellationToken, T> work)
    {
        using var interruption = new Interruption();
        using var awake = new Awake();
        var result = work(interruption.Token);
        interruption.Token.ThrowIfCancellationRequested();
        return result;
    }

    public void Dispose()
    {
        foreach (var registration in _registrations)
        {
            registration.Dispose();
        }

        _request.Dispose();
    }

    private void Handle(PosixSignalContext context)
    {
        // Two signals can be handled concurrently.
        if (Interlocked.Increment(ref _signals) == 1)
        {
            context.Cancel = true;
            _request.Cancel();
        }
    }
}
