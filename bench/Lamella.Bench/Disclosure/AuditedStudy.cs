using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Drafts and runs a consortium's study as its users would, and audits what they may publish.</summary>
internal sealed class AuditedStudy(AuditedConsortium consortium, string folder)
{
    /// <summary>Gets whether the report is public. That of a local study is not if a whole group is small.</summary>
    public bool IsCleared => File.ReadAllText(Path.Combine(Results, "SHARING.md")).Split("## ")[1].Contains("- `report.html`");

    public string Results => Path.Combine(consortium.IsAlone ? Pilot : folder, "results");

    public string Retrained => Path.Combine(folder, "retrained");

    private string Pilot => Path.Combine(folder, "pilot");

    private string Data => Path.Combine(folder, "data");

    private string Table => Path.Combine(Data, "table.csv");

    private string Protocol => Path.Combine(Data, "first.yaml");

    private string[] TaskOptions => consortium.IsSurvival ? ["--time", "months", "--event", "outcome"] : ["--outcome", "outcome"];

    /// <summary>Gets the options that name the outcome and the predictors. All other columns were known before the outcome.</summary>
    private string[] ColumnOptions => field ??=
        [.. TaskOptions, .. PastedDraft.AskForCandidates(Cli.Commands.All(), ["--table", Table, "--site", "hospital", .. TaskOptions])];

    public async Task RunAsync()
    {
        Directory.CreateDirectory(Data);
        consortium.WriteTable(Table, withNew: false);
        if (consortium.IsAlone)
        {
            await RunPilotAsync();
            return;
        }

        await DraftAsync();
        if (!consortium.IsRetrained)
        {
            await AuditedFederation.TypeAsync("simulate", Protocol, "--data", Data, "--out", Results, "--parallel", "1");
            return;
        }

        await using var federation = await AuditedFederation.StartAsync(folder, Data);
        foreach (var hospital in consortium.Hospitals)
            await federation.AddSiteAsync(hospital);
        var maps = Path.Combine(Data, "first");
        await federation.RunAsync(Protocol, maps, Results);

        consortium.WriteTable(Table, withNew: true);
        var retraining = Path.Combine(Data, "retraining.yaml");
        await AuditedFederation.TypeAsync("study", "update", "first", "--at", federation.Coordinator, "--out", retraining);
        await federation.RunAsync(retraining, maps, Retrained);
    }

    public List<PublishedCounts> ReadPublicFiles()
    {
        List<PublishedCounts> studies = [new PublishedCounts(consortium, isRetraining: false).ReadFolder(Results)];
        if (consortium.IsRetrained)
            studies.Add(new PublishedCounts(consortium, isRetraining: true).ReadFolder(Retrained));
        return studies;
    }

    public List<string> FindFaults(List<PublishedCounts> studies)
    {
        var cells = CellAudit.FindFaults(consortium, [.. studies.SelectMany(study => study.Counts)]);
        return [.. cells, .. studies.SelectMany(study => study.Sentences)];
    }

    private async Task RunPilotAsync()
    {
        var features = Path.Combine(Data, "features");
        consortium.WriteFeatures(features);
        string[] options = ["--predictors", "age", "grade", "marker", "--out", Pilot, "--yes", "--open", "false"];
        await AuditedFederation.TypeAsync(["pilot", features, Table, .. ColumnOptions, .. options]);
    }

    private async Task DraftAsync()
    {
        await AuditedFederation.TypeAsync(["study", "new", "--table", Table, "--site", "hospital", "--out", Protocol, .. ColumnOptions]);

        var text = Regex.Replace(await File.ReadAllTextAsync(Protocol), "(?m)^(title|question):.*", "$1: An audited study");
        foreach (var hospital in consortium.External)
            text = text.Replace($"id: {hospital}, role: train", $"id: {hospital}, role: external");
        if (consortium.IsLocal)
            text += "oneComputer: true\n";
        await File.WriteAllTextAsync(Protocol, Regex.Replace(text, "(?m)^quorum:.*", ""));
    }
}
