namespace Lamella.Site;

/// <summary>Prints a dossier's first page in a terminal.</summary>
internal static class BriefWriter
{
    public static void Write(DossierBrief brief, TextWriter output)
    {
        output.WriteLine();
        foreach (var (heading, words) in brief.Lines.Prepend(brief.Risk))
        {
            output.WriteLine(heading);
            output.WriteLine($"  {EventDescriber.Plain(words)}");
        }

        output.WriteLine();
    }
}
