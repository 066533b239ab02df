namespace Lamella.Evidence;

/// <summary>Shows how to repeat the study or the report, and the hashes that prove the result is the same.</summary>
internal static class ProvenanceSection
{
    public static XElement Build(ReportView view)
    {
        var model = view.Model;
        var models = model.Results.Runs.Where(r => r.ModelSha256 is not null).ToArray();
        return Section(
            "provenance",
            view.Deployment is null ? "Run it again" : "Origin",
            El("p", view.Deployment is null
                ? "This command repeats the study. With the same data, machine and build it produces identical models:"
                : "The ledger contains every result, signed by the hospital that measured it. This command checks a copy of the ledger "
                    + "and recreates this report:"),
            El("pre", El("code", model.RerunCommand)),
            view.Deployment is not null && model.ModelsLink != StudyFiles.ByModelName
                ? El("p", "Run it in the study\u2019s folder, which contains by-model.") : null,
            view.Deployment is { } deployed ? Origin(view, deployed) : El("p", "Beside this report, the folder predictions has each "
                + "patient\u2019s id, outcome and predictions. "
                + (model.Comparisons.Models is null ? "Pass the report on alone, or delete that folder first."
                    : "The study has one such folder at the top, and one for each model in by-model. Pass on only the files report.html, "
                        + "or delete all these folders first.")),
            Facts("Hashes (SHA-256)", [new("Protocol", model.Results.ProtocolSha256),
                .. model.DataSha256 is { } data ? [new EnvironmentFact("Tables, maps and bags", data)] : Array.Empty<EnvironmentFact>()]),
            models.Length == 0 ? null : El(
                "details",
                El("summary", $"Models ({models.Length})"),
                Table("SHA-256 of each model file.", ["Trained", "Seed", "Rounds", "SHA-256"], models.Select(r => (object?[])[
                    view.ArmName(r.Arm, r.Strategy), r.Seed.ToString(), r.Rounds.ToString(), El("td", Class("hash"), r.ModelSha256)]))),
            model.Environment.IsEmpty ? null : Facts("Environment", model.Environment),
            model.Written.Length > 0 ? El("p", Class("small"), $"Written {model.Written}.") : null);
    }

    private static IEnumerable<XElement> Origin(ReportView view, Deployment deployed) =>
    [
        Facts("Ledger", [
            new("Federation", deployed.Federation), new("Last entry", $"{deployed.Head.Index}"),
            new("Hash of the last entry", deployed.Head.Hash), new("Coordinator key (SHA-256)", deployed.CoordinatorKey)]),
        Table(
            "Each hospital\u2019s signed answer to the study.",
            ["Hospital", "Answer", "By", "Role", "When", "Key (SHA-256, first digits)"],
            deployed.Consents.Select(
                c => (object?[])[view.SiteName(c.Site.Value), c.Answer, c.By, c.Role, c.When, El("td", Class("hash"), c.Key)])),
    ];

    private static XElement Facts(string caption, IEnumerable<EnvironmentFact> facts) =>
        Table(caption, ["", ""], facts.Select(f => (object?[])[f.Name, El("td", Class("hash"), f.Value)]));
}
