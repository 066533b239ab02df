namespace Lamella.Evidence;

// Which figures, answers and limits a study has.
internal partial class StudySetting
{
    public ImmutableArray<Comparison> Comparisons { get; protected init; } = [Comparison.OwnModels, Comparison.ClinicalData];

    /// <summary>Lists the hospitals that get a figure of their own.</summary>
    public virtual IEnumerable<SiteId> ListHospitals(StudyProtocol protocol) => protocol.Sites.Select(site => site.Id);

    /// <summary>Lists the hospitals whose figures can forecast a further one. A hospital that has trained the model cannot.</summary>
    public virtual IEnumerable<SiteId> ListForecastingHospitals(StudyProtocol protocol) => [];

    public virtual FigureNotes GetNotes(StudyProtocol protocol) => new(protocol);

    /// <summary>Answers the study's question about its hospitals.</summary>
    public virtual ReportAnswer AnswerTogether(TalliedHospitals answers, StudyProtocol protocol) => answers.CompareWithOwnModels();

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
}
