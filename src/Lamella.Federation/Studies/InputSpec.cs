using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>How numbers are standardised.</summary>
public enum Standardisation
{
    None,

    /// <summary>With the mean and standard deviation of each site's own training rows.</summary>
    Site,

    /// <summary>
    /// With the mean and standard deviation over all sites, from exact sums that each site releases once for the same patients.
    /// </summary>
    Federated,

    /// <summary>With the typical value and spread that the dictionary declares; no patient data are used.</summary>
    Declared,

    /// <summary>Retired: only stored protocols have it.</summary>
    Harmonised,

    /// <summary>Retired: only stored protocols have it. Their models apply it like <see cref="Noisy"/>.</summary>
    Reusable,

    /// <summary>
    /// Only for bags: like <see cref="Federated"/>, from one set of bounded sums with noise. It scales every model and every later study
    /// on the same slides, and a site releases one set for each extraction contract.
    /// </summary>
    Noisy,
}

/// <summary>How clinical covariates and bag are combined.</summary>
public enum Fusion
{
    /// <summary>There is only one of the two.</summary>
    None,

    /// <summary>Covariates are appended to the slide vector.</summary>
    Early,

    /// <summary>A linear model of the covariates is added to the head's output; both are trained together.</summary>
    Late,
}

/// <summary>The content of a bag.</summary>
public enum BagKind
{
    /// <summary>One row per tile.</summary>
    Tiles,

    /// <summary>One row: a slide-level embedding.</summary>
    Slide,
}

/// <summary>What describes all tiles of a patient, feature by feature.</summary>
public enum TileStatistic
{
    Mean,

    /// <summary>Standard deviation.</summary>
    Spread,

    /// <summary>Lower quartile, median and upper quartile: three values a feature.</summary>
    Quartiles,

    /// <summary>Maximum. It grows with the number of tiles, which may depend on the hospital.</summary>
    Max,

    /// <summary>Share of tiles above the mean of training patients, which the study has from scaling.</summary>
    Share,
}

/// <summary>How the features of a patient's slides enter the model.</summary>
public sealed record BagInput
{
    /// <summary>Tiles or slide-level embeddings.</summary>
    public BagKind Kind { get; init; } = BagKind.Tiles;

    /// <summary>Gets the number of features per row; it must match the contract of every bag.</summary>
    public required int Dimension { get; init; }

    /// <summary>Gets the hash of the feature contract that all bags must have; empty: that of the first site.</summary>
    public string ContractSha256 { get; init; } = "";

    /// <summary>Gets how hospitals extract bags with that contract; null if the study does not say.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal StudyExtraction? Extraction { get; init; }

    /// <summary>Gets how another program makes bags with that contract; null if the study does not say.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal DeclaredFeatures? DeclaredContract { get; init; }

    /// <summary>Gets the maximum number of tiles of a patient, chosen at random; 0: all.</summary>
    public int MaxTiles { get; init; }

    /// <summary>
    /// Gets how each column of tiles, or of what describes them, is standardised; null: not at all.
    /// </summary>
    public Standardisation? Standardise { get; init; }

    /// <summary>Gets the statistics that pool a patient's tiles to one row before the model; null: the model gets the tiles.</summary>
    public ImmutableArray<TileStatistic>? Pool { get; init; }

    /// <summary>Gets the number of values per row that the model receives.</summary>
    [JsonIgnore]
    public int Width => Dimension * (Pool?.Sum(RowsOf) ?? 1);

    /// <summary>Gets the statistics whose sums scale them: all but shares, which come last and have a scale of their own.</summary>
    [JsonIgnore]
    public ImmutableArray<TileStatistic>? SummedPool => Pool?.Remove(TileStatistic.Share);

    /// <summary>Gets the statistics in the order of the model's columns: shares come last.</summary>
    [JsonIgnore]
    public ImmutableArray<TileStatistic>? ModelPool => HasShares ? SummedPool!.Value.Add(TileStatistic.Share) : Pool;

    /// <summary>Gets the number of values per row that sums scale.</summary>
    [JsonIgnore]
    public int SummedWidth => Dimension * (SummedPool?.Sum(RowsOf) ?? 1);

    /// <summary>Gets whether the statistics include shares of tiles.</summary>
    [JsonIgnore]
    public bool HasShares => Pool?.Contains(TileStatistic.Share) is true;

    /// <summary>Gets whether the bags are scaled by sums that sites release.</summary>
    [JsonIgnore]
    public bool UsesSums => Standardise is Standardisation.Federated or Standardisation.Reusable or Standardisation.Noisy;

    /// <summary>Gets whether one set of sums scales every model.</summary>
    private bool HasOneSet => Standardise is Standardisation.Reusable or Standardisation.Noisy;

