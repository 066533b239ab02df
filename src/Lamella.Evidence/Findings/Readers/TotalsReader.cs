namespace Lamella.Evidence;

/// <summary>Reads the findings of a study with masked totals, which are the same in a simulation and between hospitals.</summary>
internal sealed class TotalsReader(ResultIndex results, TalliedFigures totals) : FindingsReader(results)
{
    protected override bool IsAtChance => IsDevelopmentAtChance && IsHeldOutAtChance is not false;

    private bool IsDevelopmentAtChance =>
        TalliedComparer.IsAtChance(Results.Model.Comparisons.Summaries.Where(summary => summary.Strategy == Results.Main), Results.Metric);

    /// <summary>Gets whether the interval of the leading held-out group reaches chance; null without such a figure.</summary>
    private bool? IsHeldOutAtChance
    {
        get
        {
            var summaries = GroupWords.HeldOut.Select(group => Results.Summary(ArmNames.Federated, Results.Main, group.Key));
            var lead = summaries.FirstOrDefault(summary => summary is not null);
            return lead is null ? null : lead.Low <= ReportFormat.Chance(Results.Metric);
        }
    }

    protected override ReportAnswer AnswerTogether(ImmutableArray<ReportedFigure> figures)
    {
        if (Protocol.IsEvaluation)
            return AnswerByHospital(figures);
        if (Results.Model.IsLocal)
            return VerdictText.Answer(Protocol, difference: null, sentences: []);
        if (figures.FindAbsence(FigureKind.MinusOwnModels) is { } absence)
            return VerdictText.Answer(Protocol, difference: null, [absence]);

        var difference = Results.Model.Comparisons.FindOverOwn()!;
        var hospitals = new HospitalShare(difference.Sites, Protocol);
        var evidence = $"The {Results.MetricName} of the federated model minus that of a hospital\u2019s own model is "
            + $"{ReportFormat.DifferenceWithInterval(difference)}, within {hospitals.WithPatients(difference.N, Protocol)}.";
        if (totals.Plan.Stratified.BesideOwn?.Read(totals.Totals, totals.VarianceFactor) is { } federated)
            evidence += DescribeBothSides(federated.Value, difference.Mean!.Value);
        var tallied = totals.Tally.Hospitals.Length;
        if (hospitals.InMean < tallied)
        {
            var others = tallied < hospitals.All ? "The other hospitals that sent totals" : "The other hospitals";
            evidence += $" {others} lack the patients to train and test a model of their own.";
        }

        var reason = VerdictText.Explain(Results.Model.DeclaredProtocol ?? Protocol, difference);
        return VerdictText.Answer(Protocol, difference, [evidence, reason, .. BaselineText.DescribeLeftOut(Results)]);
    }

    protected override IEnumerable<string> ListLimits()
    {
        if (IsHeldOutAtChance is true && !IsDevelopmentAtChance)
            yield return "The held-out test does not confirm the model: it may tell those patients apart no better than chance.";
        if (Protocol.Task is SurvivalTask)
            yield return Results.Model.ListGroups().Any(HasCalibration) ? StudyLimits.ConstantHazard : StudyLimits.Ranks;

        var small = new List<string>();
        foreach (var group in Results.Model.ListGroups())
        {
            var rarest = CountRarest(group);
            if (rarest is not < StudyLimits.EnoughEvents)
                continue;
            var where = Protocol.Plan.Groups.Further.IsEmpty ? "" : $" in the {GroupWords.Of(group.Group).Name}";
            var about = group.HasExactCounts ? "" : "about ";
            small.Add(HidesOutcomes(group) ? $"fewer than {StudyLimits.EnoughEvents}{where}" : $"{about}{rarest:0}{where}");
        }

        foreach (var group in Results.Model.ListGroups().Where(group => group is { HasOnlySize: true, Patients: > 0 }))
            yield return $"With {ShowSize(group)} patients, little can be concluded from the {GroupWords.Of(group.Group).Name}.";
        if (small.Count > 0)
        {
            var counted = Protocol.Task is SurvivalTask ? "Patients with the event" : "Patients of the rarest class";
            yield return $"{counted} are few: {ReportFormat.List(small)}. At least {StudyLimits.EnoughEvents} are recommended, so small "
                + "differences may be due to chance.";
        }

        if (Results.Model.IsLocal)
            yield break;

        foreach (var limit in DescribeRetraining().Concat(DescribeNoise()))
            yield return limit;
        if (Results.Model.Deployment is null)
            yield return StudyLimits.Simulated;
        else
            yield return "Each hospital calculated its part of the totals on its own patients. Nobody outside the hospital can check it.";
        if (Results.Model.Attempts > 1)
            yield return "If a patient withdrew consent during the study, the numbers that her hospital signed still count her.";
        if (MeasuredLimits.OfStrategies(Results) is { } strategies)
            yield return strategies;
    }

