namespace Lamella.Evidence;

/// <summary>Describes the methods in sentences that a paper can use.</summary>
internal static class MethodsSection
{
    public static XElement Build(ReportView view)
    {
        return Section(
            "methods",
            "Methods",
            El("p", Class("small"), "Written from the record of the study, for use in a paper. The supplement below has the details."),
            El("h3", "Patients"),
            El("p", string.Join(' ', DescribePatients(view))),
            El("h3", "Outcome and predictors"),
            El("p", PredictorText.Outcome(view.Protocol), " ", PredictorText.Summarise(view.Protocol), DescribeDropped(view)),
            El("h3", "Models and training"),
            El("p", string.Join(' ', DescribeModels(view)).TrimEnd()),
            El("h3", "Statistical analysis"),
            El("p", new StatisticsText(view).Summarise()),
            UpdateAnswer.DescribeMethod(view.Findings.Update).Select(paragraph => El("p", paragraph)),
            EffectsText.Describe(view).Select(paragraph => El("p", paragraph)),
            El("h3", "Protocol"),
            El("p", TimingText.Describe(view)),
            El("p", $"Software: Lamella {view.Course.Version}. SHA-256 of the protocol: {Readable.Hash(view.Figures.ProtocolSha256)}."));
    }

    private static IEnumerable<string> DescribePatients(ReportView view)
    {
        var protocol = view.Protocol;
        yield return DescribeSize(view);
        var absent = view.Course.AbsentHospitals.Length;
        if (absent > 0)
            yield return $"{ReportFormat.Count(absent, "further hospital was", "further hospitals were")} invited, but took no part.";

        var mayHaveOtherStain = view.Findings.Groups.Any(group => !group.IsExact || group.Flow!.Slides?[SlideUse.OtherStain] != 0);
        if (Stains.Selects(protocol.Stain) && mayHaveOtherStain)
            yield return $"Any slide that was recorded with another stain than {protocol.Stain} was left out.";
        if (protocol.Stain is not null)
            yield return $"{(view.Setting.IsJoint ? "Within each hospital, slides" : "Slides")} with identical features were counted once.";
        if (protocol.RequireSlides is true)
            yield return "Patients without a slide were excluded.";
        if (protocol.Include is { } criteria)
        {
            yield return $"Inclusion criteria: {string.Join("; ", criteria.Select(criterion => criterion.Describe()))}. Patients in whom "
                + "one of these was unknown were excluded.";
        }

        foreach (var sentence in new DesignText(view).Describe().Concat(CohortText.DescribeDesign(view)))
            yield return sentence;
    }

    /// <summary>Says what became of rare values, after a space; null without any.</summary>
    public static string? DescribeDropped(ReportView view)
    {
        if (view.Course.DroppedColumns.IsEmpty)
            return null;
        if (view.Protocol.Plan.MergesRareCodes && !view.Protocol.Inputs.Clinical.IsEmpty)
        {
            var treatments = new MergedCodes(view.Protocol, view.Course.DroppedColumns).Describe();
            return $" To protect patients, rare or redundant values got no weight of their own: {string.Join("; ", treatments)}.";
        }

        return " To protect patients, the federated models ignored rare or redundant values, and so treated such codes of a variable as "
            + $"one: {string.Join("; ", view.Course.DroppedColumns)}.";
    }

    /// <summary>Counts the patients of all hospitals; null between real hospitals.</summary>
    public static string? CountPatients(ReportView view)
    {
        var counts = view.Findings.ByHospital;
        return counts.All is { } all ? (counts.IsLowerLimit ? "more than " : "") + ReportFormat.Count(all, "patient") : null;
    }

    private static string DescribeSize(ReportView view)
    {
        var protocol = view.Protocol;
        var counts = view.Findings.ByHospital;

        // Added cohorts are counted where their test is described.
        var added = protocol.AddedCohorts.IsEmpty ? 0 : view.Course.Cohorts.Sum(cohort => cohort.Patients);
        var patients = view.Findings.Patients is { } count ? $"{count - added:#,0} patients" : CountPatients(view) ?? "patients";
        var text = $"The study included {patients}";
        if (!view.IsOneCohort)
            text += $" of {ReportFormat.Count(view.Hospitals.Length, "hospital")}";
        var silent = counts.SilentHospitals - view.Course.AbsentHospitals.Length;
        if (silent > 0 && !protocol.IsPrivate)
            text += $" ({silent} of them reported none)";
        if (counts.Training is null || protocol.Plan.RoundsCounts)
            return $"{text}.";

        var signed = view.IsSimulated ? "" : " under one seed, as signed by the hospitals";
        return $"{text}: {counts.Training:#,0} for training and {counts.Test:#,0} for testing{signed}.";
    }

    /// <summary>Says which models were trained, and how.</summary>
    private static IEnumerable<string> DescribeModels(ReportView view)
    {
        var models = view.Figures.Models;
        var isBetweenHospitals = view.Setting.IsJoint && !view.IsSimulated;
        var subject = isBetweenHospitals ? "The hospitals" : "The study";
        var model = ModelWords.Describe(view.Protocol);
        if (view.Setting.IsTest)
            return [$"{subject} tested a finished {model}; nothing was trained.", view.IsSimulated ? DescribeExchange(view) : ""];

        var manner = view.Setting.IfSeveral(view.IsSimulated ? " by simulated federated learning" : " by federated learning");
        if (view.Setting.IsPooled)
            manner = " on the pooled patients";
        if (models.IsEmpty)
            return [$"{subject} trained one {model}{manner}.", DescribeExchange(view)];

        var names = string.Join("; ", models.Select(one => one.Description));
        return [$"{subject} trained {models.Length} models{manner}: {names}.", DescribeExchange(view), ModelsSection.DescribePrimary(view)];
    }

    private static string DescribeExchange(ReportView view)
    {
        if (view.IsLocal)
            return "All data were analysed on one computer.";

        var exchange = view switch
        {
            { IsSimulated: true } => "One computer had the data of every hospital, and imitated what hospitals and a coordinator would do.",
            { Setting.IsJoint: true } => "They exchanged model updates and summary statistics, but no data of single patients, and updates "
                + "were summed by secure aggregation.",
            _ => "The coordinator saw the hospital\u2019s model updates and summary statistics, but no data of single patients.",
        };
        var isTrainedPrivately = view.Protocol.IsPrivate && !view.Setting.IsTest;
        return isTrainedPrivately ? $"{exchange} {new EpsilonWords(view.Protocol.Plan).DescribeTraining(view)}" : exchange;
    }
}
