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

    /// <summary>Declares what another program's files state, for a passport that has only the hash of its contract.</summary>
    /// <returns>Null for Lamella's own bags.</returns>
    /// <exception cref="LamellaException">That does not give the hash.</exception>
    public static FeatureContract? DeclareAsStated(string bags, BagInput wanted)
    {
        var stated = Propose(bags, encoder: "");
        var isHashOnly = wanted is { Extraction: null, ContractSha256.Length: > 0 };
        if (stated is null || !isHashOnly || stated.Hash() == wanted.ContractSha256)
            return stated;

        throw new LamellaException(ErrorCodes.ContractMismatch,
            "The passport has only the hash of its features' contract, and these files do not state that contract.",
            "Ask those who trained the model for the line 'declaredContract' of their maps, and write it into a map of your own "
            + "(docs/reference/tables.md). Then give 'predict' that map with --map, or test the model with 'study evaluate'.");
    }
}