    protected override IEnumerable<string> DescribeMethods() =>
        [.. Results.Model.Texts.DescribeStatistics(Results.MetricName, totals)];

    private ShownCount ShowSize(TalliedFigures group) => ShownCount.Hide([group.Patients], Protocol.Reporting.MinimumCell)[0];

    private bool HidesOutcomes(TalliedFigures group) => Results.Model.Withheld is { } withheld
        && (withheld.Hides(group.Group, CountKind.Outcomes) || group.Outcomes?.Min() < Protocol.Reporting.MinimumCell);

    private IEnumerable<string> DescribeRetraining()
    {
        if (Results.Model.Withheld is { Counts.IsEmpty: false })
        {
            yield return "Some counts, means or curves are withheld, because their difference from an earlier study would describe a few "
                + $"patients. Members of the consortium find them in {FileAudiences.MembersReport}.";
        }

        if (!totals.Tally.AssumedShares.IsEmpty)
        {
            yield return "Where the public report withholds a group\u2019s outcomes, its intervals assume the first study\u2019s share of "
                + "each outcome, or equal shares. They still allow for the variance that was measured.";
        }
    }

    private bool HasCalibration(TalliedFigures group) =>
        TalliedEffects.List(Protocol, group).Any(effects => effects.Calibration is not null);

    private IEnumerable<string> DescribeNoise()
    {
        var groups = Results.Model.ListGroups().Where(group => !group.HasOnlySize).ToList();
        var reasons = ExactText.ExplainNoise(Protocol, groups).ToList();
        var isAllExact = totals.Plan.Exact is not null && reasons.Count == 0;
        return isAllExact ? [] : reasons.Concat(Protocol.Texts.ListLimitsOfTotals());
    }

    private double? CountRarest(TalliedFigures group)
    {
        if (group.Overall is null)
            return null;
        if (group.Outcomes is not { } outcomes)
            return group.Overall.ClassSizes.Min(size => (double?)Math.Min(size.With, size.Without));
        return Protocol.Task is SurvivalTask ? outcomes[1] : outcomes.Min();
    }

    /// <summary>Gives the two figures behind the difference from the own models, after a space. Noise must lift neither above 1.</summary>
    private string DescribeBothSides(double federated, double difference)
    {
        var own = Math.Min(1, federated - difference);
        var basis = Protocol.Task is RegressionTask ? "with each model\u2019s whole error" : "among patients of the same hospital and fold";
        return $" That is {ReportFormat.Contrast(own + difference, difference)}, {basis}; larger hospitals weigh more.";
    }

    /// <summary>Says how a finished model does at the single hospitals.</summary>
    private ReportAnswer AnswerByHospital(ImmutableArray<ReportedFigure> figures)
    {
        const string Question = "How well does it work at each hospital?";
        var known = Protocol.MainSites.Select(site => figures.Find(site)).OfType<ReportedFigure>().ToList();
        if (known.Count == 0)
            return new ReportAnswer(Question, "No hospital has a result of its own.", Sentences: [], VerdictKind.Unknown);

        var range = ReportFormat.Range(known.Min(figure => figure.Value), known.Max(figure => figure.Value));
        var headline = known is [var only]
            ? $"The {Results.MetricName} is {ReportFormat.Value(only.Value)} at {Results.SiteName(only.Sites!.Value[0])}."
            : $"The {Results.MetricName} ranges from {range} over {new HospitalShare(known.Count, Protocol)}.";
        var each = known.Select(figure => $"{Results.SiteName(figure.Sites!.Value[0])}: {ReportFormat.ValueWithInterval(figure)}"
            + (figure.Patients == 0 ? "." : $", {ReportFormat.Count(figure.Patients, "patient")}."));
        return new ReportAnswer(Question, headline, [string.Join(' ', each)], VerdictKind.Unknown);
    }
}
