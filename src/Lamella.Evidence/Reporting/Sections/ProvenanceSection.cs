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
            view.Basis.Words.OriginTitle,
            El("p", view.Basis.Words.Rerun),
            El("pre", El("code", model.RerunCommand)),
            view.Basis.BuildOrigin(view),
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

    public static XElement Facts(string caption, IEnumerable<EnvironmentFact> facts) =>
        Table(caption, ["", ""], facts.Select(f => (object?[])[f.Name, El("td", Class("hash"), f.Value)]));
}
