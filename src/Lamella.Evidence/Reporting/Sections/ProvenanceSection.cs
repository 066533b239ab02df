namespace Lamella.Evidence;

/// <summary>Shows how to repeat the study or the report, and the hashes that prove the result is the same.</summary>
internal static class ProvenanceSection
{
    public static string GetTitle(ReportView view) => view.IsSimulated ? "Run it again" : "Origin";

    public static XElement Build(ReportView view)
    {
        var course = view.Course;
        List<EnvironmentFact> hashes = [new("Protocol", view.Figures.ProtocolSha256)];
        if (course.DataSha256 is not null)
            hashes.Add(new("Values and slides of the patients", course.DataSha256));

        var purpose = view.IsSimulated
            ? "This command repeats the study. With the same data, machine and build it produces identical models:"
            : "The ledger records every result, with the hospitals\u2019 signatures. This command checks a copy of the ledger and "
                + "recreates this report:";
        return Section(
            "provenance",
            GetTitle(view),
            El("p", purpose),
            El("pre", El("code", course.RerunCommand)),
            BuildOrigin(view),
            Facts("Hashes (SHA-256)", hashes),
            BuildModels(view),
            course.Environment.IsEmpty ? null : Facts("Environment", course.Environment),
            course.Written.Length > 0 ? El("p", Class("small"), $"Written {course.Written}.") : null);
    }

    private static IEnumerable<XElement> BuildOrigin(ReportView view)
    {
        if (view.Course.Deployment is not { } ledger)
        {
            yield return El("p", "Beside this report, the folder predictions has each patient\u2019s id, outcome and predictions.");
            yield break;
        }

        if (view.Course.IsInModelFolder)
            yield return El("p", "Run it in the study\u2019s folder, which contains by-model.");
        yield return Facts("Ledger", [
            new("Federation", ledger.Federation), new("Last entry", $"{ledger.Head.Index}"),
            new("Hash of the last entry", ledger.Head.Hash), new("Coordinator key (SHA-256)", ledger.CoordinatorKey)]);
        yield return Table(
            "Each hospital\u2019s signed answer to the study.",
            ["Hospital", "Answer", "By", "Role", "When", "Key (SHA-256, first digits)"],
            ledger.Consents.Select(c =>
                (object?[])[view.SiteName(c.Site.Value), c.Answer, c.By, c.Role, c.When, El("td", Class("hash"), c.Key)]));
    }

    private static XElement Facts(string caption, IEnumerable<EnvironmentFact> facts) =>
        Table(caption, ["", ""], facts.Select(f => (object?[])[f.Name, El("td", Class("hash"), f.Value)]));

    private static XElement? BuildModels(ReportView view)
    {
        var rows = new List<object?[]>();

        // The other arms of one cohort's study repeat its one model.
        foreach (var run in view.Course.Runs.Where(run => run.ModelSha256 is not null && (!view.IsOneCohort || run.ArmId == view.MainArm)))
            rows.Add([view.ArmName(run.ArmId), $"{run.Seed}", $"{run.Rounds}", El("td", Class("hash"), run.ModelSha256)]);
        if (rows.Count == 0)
            return null;

        var table = Table("SHA-256 of each model file.", ["Trained", "Seed", "Rounds", "SHA-256"], rows);
        return El("details", El("summary", $"Models ({rows.Count})"), table);
    }
}
