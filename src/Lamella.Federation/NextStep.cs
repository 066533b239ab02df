namespace Lamella.Federation;

/// <summary>A remedy as data, which a terminal and a page each put in their own words.</summary>
/// <param name="Advice">What to do; it leads up to the command, if there is one.</param>
/// <param name="Verb">The command that does it, such as <c>site status</c>; null for none. A console offers its page instead.</param>
/// <param name="Arguments">What follows the verb.</param>
public sealed record NextStep(string Advice, string? Verb = null, string Arguments = "FOLDER")
{
    /// <summary>Gets the advice for a page, if that for a terminal names an option; otherwise null.</summary>
    public string? OnPage { get; init; }

    /// <summary>Gets the words for a terminal.</summary>
    public override string ToString() => Verb is null ? Advice : $"{Advice}: ./lamella {Verb} {Arguments}";
}
