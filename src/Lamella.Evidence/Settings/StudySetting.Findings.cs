namespace Lamella.Evidence;

// Which figures, answers and limits a study has.
internal partial class StudySetting
{
    public ImmutableArray<Comparison> Comparisons { get; protected init; } = [Comparison.OwnModels, Comparison.ClinicalData];

    /// <summary>Lists the hospitals that get a figure of their own.</summary>
    public virtual IEnumerable<SiteId> ListHospitals(StudyProtocol protocol) => protocol.Sites.Select(site => site.Id);

    /// <summary>Lists the hospitals whose figures can say how much hospitals differ. A few patients cannot.</summary>
    public virtual IEnumerable<PatientScope> ListAnsweredHospitals(ResultIndex results) =>
        results.OwnModels.Where(difference => difference is { Rival.Site: not null, Verdict: not null }).Select(one => one.Scope);

    public virtual FigureNotes GetNotes(StudyProtocol protocol, FigureSource source) => new(protocol, source);

    /// <summary>Completes the figures of the hospitals and their mean.</summary>
    public virtual ImmutableArray<ArmFigure> AddIntervalOfMean(ImmutableArray<ArmFigure> figures) => figures;

    /// <summary>Selects the figure over all patients that a study without totals reports; null for none.</summary>
    public virtual ReportedFigure? SelectOverall(StudyProtocol protocol, ImmutableArray<ReportedFigure> figures) =>
        figures.Find(FigureKind.Overall);

    /// <summary>Answers the study's question about its hospitals.</summary>
    public virtual ReportAnswer AnswerTogether(IHospitalAnswers answers, StudyProtocol protocol) => answers.CompareWithOwnModels();

    public virtual SampleSizeFindings? AnswerSampleSize(ResultIndex results) => null;

    /// <summary>Says why a model that may be at chance gets no answer about the slides.</summary>
    /// <param name="hasWithin">Whether it has a figure within hospitals.</param>
    public virtual string ExplainChance(bool hasWithin) => hasWithin
        ? "The model with slides may be no better than chance within hospitals."
        : "An answer needs a figure within hospitals that is above chance.";

    /// <summary>Warns of a training that has not come to its end; null if it has, or if the answer about the hospitals says so.</summary>
    public virtual string? WarnOfTraining(ResultIndex results) => null;

    /// <summary>Warns that a finished model may have been trained on the tested patients; null for no warning.</summary>
    public virtual string? WarnOfOverlap(ReportModel report) => null;

    public virtual bool WasTestedElsewhere(ResultIndex results) => MeasuredLimits.HasResultElsewhere(results);

    public virtual IEnumerable<string> ListLimitsOfHospitals(ResultIndex results) => MeasuredLimits.OfHospitals(results);

    public virtual IEnumerable<string> ListLimitsOfTraining(ResultIndex results) =>
        results.Protocol.Texts.ListLimits(results.Model).Concat(MeasuredLimits.OfRuns(results));

    public virtual IEnumerable<string> ListLimitsOfSums(ResultIndex results) => new SumLimits(results).List();

    /// <summary>Says who saw the hospitals' updates.</summary>
    public virtual IEnumerable<string> DescribeDisclosure(StudyProtocol protocol)
    {
        var disclosed = Disclosure.Describe(protocol, Disclosure.ForEveryone);
        yield return $"{ReportFormat.Capital(disclosed).Replace('\'', '\u2019')}.";
    }

    /// <summary>Says which means over hospitals lack an interval, in a study without totals.</summary>
    public virtual IEnumerable<string> DescribeMissingIntervals(ResultIndex results)
    {
        var hasIntervals = results.OwnModels.Any(difference => difference.Low is not null);
        yield return hasIntervals ? MeansNote.Trim() : "It gives no intervals for means and differences.";
    }
}
