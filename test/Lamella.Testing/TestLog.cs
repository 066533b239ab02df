using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Lamella.Testing;

/// <summary>Keeps what a host logs, so that a test can look at it.</summary>
internal sealed class TestLog : ILoggerProvider
{
    private readonly ConcurrentQueue<(LogLevel Level, int Number, string Message)> messages = [];

    /// <summary>Gets the messages so far, in order.</summary>
    public IReadOnlyList<(LogLevel Level, int Number, string Message)> Messages => [.. messages];

    public ILogger CreateLogger(string categoryName) => new Writer(messages);

    public void Dispose()
    {
    }

    private sealed class Writer(ConcurrentQueue<(LogLevel Level, int Number, string Message)> messages) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) =>
            messages.Enqueue((logLevel, eventId.Id, formatter(state, exception)));
    }
}
