namespace Lamella.Worker;

/// <summary>Reads what a folder of another program's bags says about how they were made.</summary>
internal static class ForeignFeatures
{
    /// <summary>Gets a contract that fits the first bag; null for Lamella's own bags, and without any.</summary>
    /// <param name="encoder">The encoder of bags that name none; empty if unknown.</param>
    public static FeatureContract? Propose(string folder, string encoder)
    {
        var store = BagStore.Open(folder);
        if (store.Patients.Count == 0)
            return null;
        var bag = store.ListReadableHeaders().FirstOrDefault() ?? store.Headers(store.Patients.First())[0];
        if (bag.Layout == BagLayout.Lamella || BagFile.ReadProposedContract(bag.Path) is not { } stated)
            return null;
        if (stated.NamesEncoder)
            return stated;
        return stated with { EncoderSha256 = encoder.Length > 0 ? encoder : FeatureContract.UnnamedEncoder };
    }
}
