using System.CommandLine;

namespace Lamella.Commands.Tests;

/// <summary>Tests reports from any copy of a ledger.</summary>
public sealed class LedgerReportVerbTests : FolderTests
{
    private static readonly SiteId North = new("north"), South = new("south");

    [Fact]
    public void A_report_is_made_from_an_export_and_names_the_studies_when_asked_for_another()
    {
        var ledger = new LedgerBuilder("Two rivers", North, South);
        var study = ledger.Propose(SampleStudy.Of("rivers", [North, South], rounds: 1), North, South);
        ledger.CompleteRun(new RunId(study, "fedavg", 1));
        var text = PathOf("ledger.txt");
        LedgerText.Write(text, ledger.Entries);

        foreach (var (i, name) in new[] { "rivers", study, study[..12] }.Index())
        {
            Run("report", text, "--study", name, "--out", PathOf($"out{i}"));
            Assert.Equal(
                ["SHARING.md", "curves.csv", "findings.json", "patients.csv", "protocol.yaml", "remark.md", "report.html", "results.json",
                    "summary.csv", "totals.csv", "tripod-ai.md"],
                Directory.GetFiles(PathOf($"out{i}")).Select(Path.GetFileName).Order());
        }

        var fault = Assert.Throws<LamellaException>(() => Run("report", text, "--study", "f00", "--out", PathOf("other")));
        Assert.Contains("rivers", fault.Remedy);
    }

    private static void Run(params string[] arguments)
    {
        using var output = new StringWriter();
        LedgerVerb.Create().Parse(arguments).Invoke(new InvocationConfiguration { EnableDefaultExceptionHandler = false, Output = output });
    }
}
