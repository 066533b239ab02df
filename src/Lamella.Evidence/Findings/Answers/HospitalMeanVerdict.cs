namespace Lamella.Evidence;

/// <summary>Answers a study without masked totals, from each hospital's own figures and their mean.</summary>
internal sealed class HospitalMeanVerdict(ResultIndex results, ImmutableArray<ReportedFigure> figures) : IHospitalAnswers
{
    private readonly StudyProtocol protocol = results.Protocol;

    /// <summary>The federated model minus the own model, at each hospital.</summary>
    private readonly List<ArmDifference> hospitals = [.. results.OwnModels.Where(difference => difference.Rival.Site is not null)];

    public ReportAnswer CompareWithOwnModels()
    {
        if (figures.FindAbsence(FigureKind.MinusOwnModels) is { } absence)
            return AnswerUnknown(absence);

        var mean = results.Figures.OverOwn!;
        List<string> sentences = [DescribeDifference(mean), Explain(mean)];
        sentences.AddRange(NameClearlyServed(VerdictKind.Better, "better"));
        sentences.AddRange(NameClearlyServed(VerdictKind.Worse, "worse"));
        if (mean.Verdict is not null)
            sentences.AddRange(NameUnanswered());
        sentences.AddRange(BaselineText.DescribeLeftOut(results));
        sentences.AddRange(ListRemarks());
        return VerdictText.Answer(protocol, mean, sentences);
    }

    private ReportAnswer AnswerUnknown(string absence)
    {
        var hasRun = results.ListFederatedRuns().Any();
        var endings = results.Model.Endings;
        string[] stopped = [StatusText.ToCode(RunStatus.Failed), StatusText.ToCode(RunStatus.Cancelled)];
        if (!hasRun && !endings.IsEmpty && endings.All(run => stopped.Contains(run.Status)))
            return VerdictText.Answer(protocol, difference: null, ["Every run failed or was cancelled, so there is no model to test."]);

        var reason = hasRun ? absence : results.Basis.Words.NoRun;
        var answer = VerdictText.Answer(protocol, difference: null, [reason, .. DescribeMeanAlone(), .. ListRemarks()]);
        if (results.Basis.IsComplete(results))
            return answer;
        return answer with { Headline = "It is too early to say whether training together helps." };
    }

    /// <summary>Without a comparison or a figure over all patients, no other sentence says how well the model does.</summary>
    private IEnumerable<string> DescribeMeanAlone()
    {
        if (figures.Find(FigureKind.Overall) is not null || figures.Find(FigureKind.MeanOfHospitals) is not { } mean)
            yield break;

        var hospitals = new HospitalShare(mean.Hospitals, protocol);
        var where = mean.Hospitals == 1 ? $"at {hospitals}" : $"on average over {hospitals}";
        yield return $"The model reached {results.MetricName} {ReportFormat.Value(mean.Value)} {where} with "
            + $"{ReportFormat.Count(mean.Patients, "test patient")}.";
    }

    public ReportAnswer DescribeEachHospital()
    {
        var tested = protocol.MainSites.Select(FindFigure).OfType<ReportedFigure>().ToList();
        var mean = figures.Find(protocol.MainSites.Length > 1 ? FigureKind.MeanOfHospitals : FigureKind.Hospital);
        var headline = "No hospital has a result yet.";
        if (tested.Count > 0 && mean is not null)
        {
            var where = tested.Count == 1 ? $"at {NameOf(tested[0])}" : $"on average over {new HospitalShare(tested.Count, protocol)}";
            headline = $"The model reached {results.MetricName} {ReportFormat.ValueWithInterval(mean)} {where}.";
        }

        var sentences = tested.Select(figure =>
            $"{NameOf(figure)}: {ReportFormat.ValueWithInterval(figure)}, {ReportFormat.Count(figure.Patients, "patient")}.");
        var remarks = ListRemarks(ofExternal: []);
        return new ReportAnswer("How well does the model work here?", headline, [.. sentences, .. remarks], VerdictKind.Unknown);
    }

