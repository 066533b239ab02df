namespace Lamella.Federation;

/// <summary>An error that a person can fix: a stable code with a page in docs/errors, what happened, and what to do.</summary>
/// <param name="code">Stable code from <see cref="ErrorCodes"/>, e.g. <c>LML2003</c>.</param>
/// <param name="message">What happened, and where (file, line, site, field).</param>
/// <param name="remedy">What to do.</param>
/// <param name="inner">The cause, when another exception is behind it.</param>
public class LamellaException(string code, string message, string remedy, Exception? inner = null)
    : Exception($"{code}: {message} {remedy}", inner)
{
    /// <summary>Creates an error whose remedy a page can put in its own words.</summary>
    internal LamellaException(string code, string message, NextStep step)
        : this(code, message, step.ToString()) => Step = step;

    /// <summary>Gets the stable code, <c>LMLnnnn</c>.</summary>
    public string Code { get; } = code;

    /// <summary>Gets what happened, without code and remedy.</summary>
    public string Fault { get; } = message;

    /// <summary>Gets what to do.</summary>
    public string Remedy { get; } = remedy;

    /// <summary>Gets the remedy as data; null if its words suit a terminal and a page alike.</summary>
    internal NextStep? Step { get; init; }
}
