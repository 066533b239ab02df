namespace Lamella.Commands;

/// <summary>
/// Text that others wrote, as a log may contain it: with a bounded length, and without characters that begin a line or control a terminal.
/// </summary>
/// <param name="Value">The text as it came.</param>
internal readonly record struct LogText(string? Value)
{
    /// <summary>Maximum number of characters of a text that others write and people read.</summary>
    private const int MaxLength = 500;

    /// <summary>Bounds a text.</summary>
    public static implicit operator LogText(string? text) => new(text);

    /// <summary>Bounds a text.</summary>
    public static LogText FromString(string? text) => new(text);

    public override string ToString() =>
        Value is null ? "" : EventDescriber.Plain(Value.Length <= MaxLength ? Value : Value[..MaxLength] + "…");
}
