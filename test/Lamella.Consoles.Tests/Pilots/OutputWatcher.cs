namespace Lamella.Consoles.Tests;

/// <summary>Keeps a command's output, and notices the line with some words.</summary>
internal sealed class OutputWatcher(string words) : StringWriter
{
    public CancellationTokenSource Stop { get; } = new();

    public TaskCompletionSource<string> Seen { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Action? OnSeen { get; set; }

    public override void WriteLine(string? value)
    {
        base.WriteLine(value);
        if (value?.Contains(words) is true && Seen.TrySetResult(value))
            OnSeen?.Invoke();
    }
}
