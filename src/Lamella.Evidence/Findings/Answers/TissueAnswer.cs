namespace Lamella.Evidence;

/// <summary>Answers which tissue a model relies on.</summary>
internal static class TissueAnswer
{
    private const string Question = "Which tissue does the model rely on?";

    /// <summary>Agreement below this kappa is called poor (Fleiss 1981).</summary>
    private const double MinFairKappa = 0.4;

    /// <param name="isAtChance">Whether the model may predict no better than chance.</param>
    /// <returns>Null if the report has no model on tiles to answer for.</returns>
    public static TissueFindings? Read(TissueEvidence? tissue, StudyProtocol protocol, bool isAtChance)
    {
        if (tissue is null)
            return null;
        if (tissue.Reviews.IsEmpty || (tissue.Question ?? TissueQuestion.Of(protocol)) is not { } question)
            return DescribeOpen(tissue.Question, protocol);

        var effects = TissueRanking.Rank(question.Kinds, tissue.Reviews);
        var sentences = DescribeStrength(effects).ToList();
        if (DescribeKappas(tissue.Reviews.Select(review => review.Counts.Kappa)) is { } agreement)
            sentences.Add(agreement);
        if (tissue.Model is { } other)
            sentences.Add($"This answer is about the model {ReportFormat.Quote(other)}, which reads tiles.");
        else if (isAtChance)
            sentences.Add("The model may predict no better than chance, so what it relies on says nothing about the disease.");
        sentences.Add(string.Join(' ', DescribeReading(tissue.Reviews, protocol, question)));
        if (protocol.IsPrivate)
            sentences.Insert(0, GuaranteeTexts.TissueCounts);

        var headline = GetHeadline(effects, NamePrediction(protocol, question), protocol.Setting);
        return new TissueFindings(new ReportAnswer(Question, headline, sentences, Verdict: null), question, effects)
        {
            Reviews = [.. tissue.Reviews.Select(DescribeReview)],
            Model = tissue.Model,
        };
    }

    /// <summary>Gets the conclusion: direction, strength, interval, and whether the hospitals agree.</summary>
    /// <param name="prediction">What the tissue raises or lowers.</param>
    public static string Conclude(ImmutableArray<TissueEffect> effects, string prediction) =>
        string.Join(' ', DescribeStrength(effects).Prepend(GetHeadline(effects, prediction, StudySetting.Consortium)));

    /// <summary>Says in a few words how far the readers agree; null if no hospital has a kappa.</summary>
    public static string? DescribeKappas(IEnumerable<double?> ofHospitals)
    {
        var kappas = ofHospitals.OfType<double>().Order().ToList();
        if (kappas.Count == 0)
            return null;

        // Adding 0 removes the sign of a negative kappa that was rounded to 0.
        var ends = new[] { kappas[0], kappas[^1] }.Select(kappa => $"{kappa + 0.0:0.00}".Replace('-', '\u2212'));
        var range = string.Join(" to ", ends.Distinct());
        if (kappas[0] >= MinFairKappa)
            return $"Readers\u2019 kappa: {range}.";
        return $"{(kappas[^1] < MinFairKappa ? "Readers" : "Some readers")} agree poorly (kappa {range}).";
    }

    private static string GetHeadline(ImmutableArray<TissueEffect> effects, string prediction, StudySetting setting)
    {
        if (effects.IsEmpty)
            return "Not shown: each kind of tissue was seen in too few patients to be counted.";
        var first = effects[0];
        if (!first.IsShown)
            return "Not shown: no kind of tissue is more frequent among the decisive tiles than chance explains.";

        var direction = first.Raises ? "raise" : "lower";
        var isTwoWay = effects.Count(effect => effect.Tissue == first.Tissue) > 1;
        var opposite = isTwoWay ? " in some patients and do the opposite in others" : "";
        var agreement = setting.IfSeveral($", {DescribeAgreement(first)}");
        return $"The model relies most on {first.Tissue}, whose tiles {direction} {prediction}{opposite}{agreement}.";
    }

    private static IEnumerable<string> DescribeStrength(ImmutableArray<TissueEffect> effects)
    {
        if (effects is not [{ IsShown: true, Excess: var excess }, ..])
            yield break;

        yield return $"Of 100 decisive tiles, {InPoints(excess.Mean)} more show this tissue than of 100 random ones (95 % interval "
            + $"{InPoints(excess.Low)} to {InPoints(excess.High)}).";
    }

    /// <summary>Formats an excess with its interval, in tiles of 100.</summary>
    public static string Show(MeanInterval excess) => $"{InPoints(excess.Mean)} ({InPoints(excess.Low)} to {InPoints(excess.High)})";

