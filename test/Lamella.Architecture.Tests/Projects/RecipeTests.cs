using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>A recipe decides what kind of study runs (docs/adr/0044-one-training-plan.md).</summary>
public sealed partial class RecipeTests
{
    /// <summary>The lines that still ask what kind of study they serve. Lower it when you move some into the recipes.</summary>
    private const int MaxKindTests = 21;

    private static readonly List<SourceLine> Lines = ReadSource();

    [Fact]
    public void Tests_for_the_kind_of_study_only_become_rarer()
    {
        var found = Lines.FindAll(line => KindTest().IsMatch(line.Text) && !OfQuestion().IsMatch(line.Text));

        Assert.NotEmpty(found);
        Assert.True(found.Count <= MaxKindTests, $"{found.Count} lines test the kind of study, and at most {MaxKindTests} may. Let the "
            + "recipe supply what differs:\n" + string.Join('\n', found.Select(line => $"{line.File}: {line.Text.Trim()}")));
    }

    [Fact]
    public void Pages_and_checklists_read_only_the_record()
    {
        var ofPages = Lines.FindAll(line => line.Folders is [_, "Lamella.Evidence", "Reporting", ..] or [.., "Checklists", _]);

        Assert.NotEmpty(ofPages);
        Assert.Empty(ofPages.Where(line => EvidenceType().IsMatch(line.Text)).Select(line => $"{line.File}: {line.Text.Trim()}"));
    }

    [Fact]
    public void Only_the_texts_of_a_recipe_can_be_overridden()
    {
        var overridable = Lines.FindAll(line => line.Folders[1] == "Lamella.Evidence" && Overridable().IsMatch(line.Text));

        Assert.Equal(["RecipeTexts.cs"], overridable.Select(line => line.File).Distinct());
        Assert.InRange(overridable.Count, 1, 40);
    }

    private static List<SourceLine> ReadSource() =>
    [
        .. from file in Directory.EnumerateFiles(Path.Combine(SharedData.RepositoryRoot, "src"), "*.*", SearchOption.AllDirectories)
           let folders = Path.GetRelativePath(SharedData.RepositoryRoot, file).Split(Path.DirectorySeparatorChar)
           where Path.GetExtension(file) is ".cs" or ".razor" && !folders.Contains("obj")
           from text in File.ReadLines(file)
           select new SourceLine(folders, text),
    ];

    [GeneratedRegex(@"HasTotals|HasJointTotals|IsMasked|\.IsFull:|\.Recipe is |(Guarantee|Analyses|Tariff)( is|:) (not )?(null|\{ )")]
    private static partial Regex KindTest();

    /// <summary>A question may name analyses too, but it is no study, and has no recipe.</summary>
    [GeneratedRegex(@"question(\.| is not \{ )Analyses")]
    private static partial Regex OfQuestion();

    [GeneratedRegex(@"\b(ReportModel|TalliedFigures|StudyTally|PredictionTable|RunResult|SiteSummary|ScopeNames|ArmNames)\b")]
    private static partial Regex EvidenceType();

    [GeneratedRegex(@"^\s+(public|protected|internal) (virtual|abstract) |protected init")]
    private static partial Regex Overridable();

    private sealed record SourceLine(string[] Folders, string Text)
    {
        public string File => Folders[^1];
    }
}
