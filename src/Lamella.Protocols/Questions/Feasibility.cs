namespace Lamella.Protocols;

/// <summary>Reads noisy answers: who has patients, and what is missing. It names only what noise cannot explain.</summary>
internal sealed class Feasibility
{
    /// <summary>The standard deviations of its noise from which a count is taken to be above 0.</summary>
    private const double Certain = 2.5;

    private readonly QuestionState asked;

    /// <param name="without">Hospitals whose answers are ignored.</param>
    public Feasibility(QuestionState asked, params IEnumerable<string> without)
    {
        this.asked = asked;
        List<(SiteSpec Site, QuestionCounts Counts)> answered = [.. from site in Question.Sites.ExceptBy(without, site => site.Id.Value)
                                                                    let counts = asked.AnswerOf(site.Id)?.Counts
                                                                    where counts is not null && !LacksOutcome(counts)
                                                                    select (site, counts)];
        Slides = ChooseSlides(answered.Select(hospital => hospital.Counts));
        Usable = answered.FindAll(h => !HasOtherContract(h.Counts));
    }

    public StudyQuestion Question => asked.Question;

    /// <summary>Gets whether only new patients are counted. Those whom the earlier study excluded may then outnumber them.</summary>
    public bool IsUpdate => Question.Updates is not null;

    /// <summary>Gets the hospitals that a draft takes.</summary>
    public List<(SiteSpec Site, QuestionCounts Counts)> Usable { get; }

    /// <summary>Gets the slides that the question sets, or else those of most patients; null if neither is known.</summary>
    public ExtractedSlides? Slides { get; }

    /// <summary>Gets their eligible patients by outcome.</summary>
    public ImmutableArray<long> Outcomes => [.. Question.Outcomes.Select((_, i) => Usable.Sum(h => h.Counts.Outcomes[i]))];

    public long Eligible => Usable.Sum(h => h.Counts.Eligible);

    /// <summary>Gets whether a hospital may have no eligible patient at all.</summary>
    public static bool MayBeEmpty(QuestionCounts counts) => counts.Eligible < Certain * counts.EligibleNoise;

    /// <summary>Counts the patients of all usable hospitals in a cell of a predictor, with the most that noise can have added.</summary>
    public (long Patients, double Margin) CountValue(int predictor, int cell) => (Usable.Sum(h => h.Counts.Values[predictor][cell]),
        Certain * Math.Sqrt(Usable.Sum(h => h.Counts.ValueNoise * h.Counts.ValueNoise)));

    /// <summary>Counts the patients of all usable hospitals who have one of a predictor's codes, given by their indices.</summary>
    public double CountCodes(int predictor, IEnumerable<int> codes) => codes.Sum(code => CountValue(predictor, code + 1).Patients);

    /// <summary>Gets whether they are enough for a ratio, whatever noise has added.</summary>
    public bool IsLarge(int predictor, List<int> codes)
    {
        // The variances of the codes' noise add up.
        var margin = CountValue(predictor, 0).Margin * Math.Sqrt(codes.Count);
        return CountCodes(predictor, codes) - margin >= Tally.MinGroup;
    }

    /// <summary>Gets whether most patients of the usable hospitals lack a predictor.</summary>
    public bool IsMostlyMissing(int predictor) => CountValue(predictor, 0) is var (missing, margin) && IsMost(missing, Eligible, margin);

    /// <summary>Says what a researcher should know about a hospital's answer.</summary>
    public IEnumerable<string> ListFindings(SiteId site)
    {
        if (asked.AnswerOf(site)?.Counts is not { } counts)
            yield break;
        if (LacksOutcome(counts))
            yield return "The outcome is missing for all or nearly all patients, so a draft leaves this hospital out.";
        else if (MayBeEmpty(counts))
            yield return ExplainFewPatients(counts);
        var standard = Question.Contract is null ? "most" : "the question sets";
        if (HasOtherContract(counts))
            yield return $"Its slides were extracted with another encoder or other settings than {standard}, so a draft leaves it out. "
                + counts.Slides!.DescribeDifference(Slides!);
        if (AskedEncoder.WarnResearcher(Question, counts.Slides) is { } warning)
            yield return warning;
        if (Question.Encoder is not null && counts.Slides is null)
            yield return "Its slides are not extracted yet, so patients without a slide are counted too.";
        var lacking = Question.Predictors
            .Where((_, i) => IsMost(counts.Values[i][0], counts.Eligible, Certain * counts.ValueNoise)).ToList();
        if (lacking.Count > 0 && !MayBeEmpty(counts))
            yield return $"Missing for most patients: {string.Join(", ", lacking.Select(variable => variable.Name))}.";
    }

    /// <summary>Lists a hospital's excluded patients, for the reasons that stand out from the noise.</summary>
    public string DescribeExcluded(QuestionCounts counts) => string.Join(", ", Question.Reasons.Zip(counts.Excluded)
        .Where(reason => reason.Second > Certain * QuestionCounts.Noise)
        .Select(reason => $"{reason.First}: {DescribeRange(reason.Second, Certain * QuestionCounts.Noise)}")
        .DefaultIfEmpty("none beyond the noise"));

    /// <summary>Gives the range in which the count behind a noisy one probably lies.</summary>
    public static string DescribeRange(long count, double margin) =>
        $"{Math.Floor(count - margin):N0} to {Math.Ceiling(count + margin):N0}";

    private static bool IsMost(long some, long all, double margin) => 2 * some > all && some > margin;

    private string ExplainFewPatients(QuestionCounts counts)
    {
        if (IsUpdate || counts.Excluded.Max() < Tally.MinGroup)
            return "Too few patients to tell from the noise.";
        var mainReason = Question.Reasons[counts.Excluded.IndexOf(counts.Excluded.Max())];
        return $"Nearly all patients are excluded: {mainReason}. The values may be missing.";
    }

    /// <summary>A wrong finding would cost the study a hospital, so it takes one more standard deviation.</summary>
    private bool LacksOutcome(QuestionCounts counts) => !IsUpdate && counts.WithoutOutcome > (Certain + 1) * QuestionCounts.Noise
        && counts.Eligible < Math.Min(counts.WithoutOutcome / 2.0, AnswerDrafter.MinAnswered);

    private ExtractedSlides? ChooseSlides(IEnumerable<QuestionCounts> answers)
    {
        if (Question.Extraction is { } set)
            return new ExtractedSlides(set.ContractSha256, set.Dimension, HasTiles: set.MaxTiles != 1);

        var extracted = answers.Where(counts => counts.Slides is not null).ToList();
        if (Question.DeclaredContract is { } declared)
        {
            // Only the hospitals know whether their bags have tiles.
            var fitting = extracted.Select(counts => counts.Slides!).Where(slides => slides.Contract == declared.ContractSha256);
            return fitting.MaxBy(slides => slides.HasTiles) is { } found ? found with { Declared = declared } : null;
        }

        var common = extracted.GroupBy(counts => counts.Slides!.Contract).MaxBy(same => same.Sum(counts => counts.Eligible));
        return common?.Select(counts => counts.Slides!).MaxBy(slides => (slides.HasTiles, slides.Declared is not null));
    }

    private bool HasOtherContract(QuestionCounts counts) => counts.Slides is { } own && Slides is { } most && own.Contract != most.Contract;
}