    private static string InPoints(double? share) => $"{(int)Math.Round(100 * share!.Value)}".Replace('-', '\u2212');

    private static HospitalReview DescribeReview(SiteTiles review) =>
        new(review.Site, review.Counts.Readers, review.Counts.Kappa, review.Counts.IsAutomatic is true, review.Counts.Proposals ?? [])
        {
            IsAveraged = review.Counts.IsAveraged is true,
        };

    private static TissueFindings DescribeOpen(TissueQuestion? question, StudyProtocol protocol)
    {
        var reason = question is null
            ? "The researcher can ask the hospitals\u2019 pathologists, on the study\u2019s page. Nothing is trained again."
            : "The hospitals\u2019 pathologists are asked, and no hospital has sent its counts.";
        if (protocol.IsPrivate)
            reason += $" {GuaranteeTexts.TissueCounts}";
        return new TissueFindings(new ReportAnswer(Question, "Not known yet.", [reason], Verdict: null), question, Effects: []);
    }

    private static string NamePrediction(StudyProtocol protocol, TissueQuestion question)
    {
        var words = new StudyWords(protocol);
        return protocol.Task switch
        {
            BinaryTask => $"the predicted probability of {words.Outcome}",
            MulticlassTask when question.Class is { } chosen => $"the predicted probability of {ReportFormat.Quote(chosen)}",
            SurvivalTask => "the predicted risk of the event",
            _ => $"the predicted {words.Outcome}",
        };
    }

    private static string DescribeAgreement(TissueEffect effect)
    {
        var hospitals = effect.Hospitals.Length;
        if (hospitals == 1)
            return "at the one hospital that has answered";
        var alone = effect.Hospitals.Count(hospital => hospital.Excess?.Low > 0);
        if (effect.IsHeterogeneous && alone < hospitals)
            return $"but the hospitals differ, and it is clear at only {alone} of the {hospitals}";

        var alike = effect.Hospitals.Count(hospital => hospital.Excess?.Mean > 0);
        if (alike < hospitals)
            return $"and it is seen at {alike} of the {hospitals} hospitals";
        var all = hospitals == 2 ? "both hospitals" : $"all {hospitals} hospitals";
        return effect.IsHeterogeneous ? $"and {all} agree on the direction, though not on the strength" : $"and {all} agree";
    }

    private static IEnumerable<string> DescribeReading(ImmutableArray<SiteTiles> reviews, StudyProtocol protocol, TissueQuestion question)
    {
        var counts = reviews.Select(review => review.Counts).ToList();
        var tiles = counts.SelectMany(hospital => hospital.Categories).Sum(kind => kind.Total);
        var where = protocol.Setting.IfSeveral($", at {ReportFormat.Count(counts.Count, "hospital")}");
        yield return $"This rests on {tiles:N0} tiles of at least {counts.Sum(hospital => hospital.Patients):N0} patients{where}.";

        var automatic = counts.Count(hospital => hospital.IsAutomatic is true);
        if (automatic == counts.Count)
            yield return "No person read the tiles: a program named them.";
        else if (automatic > 0)
            yield return $"At {ReportFormat.Count(automatic, "hospital")}, no person read the tiles: a program named them.";

        yield return question.IsPrespecified
            ? "The kinds of tissue were fixed before the results."
            : "The kinds of tissue were chosen after the results were known, so the answer is exploratory.";
    }
}

/// <summary>What a study found about the tissue that its model relies on.</summary>
/// <param name="Question">What pathologists are asked; null if they are not.</param>
/// <param name="Effects">The result of <see cref="TissueRanking"/>.</param>
internal sealed record TissueFindings(ReportAnswer Answer, TissueQuestion? Question, ImmutableArray<TissueEffect> Effects)
{
    /// <summary>Gets who read the tiles at each hospital that has sent counts.</summary>
    public ImmutableArray<HospitalReview> Reviews { get; init; } = [];

    /// <summary>Gets the model that they are about, if it is not the one of this record.</summary>
    public string? Model { get; init; }
}

/// <param name="Kappa">The agreement of the readers; null with one.</param>
/// <param name="IsAutomatic">Whether a program named the tiles.</param>
/// <param name="Proposals">The patterns that the readers proposed after the blinded part.</param>
internal sealed record HospitalReview(SiteId Site, int Readers, double? Kappa, bool IsAutomatic, ImmutableArray<string> Proposals)
{
    /// <summary>Gets whether the counts are the mean of several readers', and not their majority's.</summary>
    public bool IsAveraged { get; init; }
}
