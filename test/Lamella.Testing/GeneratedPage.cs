using Xunit;

namespace Lamella.Testing;

/// <summary>Checks a page of the manual whose tables come from the code. The text above the mark is written by hand.</summary>
internal static class GeneratedPage
{
    private const string Mark = "<!-- Generated from the code. A test checks the rest of this page, and writes its update. -->";

    /// <summary>Fails if a page of the reference is out of date, and writes the current one to the folder artifacts.</summary>
    public static void Compare(string name, IEnumerable<string> lines)
    {
        var (page, update) = ($"docs/reference/{name}", $"artifacts/{name}");
        var written = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, page)).ReplaceLineEndings("\n");
        var current = $"{written.Split(Mark)[0]}{Mark}\n{string.Join('\n', lines)}\n";
        if (written == current)
            return;

        File.WriteAllText(Path.Combine(SharedData.RepositoryRoot, update), current);
        Assert.Fail($"The page differs from the code. Update it: cp {update} {page}");
    }

    public static string[] Table(params string[] columns) => ["", Row(columns), $"|{string.Concat(columns.Select(_ => "---|"))}"];

    public static string Row(params string[] cells) => $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|")))} |";
}
