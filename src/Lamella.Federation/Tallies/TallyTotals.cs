namespace Lamella.Federation;

/// <summary>The totals of some tallies, by name.</summary>
/// <param name="noiseFactor">By how much their noise exceeds the declared one.</param>
internal sealed class TallyTotals(ImmutableArray<TallyTotal> totals, double noiseFactor = 1)
{
    public double NoiseFactor => noiseFactor;

    /// <summary>Gets the patients behind the totals of a local study; null wherever they need protection.</summary>
    public TalliedPatients? Patients { get; init; }

    /// <summary>Gets the totals of the patients on whom the model was developed, if these are those of a held-out group.</summary>
    public TallyTotals? Development { get; init; }

    /// <inheritdoc cref="HiddenOutcomes.Find"/>
    public HiddenOutcomes? Hidden { get; private init; }

    /// <summary>Gets the standard deviation of the noise on each count that has any.</summary>
    public double CountNoise => noiseFactor * (Hidden?.Count ?? Tally.CountNoise);

    /// <summary>Gets the standard deviation of the noise on each other sum.</summary>
    public double SumNoise => noiseFactor * (Hidden?.Difference ?? Tally.SumNoise);

    /// <summary>Gets the standard deviation of the noise on a sum behind a headline.</summary>
    public double FineNoise => IsExact ? noiseFactor * Tally.FineNoise : SumNoise;

    /// <summary>Gets the standard deviation of the noise on a sum behind a mean, or behind the width of its interval.</summary>
    public double SlightNoise => IsExact ? noiseFactor * Tally.SlightNoise : SumNoise;

    /// <summary>Gets the standard deviation of the noise on the counts that are exact where the totals are.</summary>
    public double PlainCountNoise => IsExact ? 0 : noiseFactor * Tally.CountNoise;

    /// <summary>Gets whether the group's hospitals have agreed on exact totals.</summary>
    public bool IsExact => Contains(ExactVote.Name) && ExactVote.FindObjection(this) is null;

    /// <summary>Gets whether that holds for the figures within hospitals too. Each hospital must reach the smallest cell.</summary>
    public bool IsExactByHospital => IsExact && !ExactVote.HasSmallHospitals(this);

    /// <summary>Gets whether they have also counted outcomes by the model's score, as for the primary model.</summary>
    public bool HasExactOutcomes => Contains(ExactTallies.PrimaryName) && this[ExactTallies.PrimaryName][0] > 0;

    public ImmutableArray<double> this[string name] => totals.First(total => total.Name == name).Cells;

    /// <summary>Gets the totals whose names have a prefix, without it.</summary>
    public TallyTotals Below(string prefix, HiddenOutcomes? hidden = null)
    {
        var selected = totals.Where(total => total.Name.StartsWith(prefix, StringComparison.Ordinal));
        return new TallyTotals([.. selected.Select(total => total with { Name = total.Name[prefix.Length..] })], noiseFactor)
        {
            Hidden = hidden,
            Development = prefix.Length > 0 ? this : null,
        };
    }

    /// <summary>Gets the standard deviation of the noise on a sum that ties outcomes to scores.</summary>
    /// <param name="usual">That in a group without <see cref="HiddenOutcomes"/>.</param>
    public double GetNoise(OutcomeSum kind, double usual) => Hidden is null ? usual : noiseFactor * Hidden.GetNoise(kind);

    public bool Contains(string name) => totals.Any(total => total.Name == name);
}
