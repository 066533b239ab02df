using System.Text.RegularExpressions;

namespace Lamella.Architecture.Tests;

/// <summary>A recipe decides what kind of study runs (docs/adr/0044-one-training-plan.md).</summary>
public sealed partial class RecipeTests
{
    /// <summary>The lines that still ask what kind of study they serve. Lower it when you move some into the recipes.</summary>
    private const int MaxKindTests = 21;

    /// <summary>The lines of Evidence that still ask where a study takes place.</summary>
    private const int MaxSettingTests = 25;

    private static readonly List<SourceLine> Lines = ReadSource();

    [Fact]
    public void Tests_for_the_kind_of_study_only_become_rarer()
    {
        var found = Lines.FindAll(line => KindTest().IsMatch(line.Text));

        Assert.NotEmpty(found);
        Assert.True(found.Count <= MaxKindTests, $"{found.Count} lines test the kind of study, and at most {MaxKindTests} may. Let the "
            + "recipe supply what differs:\n" + string.Join('\n', found.Select(line => $"{line.File}: {line.Text.Trim()}")));
    }

    [Fact]
    public void Reports_ask_their_setting_and_do_not_test_it()
    {
        var found = Lines.FindAll(line => line.Folders[1] == "Lamella.Evidence" && SettingTest().IsMatch(line.Text));

        Assert.NotEmpty(found);
        Assert.True(found.Count <= MaxSettingTests, $"{found.Count} lines test the setting, and at most {MaxSettingTests} may. Let "
            + "StudySetting supply what differs:\n" + string.Join('\n', found.Select(line => $"{line.File}: {line.Text.Trim()}")));
    }

    [Fact]
    public void Findings_and_reports_name_no_row_of_a_result_file()
    {
        var ofReports = Lines.FindAll(line => line.Folders is [_, "Lamella.Evidence", "Findings" or "Reporting" or "Settings", ..]);

        Assert.NotEmpty(ofReports);
        Assert.Empty(ofReports.Where(line => RowType().IsMatch(line.Text)).Select(line => $"{line.File}: {line.Text.Trim()}"));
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

    [GeneratedRegex(@"\b(IsLocal|IsSingle|IsEvaluation|Deployment)\b")]
    private static partial Regex SettingTest();

    [GeneratedRegex(@"\b(StudyComparisons|ArmSummary|ArmComparison|ModelResult|ScopeNames|ArmNames)\b")]
    private static partial Regex RowType();

    private sealed record SourceLine(string[] Folders, string Text)
    {
        public string File => Folders[^1];
    }
}
