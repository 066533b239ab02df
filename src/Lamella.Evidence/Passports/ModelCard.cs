namespace Lamella.Evidence;

/// <summary>Builds the page that tells people what a model is for, who made it, and how far it can be trusted.</summary>
internal static class ModelCard
{
    public static XElement Of(ModelPassport passport, StudyProtocol protocol)
    {
        return El(
            "html",
            At("lang", "en"),
            Head($"Model card: {passport.Title}"),
            El(
                "body",
                El(
                    "header",
                    El("p", Class("kicker"), $"Model card \u00B7 {passport.Study}"),
                    El("h1", passport.Title),
                    El("p", Class("byline"), string.Join(" \u00B7 ", Byline(passport, protocol))),
                    passport.IsSimulated ? El("p", Class("notice"), protocol.Setting.Unsigned) : null,
                    BuildWarning(passport),
                    protocol.Caution.Length > 0 ? El("p", Class("notice"), El("b", "Caution. "), protocol.Caution) : null),
                El(
                    "main",
                    Section("use", "What it is for", El("p", passport.Predicts), El("p", "It reads ", Inputs(protocol), "."),
                        protocol.Model.AverageWith is null ? null : El("p", $"It is the {ModelWords.Describe(protocol)}."),
                        El("p", StudyLimits.Research)),
                    Section("results", "How well it did", El("p", passport.Answer), BuildResults(passport, protocol)),
                    Section("limits", "What cannot be concluded", El("ul", passport.Limits.Select(l => El("li", l)))),
                    ExtractionSection.Build(protocol),
                    BuildTraining(passport, protocol),
                    Section("privacy", "Privacy", El("ul", passport.Privacy.Select(p => El("li", p)))),
                    Section("origin", "Origin", El("ul", Origin(passport, protocol).Select(o => El("li", o))))),
                El("footer", El("p", "This page is part of the model's passport. Check it before use: ./lamella passport check FOLDER"))));
    }

    private static XElement? BuildResults(ModelPassport passport, StudyProtocol protocol)
    {
        if (passport.IsGiven)
            return null;

        var names = passport.Hospitals.ToDictionary(h => ScopeNames.Site(new SiteId(h.Site)), h => h.Name.Length > 0 ? h.Name : h.Site);
        var everybody = protocol.Setting.IsJoint ? "all hospitals" : "the study";
        names[ScopeNames.Pooled] = protocol.Plan.Groups.Further.IsEmpty ? everybody : "the cross-validation";
        foreach (var group in GroupWords.HeldOut)
            names[group.Key] = $"the {group.Name} (released model)";

        var tested = FoldFits.AveragesFolds(protocol)
            ? "of the folds' models, each on the patients that it was not trained on."
            : "on patients that it was not trained on.";
        var rows = passport.MainResults.Select(r => new object?[]
        {
            names.GetValueOrDefault(r.Scope, "mean of the hospitals"),
            r.Withheld is { } why ? "withheld: " + why : ReportFormat.Value(r.Value),
            ReportFormat.Range(r.Low, r.High),
            r.N == 0 ? ReportFormat.Dash : r.N.ToString("N0"),
        });
        var caption = $"{ReportFormat.Metric(passport.Results[0].Name)} {tested}";
        return Table(caption, ["Patients of", "Result", "95 % interval", "Patients"], rows);
    }

    /// <summary>Repeats the signed warning, whose words differ between releases.</summary>
    private static XElement? BuildWarning(ModelPassport passport) =>
        passport.Privacy.FirstOrDefault(line => line.Contains(ModelRiskTexts.OnlyMembers)) is { } warning
            ? El("p", Class("notice"), warning)
            : null;

    /// <returns>Null for a model that was fitted without rounds.</returns>
    private static XElement? BuildTraining(ModelPassport passport, StudyProtocol protocol)
    {
        if (passport.Rounds.IsEmpty)
            return null;

        var withholds = passport.Results.Any(result => result.Withheld == Withholding.Reason);
        var rows = new List<object?[]>();
        foreach (var hospital in passport.Hospitals)
        {
            var rounds = passport.Rounds.Count(round => round.Patients.ContainsKey(hospital.Site));
            var patients = passport.Rounds.Max(round => round.Patients.GetValueOrDefault(hospital.Site));
            var isWithheld = patients == 0 && rounds > 0 && withholds;
            var size = isWithheld ? "withheld" : $"{patients:N0}";
            rows.Add([hospital.Name.Length > 0 ? hospital.Name : hospital.Site, hospital.Role, $"{rounds}", size]);
        }

        string[] heads = ["Hospital", "Part", "Rounds", protocol.IsPrivate ? "Patients, with noise, rounded up" : "Training patients"];
        var caption = $"{ReportFormat.Count(passport.Rounds.Length, "round")} of training.";
        return Section("training", "Who trained it", Table(caption, heads, rows));
    }

    private static IEnumerable<string> Byline(ModelPassport passport, StudyProtocol protocol) => new[]
    {
        protocol.Setting.IfSeveral(ReportFormat.Count(passport.Hospitals.Length, "hospital")),
        passport.IsSimulated ? protocol.Setting.IfSeveral(protocol.IsPooled ? "pooled" : "simulated") : $"federation {passport.Federation}",
        passport.Written,
    }.Where(p => p.Length > 0);

    private static string Inputs(StudyProtocol protocol)
    {
        var parts = new List<string>();
        if (protocol.Inputs.Bags is { } bags)
            parts.Add($"{(bags.Kind == BagKind.Tiles ? "the tiles of a patient's slides" : "a description of a patient's slides")}, "
                + $"{bags.Dimension} features each");
        if (!protocol.Inputs.Clinical.IsEmpty)
            parts.Add("clinical variables: " + string.Join(", ", protocol.Inputs.Clinical.Select(name =>
                protocol.Dictionary.First(v => v.Name == name) is { Unit.Length: > 0 } known ? $"{name} ({known.Unit})" : name)));
        return string.Join("; ", parts);
    }

    private static IEnumerable<string> Origin(ModelPassport passport, StudyProtocol protocol)
    {
        yield return $"Protocol (SHA-256): {passport.ProtocolSha256}";
        if (protocol.Inputs.Bags is { ContractSha256: { Length: > 0 } contract })
            yield return $"Feature contract (SHA-256): {contract}";
        if (passport.Features is { } features && protocol.Inputs.Bags?.Extraction is null)
            yield return $"Encoder{(features.Declared ? ", as declared" : "")}: {features.EncoderSha256}";
        if (passport.Rescaling is { } rescaling)
            yield return $"Rescaled by its cross-validation: the weights multiply the raw output by {rescaling.Factor:0.00}, and shift it";
        if (!passport.IsGiven)
            yield return $"Strategy {passport.Strategy}, seed {passport.Seed}";
        if (!passport.IsSimulated)
            yield return $"Ledger of federation {passport.Federation}: entry {passport.Ledger.Index}, {passport.Ledger.Hash}";
    }
}
