using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// A hospital's counts for a question. A patient is in one cell of <paramref name="Excluded"/> or <paramref name="Outcomes"/>, and if
/// eligible in one cell of each predictor. With noise, a count can be negative.
/// </summary>
/// <param name="Excluded">The patients for each of <see cref="StudyQuestion.Reasons"/>.</param>
/// <param name="Outcomes">The eligible patients for each of <see cref="StudyQuestion.Outcomes"/>.</param>
/// <param name="Values">For each predictor, the eligible patients who lack it, and then those with each of its codes.</param>
/// <param name="Slides">How the hospital's slides were extracted; null if it counted without slides.</param>
internal sealed record QuestionCounts(
    ImmutableArray<long> Excluded, ImmutableArray<long> Outcomes, ImmutableArray<ImmutableArray<long>> Values,
    ExtractedSlides? Slides = null)
{
    /// <summary>The word in a policy's metrics that lets such counts leave.</summary>
    public const string Metric = "feasibility";

    /// <summary>The standard deviation of the noise on a count of patients.</summary>
    public const double Noise = 3;

    /// <summary>What an answer costs in the <see cref="PrivacyAccountant"/>: one count, and as much again for all predictors.</summary>
    public const double Cost = 2 / (Noise * Noise);

    public static double Epsilon { get; } = PrivacyAccountant.GetEpsilon(Cost, PrivacySpec.Delta);

    internal long Eligible => Outcomes.Sum();

    internal long WithoutOutcome => Excluded[^1];

    internal double EligibleNoise => Noise * Math.Sqrt(Outcomes.Length);

    internal double ValueNoise => Noise * Math.Sqrt(Values.Length);

    /// <summary>Counts the answers that a budget still covers. Costs add up, and epsilons do not.</summary>
    public static int CountLeft(double spent, double budget) => (int)Math.Max(0,
        (PrivacyAccountant.GetCost(budget, PrivacySpec.Delta) - PrivacyAccountant.GetCost(spent, PrivacySpec.Delta)) / Cost);

    public QuestionCounts AddNoise(RandomStream stream)
    {
        ImmutableArray<long> Add(ImmutableArray<long> cells, double deviation) =>
            [.. cells.Select(cell => cell + (long)Math.Round(deviation * stream.NextGaussian()))];
        return new(Add(Excluded, Noise), Add(Outcomes, Noise), [.. Values.Select(cells => Add(cells, ValueNoise))], Slides);
    }

    /// <summary>Gets whether these are the cells of a question, and no more.</summary>
    public bool Fits(StudyQuestion question)
    {
        static bool Has(ImmutableArray<long> cells, int count) => !cells.IsDefault && cells.Length == count
            && cells.All(cell => cell is >= -FederationState.MaxPatients and <= FederationState.MaxPatients);
        return Has(Excluded, question.Reasons.Length) && Has(Outcomes, question.Outcomes.Length)
            && !Values.IsDefault && Values.Length == question.Predictors.Length
            && Values.Zip(question.Predictors).All(value => Has(value.First, 1 + value.Second.Codes.Length))
            && (Slides is null || (question.Encoder is not null && Slides.IsValid));
    }
}

/// <param name="Contract">The hash of the bags' feature contract.</param>
/// <param name="HasTiles">Whether bags have several tiles, and not one embedding for each slide.</param>
internal sealed record ExtractedSlides(string Contract, int Dimension, bool HasTiles)
{
    /// <summary>Gets what the hospital's map declares of another program's features; null if the question sets the contract.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DeclaredFeatures? Declared { get; init; }

    internal bool IsValid => EventValidator.IsHash(Contract) && Dimension > 0 && (Declared is null || MatchesHash(Declared));

    /// <summary>Says how these slides differ from others, as far as both tell it.</summary>
    public string DescribeDifference(ExtractedSlides others)
    {
        if (Declared is not null && others.Declared is not null)
            return ContractDifference.Describe(Declared.ToFeatureContract(), others.Declared.ToFeatureContract());
        if (Dimension != others.Dimension)
            return $"They have {Dimension} features instead of {others.Dimension}.";
        return $"They have {NameContract()} instead of {others.NameContract()}.";
    }

    private string NameContract() => Declared is null ? $"the contract {Readable.Hash(Contract)}" : $"the encoder {Declared.Describe()}";

    private bool MatchesHash(DeclaredFeatures declared) =>
        declared.IsValid && declared.ContractSha256 == Contract && declared.Dimension == Dimension;
}
