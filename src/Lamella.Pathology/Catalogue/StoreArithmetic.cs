namespace Lamella.Pathology;

/// <summary>
/// Keeps whether a store is in 8 bits, which is settled when it is created. Slides that arrive later often differ in their outcomes, and a
/// model could tell them by a second arithmetic. Half precision is so close to float32 that the two may share a store.
/// </summary>
internal static class StoreArithmetic
{
    /// <summary>Gets whether a store's bags are in 8 bits; null if the store does not exist yet.</summary>
    public static bool? IsEightBits(string? store)
    {
        if (store is null || !SlideStoreFolder.IsStore(store))
            return null;
        if (JsonFile.Read<Entry>(FileIn(store)) is { } entry)
            return entry.IsEightBits;
        if (!SlideStore.HasCatalogue(store))
            return null;

        // Without that file, the contract has decided.
        return ExtractionContract.Read(Path.Combine(store, SlideStoreFolder.ContractName)).Precision != EncoderPrecision.Float32;
    }

    /// <summary>Gets whether a job encodes in 8 bits. A new store does so on processors, if made-up tiles keep their features.</summary>
    public static bool ChooseEightBits(SlidesJob job)
    {
        if (IsEightBits(job.Store) is { } stored)
            return stored;
        if (job.UsesCuda || job.IsForGpu || job.ContractFile is not { } file)
            return false;

        var contract = ExtractionContract.Read(file);
        if (contract.Precision == EncoderPrecision.Float32)
            return false;

        // An encoder that is missing or was not tried in 8 bits is reported when it is opened.
        var encoder = new EncoderRegistry(job.Encoders).FindByHash(contract.Encoder);
        return encoder?.EightBits is not { IsUsable: false };
    }

    /// <summary>Settles the arithmetic of a new store, before it gets its catalogue.</summary>
    /// <exception cref="LamellaException">Another command has settled it differently.</exception>
    public static void Settle(string store, Arithmetic arithmetic)
    {
        var isEightBits = arithmetic == Arithmetic.EightBits;
        var stored = IsEightBits(store);
        if (stored is null)
            JsonFile.Replace(FileIn(store), new Entry(isEightBits));
        else if (stored != isEightBits)
            throw new LamellaException(ErrorCodes.StoreUnusable, $"Another command has just begun '{store}' in another arithmetic.",
                "Repeat the command.");
    }

    private static string FileIn(string store) => Path.Combine(store, "private", "arithmetic.json");

    private sealed record Entry(bool IsEightBits);
}
