namespace Lamella.Pathology;

/// <summary>Collects all errors in a site's tables, so that a data steward can correct them together.</summary>
/// <param name="site">The site that the message names; null for patients outside a study.</param>
internal sealed class CohortProblems(SiteId? site)
{
    private readonly List<(string Code, string Text, string Remedy)> problems = [];

    /// <summary>Gets or sets whether a table is text whose encoding the map does not state.</summary>
    public bool MayHaveWrongEncoding { get; set; }

    /// <summary>Adds an error. It may contain columns, lines and values, but never a patient.</summary>
    public void Add(string code, string text, string remedy)
    {
        if (!problems.Contains((code, text, remedy)))
            problems.Add((code, text, remedy));
    }

    public void Add(LamellaException fault) => Add(fault.Code, fault.Fault, fault.Remedy);

    /// <summary>Throws one exception with all errors and the code of the first.</summary>
    public void ThrowIfAny()
    {
        if (problems.Count == 0)
            return;
        var lines = problems.Count == 1 ? problems[0].Text
            : string.Join("\n", problems.Select(p => $"  {p.Code}: {p.Text}").Prepend($"{problems.Count} problems:"));
        var remedies = problems.Select(p => p.Remedy).Distinct().ToList();

        // A wrong encoding changes only the letters outside ASCII.
        if (MayHaveWrongEncoding && problems.Exists(p => !Ascii.IsValid(p.Text + p.Remedy)))
            remedies.Add(TableEncoding.Advice);
        throw new LamellaException(problems[0].Code, site is null ? lines : $"Site '{site}': {lines}", string.Join(" ", remedies));
    }
}
