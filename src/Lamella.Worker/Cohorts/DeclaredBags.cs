namespace Lamella.Worker;

/// <summary>Compares a hospital's bags and map with the features of another program that a question or a study asks for.</summary>
internal static class DeclaredBags
{
    /// <param name="folder">The full path of the bags.</param>
    /// <param name="asker">What asks for the features, such as "the question".</param>
    /// <exception cref="LamellaException">The files state something else, or the map does not declare the same.</exception>
    public static void Require(string folder, SiteMap map, DeclaredFeatures asked, string asker)
    {
        var wanted = asked.ToFeatureContract();
        if (map.DeclaredContract?.Hash() == wanted.Hash() || !Directory.Exists(folder))
            return;

        // The files come first, because no line in the map helps if they contradict it.
        if (BagStore.Open(folder).ListReadableHeaders().FirstOrDefault() is not { } bag)
            return;
        if (FindContradiction(bag, wanted) is { } contradiction)
        {
            throw new LamellaException(ErrorCodes.ContractMismatch, $"These features do not fit {asker}. {contradiction}",
                $"Make them with the encoder {asked.Describe()}, or tell the researcher which features this hospital has.");
        }

        if (bag.Layout == BagLayout.Lamella)
            return;

        var fault = map.DeclaredContract is { } own
            ? $"The map declares other features than {asker}. {ContractDifference.Describe(own, wanted)}"
            : $"The map does not declare how the features were made, and {asker} needs the encoder {asked.Describe()}.";
        throw new LamellaException(ErrorCodes.ContractMismatch, fault,
            $"If this line is true of the features, make it the map's only 'declaredContract':\n{MapWriter.Declare(wanted)}");
    }

    private static string? FindContradiction(BagHeader bag, FeatureContract wanted)
    {
        if (bag is { Layout: BagLayout.Lamella, Contract: { } own })
            return own.Hash() == wanted.Hash() ? null : ContractDifference.Describe(own, wanted);

        try
        {
            _ = BagFile.ReadHeader(bag.Path, new BagReadOptions { Declared = wanted });
            return null;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ContractMismatch)
        {
            return fault.Fault;
        }
    }
}
