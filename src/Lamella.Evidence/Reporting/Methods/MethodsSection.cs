namespace Lamella.Evidence;

/// <summary>Describes the methods in sentences that a paper can use.</summary>
internal static class MethodsSection
{
    public static XElement Build(ReportView view)
    {
        var version = typeof(MethodsSection).Assembly.GetName().Version?.ToString(3);
        var effects = view.Findings.Effects.IsEmpty ? [] : TallyText.DescribeEffects(view);
        return Section(
            "methods",
            "Methods",
            El("p", Class("small"), "Written from the protocol that was run, for use in a paper. The supplement below has the details."),
            El("h3", "Patients"),
            El("p", string.Join(' ', DescribePatients(view))),
            El("h3", "Outcome and predictors"),
            El("p", PredictorText.Outcome(view.Protocol), " ", PredictorText.Summarise(view.Protocol), DescribeDropped(view.Model)),
            El("h3", "Models and training"),
            El("p", string.Join(' ', view.Setting.SummariseTraining(view))),
            El("h3", "Statistical analysis"),
            El("p", DescribeAnalysis(view)),
            UpdateAnswer.DescribeMethod(view.Findings.Update).Select(paragraph => El("p", paragraph)),
            effects.Select(paragraph => El("p", paragraph)),
            El("p", $"Software: Lamella {version}. SHA-256 of the protocol: {Readable.Hash(view.Model.Results.ProtocolSha256)}."));
    }

    private static IEnumerable<string> DescribePatients(ReportView view)
    {
        var protocol = view.Protocol;
        yield return DescribeSize(view);
        if (Stains.Selects(protocol.Stain))
            yield return $"Slides that were recorded with another stain than {protocol.Stain} were left out.";
        if (protocol.Stain is not null)
            yield return $"{view.Setting.Slides} with identical features were counted once.";
        if (protocol.RequireSlides is true)
            yield return "Patients without a slide were excluded.";
        if (protocol.Include is { } criteria)
        {
            yield return $"Inclusion criteria: {string.Join("; ", criteria.Select(criterion => criterion.Describe()))}. Patients in whom "
                + "one of these was unknown were excluded.";
        }

        foreach (var sentence in view.Setting.DescribeDesign(protocol).Concat(CohortText.DescribeDesign(view.Model)))
            yield return sentence;
    }

    /// <summary>Says how the patients were divided into those who trained and those who were tested.</summary>
    public static IEnumerable<string> DescribePartition(StudyProtocol protocol)
    {
        var external = protocol.Sites.Count(site => site.Role == SiteRole.External);
        if (external > 0)
            yield return $"{ReportFormat.Count(external, "hospital")} only tested the models.";
        yield return protocol.Texts.DescribeSplit();
        if (protocol.Split.ValidationShare is { } share)
        {
            yield return $"Beforehand it set aside {100 * share:0.#} % of its patients for validation, the same under every seed; no "
                + "model was trained or tested on them.";
        }
    }

    /// <summary>Says what became of rare values, after a space; null without any.</summary>
    public static string? DescribeDropped(ReportModel report)
    {
        if (report.DroppedColumns.IsEmpty)
            return null;
        if (report.Protocol.Plan.MergesRareCodes && !report.Protocol.Inputs.Clinical.IsEmpty)
        {
            var treatments = new MergedCodes(report.Protocol, report.DroppedColumns).Describe();
            return $" To protect patients, rare or redundant values got no weight of their own: {string.Join("; ", treatments)}.";
        }

        return " To protect patients, the federated models ignored rare or redundant values, and so treated such codes of a variable as "
            + $"one: {string.Join("; ", report.DroppedColumns)}.";
    }

    private static string DescribeSize(ReportView view)
    {
        var protocol = view.Protocol;
        var sites = view.Model.Sites;

        // Added cohorts are counted where their test is described.
        var added = protocol.AddedCohorts.IsEmpty ? 0 : view.Model.Cohorts.Sum(cohort => cohort.Patients);
        var patients = view.Findings.Patients is { } count ? $"{count - added:#,0} patients" : view.Basis.DescribePatients(view);
        var text = $"The study included {patients}";
        if (view.Setting.CountHospitals(protocol) is { } hospitals)
            text += $" of {hospitals}";

        var silent = protocol.Sites.Length - sites.Count(site => site.CountPatients(protocol) > 0);
        text += protocol.Texts.Findings.NoteSilentHospitals(silent);
        if (view.Setting.TestsEveryPatient(protocol) || protocol.Plan.RoundsCounts)
            return $"{text}.";

        var training = sites.Sum(site => site.TrainPatients);
        var test = sites.Sum(site => site.TestPatients);
        return $"{text}: {training:#,0} for training and {test:#,0} for testing{view.Basis.Words.Counted}.";
    }

    /// <summary>Says which models were trained, and how.</summary>
    public static List<string> DescribeModels(ReportView view)
    {
        var protocol = view.Protocol;
        var exchange = view.Model.Texts.DescribeExchange(view.Model);
        var subject = view.Setting.Trainers;
        var manner = protocol.Setting.IfSeveral(" by federated learning");
        var models = view.Figures.Models;
        if (models.IsEmpty)
            return [$"{subject} trained one {ModelWords.Describe(protocol)}{manner}.", exchange];

        var names = string.Join("; ", models.Select(model => model.Description));
        var trained = $"{subject} trained {models.Length} models{manner}: {names}.";
        return [trained, exchange, ModelsSection.DescribePrimary(view)];
    }

    private static string DescribeAnalysis(ReportView view)
    {
        var scopes = view.Protocol.Setting.IfSeveral($", {view.Protocol.Texts.DescribeScopes()}");
        var text = $"Performance was measured by the {view.MetricName} on test patients{scopes}. ";
        text += view.Setting.MentionOwnModels(view.Protocol);
        if (view.Findings.Effects.IsEmpty)
            return text;

        return text + view.Model.Texts.DescribeIntervals(view.Findings);
    }
}