    private string DescribeDifference(ArmDifference mean)
    {
        var inMean = hospitals.FindAll(hospital => !hospital.IsOutOfMean);
        var federated = OwnModelComparer.Mean(inMean.Select(h => results.FindMain(h.Scope)?.Value));
        var own = OwnModelComparer.Mean(inMean.Select(h => results.Figures.Find(h.Rival, h.Scope)?.Value));
        return $"On each hospital\u2019s own test patients the federated model ({results.Main}) reached {results.MetricName} "
            + $"{ReportFormat.Value(federated)} and the hospital\u2019s own model {ReportFormat.Value(own)}, averaged over "
            + $"{new HospitalShare(mean.Hospitals, protocol)} with {ReportFormat.Count(mean.Patients, "test patient")}, and "
            + $"{ReportFormat.Count(mean.PerSeed.Length, "seed")}. The difference is {ReportFormat.DifferenceWithInterval(mean)}.";
    }

    private string Explain(ArmDifference mean)
    {
        if (protocol.Texts.Findings.FindVerdictObstacle(results, mean) is { } reason)
            return reason;
        return VerdictText.Explain(results.Model.DeclaredProtocol ?? protocol, mean);
    }

    private IEnumerable<string> NameClearlyServed(VerdictKind verdict, string comparative)
    {
        var names = JoinNames(hospitals.Where(hospital => hospital.Verdict == verdict).Select(hospital => hospital.Scope));
        if (names.Length == 0)
            yield break;
        yield return $"Clearly {comparative} served than by their own model, also after correction for the number of hospitals: {names}.";
    }

    private IEnumerable<string> NameUnanswered()
    {
        var inMean = hospitals.FindAll(hospital => !hospital.IsOutOfMean);
        var small = JoinNames(inMean.Where(hospital => hospital is { Verdict: null, Low: null }).Select(hospital => hospital.Scope));
        if (small.Length > 0)
            yield return $"Too few patients of an outcome were tested for an answer of their own: {small}.";

        var training = protocol.Sites.Where(site => site.Role == SiteRole.Train).Select(site => PatientScope.At(site.Id));
        var absent = JoinNames(training.Except(inMean.Select(hospital => hospital.Scope)));
        if (absent.Length > 0)
        {
            yield return "Not in the mean, since results are missing, or withheld because fewer than "
                + $"{Math.Max(2, protocol.Reporting.MinimumCell)} patients of an outcome were tested: {absent}.";
        }
    }

    private List<string> ListRemarks() => ListRemarks(DescribeExternal());

    private List<string> ListRemarks(IEnumerable<string> ofExternal)
    {
        const string Ensemble = "Simply averaging the predictions of the hospitals\u2019 own models, which needs no federated training,";
        var remarks = new List<string>();
        if (OwnModelComparer.GetBlockingReason(protocol) is null)
            remarks.AddRange(BaselineText.DescribeEnsembleAndPooled(results, Ensemble));
        if (results.Setting.SelectOverall(protocol, figures) is null)
            remarks.AddRange(ExplainMean());
        remarks.AddRange(ofExternal);
        remarks.AddRange(DescribeIncomplete());
        return remarks;
    }

    private IEnumerable<string> ExplainMean()
    {
        var mean = results.FindMain(results.MainScope);
        if (mean?.Value is not { } value)
            return [];

        var share = new HospitalShare(mean.Hospitals, protocol);
        return AccuracyAnswer.Explain(protocol, value, share.IsPart ? $" at {share}" : "");
    }

    private IEnumerable<string> DescribeExternal()
    {
        var external = protocol.Sites.Where(site => site.Role == SiteRole.External).Select(site => site.Id).Order();
        foreach (var figure in external.Select(FindFigure).OfType<ReportedFigure>())
        {
            yield return $"At {NameOf(figure)}, which did not train, the federated model reached {results.MetricName} "
                + $"{ReportFormat.Value(figure.Value)} on {ReportFormat.Count(figure.Patients, "test patient")}.";
        }
    }

    private IEnumerable<string> DescribeIncomplete()
    {
        var incomplete = results.Basis.ScoringStatuses
            .Where(site => site.RequestedModels > 0 && (site.ReportedModels < site.RequestedModels || site.Withheld.Length > 0))
            .Select(site => $"{results.SiteName(site.Site.Value)} ({site.DescribeProgress()})")
            .ToList();
        if (incomplete.Count > 0)
            yield return $"Missing or incomplete results: {string.Join("; ", incomplete)}.";
    }

    private ReportedFigure? FindFigure(SiteId site) => figures.Find(site);

    private string NameOf(ReportedFigure hospital) => results.SiteName(hospital.Sites!.Value[0]);

    private string JoinNames(IEnumerable<PatientScope> hospitals) => results.JoinNames(hospitals.Select(scope => scope.Site!.Value));
}
