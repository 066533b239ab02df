namespace Lamella.Evidence;

/// <summary>Shows how to repeat the study or the report, and the hashes that prove the result is the same.</summary>
internal static class ProvenanceSection
{
    public static XElement Build(ReportView view)
    {
        var model = view.Model;
        List<EnvironmentFact> hashes = [new("Protocol", model.Results.ProtocolSha256)];
        if (model.DataSha256 is not null)
            hashes.Add(new("Values and slides of the patients", model.DataSha256));

        return Section(
            "provenance",
            view.Basis.Words.OriginTitle,
            El("p", view.Basis.Words.Rerun),
            El("pre", El("code", FullPaths.RemoveFromCommand(model.RerunCommand, workingFolder: null))),
            view.Basis.BuildOrigin(view),
            Facts("Hashes (SHA-256)", hashes),
            BuildModels(view),
            model.Environment.IsEmpty ? null : Facts("Environment", model.Environment),
            model.Written.Length > 0 ? El("p", Class("small"), $"Written {model.Written}.") : null);
    }

    public static XElement Facts(string caption, IEnumerable<EnvironmentFact> facts) =>
        Table(caption, ["", ""], facts.Select(f => (object?[])[f.Name, El("td", Class("hash"), f.Value)]));

    private static XElement? BuildModels(ReportView view)
    {
        var rows = new List<object?[]>();
        foreach (var run in view.Setting.ListTrainedRuns(view).Where(run => run.ModelSha256 is not null))
            rows.Add([view.ArmName(run.ArmId), $"{run.Seed}", $"{run.Rounds}", El("td", Class("hash"), run.ModelSha256)]);
        if (rows.Count == 0)
            return null;

        var table = Table("SHA-256 of each model file.", ["Trained", "Seed", "Rounds", "SHA-256"], rows);
        return El("details", El("summary", $"Models ({rows.Count})"), table);
    }
}
