namespace Lamella.Worker;

/// <summary>Describes how a slide store was extracted, from its contract and what this machine knows about its encoder.</summary>
internal static class StoreExtraction
{
    /// <param name="folder">A slide store, or its folder of bags.</param>
    /// <param name="bags">The contract that its bags state.</param>
    /// <param name="registry">The registry's folder; null for that of this machine.</param>
    /// <returns>Null if the bags were not extracted into a store.</returns>
    public static StudyExtraction? Find(string folder, FeatureContract bags, string? registry = null)
    {
        var store = SlideStoreFolder.IsStore(folder) ? folder : Path.Combine(folder, "..");
        if (SlideStoreFolder.ReadExtraction(store, bags.Dimension) is not { } extraction)
            return null;
        if (extraction.ContractSha256 != bags.Hash())
            return null;
        var named = extraction.IsBuiltIn ? extraction : AddEncoder(extraction, new EncoderRegistry(registry));
        return ExtractionSchema.FindFault(named) is null ? named : null;
    }

    /// <summary>Remembers an encoder that was shared with a coordinator, so that drafts from tables name its weights too.</summary>
    public static void RememberShared(EncoderRegistry registry, StudyExtraction shared) =>
        DurableFile.ReplaceText(GetSharedFile(registry, shared), ProtocolEncoding.EncodeText(shared));

    public static StudyExtraction AddEncoder(StudyExtraction extraction, EncoderRegistry registry)
    {
        var file = GetSharedFile(registry, extraction);
        if (File.Exists(file) && ProtocolEncoding.DecodeExactly<StudyExtraction>(File.ReadAllText(file)) is { } shared)
            return extraction with { Encoder = shared.Encoder, Licence = shared.Licence, Weights = shared.Weights };
        if (registry.FindByHash(extraction.EncoderSha256) is not { } registered)
            return extraction;
        return extraction with { Encoder = registered.Like ?? registered.Name, Licence = registered.Licence };
    }

    private static string GetSharedFile(EncoderRegistry registry, StudyExtraction extraction) =>
        Path.Combine(registry.Folder, $"{extraction.EncoderSha256}.shared.json");
}
