namespace Lamella.Pathology;

/// <summary>An open bag file of any format, with a valid header.</summary>
internal interface IOpenBag
{
    BagHeader Header { get; }

    /// <summary>Gets what the bag says of how it was made: its contract, or a proposal for bags of other programs.</summary>
    FeatureContract ProposeContract();

    void ReadFeatures(Span<float> into);

    /// <summary>Reads everything else, and makes a bag of it and the features.</summary>
    FeatureBag ToBag(ReadOnlyMemory<float> features, FeatureContract contract);

    /// <summary>Finds the bag's rows; null if they cannot be read one by one.</summary>
    RowIndex? TryIndex();

    /// <summary>Reads the quality of the tiles; empty if the bag does not contain it.</summary>
    ScoredTile[] ReadScores() => [];

    /// <summary>Reads all that the file itself says of how it was made, as texts by name.</summary>
    List<KeyValuePair<string, string>> ReadStatements() => [];
}