    /// <summary>Gets the bags as they are summed.</summary>
    public BagInput AsSummed() => HasOneSet ? this with { Pool = NoisySums.Pool } : this;

    /// <summary>Gets the scale of the model's columns from the bags' sums over all sites.</summary>
    internal Standardiser GetScale(ColumnSums totals) => Standardiser.FromSums([HasOneSet ? NoisySums.Select(totals, this) : totals]);

    /// <summary>Gets the value of each feature above which tiles are counted for shares: its mean over training patients.</summary>
    /// <param name="scale">The scale from sums.</param>
    internal ImmutableArray<double> GetShareCuts(Standardiser scale)
    {
        var before = Dimension * SummedPool!.Value.TakeWhile(s => s != TileStatistic.Mean).Sum(RowsOf);
        return [.. scale.Mean.AsSpan().Slice(before, Dimension)];
    }

    /// <summary>Adds the scale of shares, if there are any, to the scale from sums.</summary>
    internal Standardiser AddShares(Standardiser scale)
    {
        ImmutableArray<double> Extend(ImmutableArray<double> values, double share) => [.. values, .. Enumerable.Repeat(share, Dimension)];
        return HasShares ? new Standardiser(Extend(scale.Mean, 0.5), Extend(scale.Deviation, 0.25)) : scale;
    }

    /// <summary>Gets the number of values of a statistic for each feature.</summary>
    public static int RowsOf(TileStatistic statistic) => statistic == TileStatistic.Quartiles ? 3 : 1;

    /// <summary>Gets the reason why bags with a contract do not fit the study; null if they do.</summary>
    public string? GetContractFault(FeatureContract contract)
    {
        if (contract.Dimension != Dimension)
            return $"The bags have {contract.Dimension} features per tile; the protocol requires {Dimension} (inputs.bags.dimension).";
        if (ContractSha256.Length == 0 || contract.Hash() == ContractSha256)
            return null;
        var fault = $"The bags have contract {Readable.Hash(contract.Hash())}; the protocol requires {Readable.Hash(ContractSha256)}.";
        if (Extraction is not null)
        {
            var difference = ContractDifference.Describe(contract, Extraction.ToFeatureContract());
            return $"{fault} {difference} The study reads slides with the encoder {Extraction.Describe()}.";
        }

        if (DeclaredContract is not null)
            return $"{fault} {ContractDifference.Describe(contract, DeclaredContract.ToFeatureContract())}";
        if (!contract.Declared)
            return fault;
        return $"{fault} Their declared encoder ({contract.EncoderSha256}), resolution, tile size or preprocessing is not the study's. "
            + $"A protocol for these bags needs inputs.bags.contractSha256={contract.Hash()}";
    }
}

/// <summary>The inputs of the prediction: clinical variables, bags, or both.</summary>
public sealed record InputSpec
{
    private readonly Standardisation? statedScale;

    /// <summary>Gets the names of dictionary variables, in column order; each known at diagnosis.</summary>
    public ImmutableArray<string> Clinical { get; init; } = [];

    /// <summary>Gets the bags; null when only tables are used.</summary>
    public BagInput? Bags { get; init; }

    /// <summary>Gets how the numbers among the clinical variables are standardised.</summary>
    public Standardisation Standardise
    {
        get => statedScale ?? Standardisation.None;
        init => statedScale = value;
    }

    /// <summary>Gets whether <see cref="Standardise"/> was set. Otherwise a new protocol gets the default.</summary>
    internal bool StatesScale => statedScale is not null;

    /// <inheritdoc cref="StudyProtocol.Tune"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal int? SmallestGroup { get; init; }

    /// <summary>Gets whether a run starts with a round of sums over all sites, which scale the inputs.</summary>
    [JsonIgnore]
    public bool UsesSums => Standardise == Standardisation.Federated || Bags is { UsesSums: true };

    internal bool HasSlidesAndClinical => Bags is not null && !Clinical.IsEmpty;

    /// <inheritdoc cref="NameOf"/>
    internal string Name => NameOf(hasSlides: Bags is not null, hasClinical: !Clinical.IsEmpty);

    /// <summary>Gets whether the sums of the bags have noise.</summary>
    internal bool HasNoisySums => Bags?.Standardise == Standardisation.Noisy;

    /// <summary>Gets whether any of the sums are exact.</summary>
    internal bool HasExactSums => Standardise == Standardisation.Federated || (UsesSums && !HasNoisySums);

    /// <summary>Gets how bags and clinical variables are combined; <see cref="Fusion.None"/> unless there are both.</summary>
    public Fusion Fusion { get; init; } = Fusion.None;

    /// <summary>Names the inputs, alike in a title, a question and a headline.</summary>
    internal static string NameOf(bool hasSlides, bool hasClinical)
    {
        if (!hasSlides)
            return "clinical data";
        return hasClinical ? "slides and clinical data" : "slides";
    }
}
