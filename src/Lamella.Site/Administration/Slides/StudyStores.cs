namespace Lamella.Site;

/// <summary>Finds the slide stores that have a study's contract, and names new ones.</summary>
internal sealed class StudyStores(DataFolder data, SiteFolder folder, ExtractionService extractions)
{
    private const int MaxNameLetters = 24, NameDigits = 8;

    /// <summary>Gets whether a store was extracted as a study sets it.</summary>
    public static bool HasContract(string store, StudyExtraction extraction) =>
        SlideStoreFolder.ReadExtraction(store, extraction.Dimension)?.ContractSha256 == extraction.ContractSha256;

    /// <summary>Lists all stores and folders of bags.</summary>
    public IReadOnlyList<string> ListAll() => data.List().Bags;

    /// <summary>Lists the folders of bags that are no stores. Only a worker can tell their contract.</summary>
    public IEnumerable<string> ListPlainFolders() => ListAll().Where(name => !SlideStoreFolder.IsStore(data.PathOf(name)));

    /// <summary>Lists the stores with the contract whose extraction has ended with some bags, the newest first.</summary>
    public List<string> ListFinished(StudyExtraction extraction)
    {
        var unfinished = extractions.List().Where(saved => saved.Job.State != SiteJobState.Done)
            .Select(saved => saved.Slides.Store).ToList();
        return [.. from name in ListAll()
                   let store = data.PathOf(name)
                   let table = new FileInfo(Path.Combine(store, SlideStoreFolder.SlidesName))
                   where table.Exists && !unfinished.Contains(store) && HasContract(store, extraction) && HasBags(store)
                   orderby table.LastWriteTimeUtc descending
                   select name];
    }

    /// <summary>Says of each store with another contract why it does not fit, and whether its features are copied.</summary>
    public IEnumerable<string> DescribeOthers(StudyExtraction extraction)
    {
        foreach (var name in ListAll())
        {
            var own = SlideStoreFolder.ReadExtraction(data.PathOf(name), extraction.Dimension);
            if (own is null || own.ContractSha256 == extraction.ContractSha256)
                continue;
            var difference = ContractDifference.Describe(own.ToFeatureContract(), extraction.ToFeatureContract());
            var reuse = own.EncodesLike(extraction) ? " Their tiles are not encoded again, so the estimated time may be too long." : "";
            yield return $"The slides in '{name}' do not fit. {PrintableText.Of(difference)}{reuse}";
        }
    }

    /// <summary>Finds the last extraction that was planned here with the contract; null for none.</summary>
    public SiteJob? FindLastJob(StudyExtraction extraction) => extractions.List()
        .Where(saved => saved.Slides.Contract == new StudyContractFile(folder, extraction).FullName)
        .Select(saved => saved.Job).MaxBy(job => job.Started);

    /// <summary>Says what a store may lack; null for nothing. One from elsewhere, such as a pilot's, may stem from any folder.</summary>
    public string? DescribeLate(string name)
    {
        var store = data.PathOf(name);
        if (extractions.List().Find(saved => saved.Slides.Store == store) is { } last)
            return LateSlides.Describe([last.Slides.Slides], last.Slides.Table, last.Job.Started);

        var extracted = LateSlides.GetArrival(Path.Combine(store, SlideStoreFolder.SlidesName));
        return LateSlides.Describe(data.List().Folders.Select(data.PathOf), table: null, extracted);
    }

    /// <summary>Writes the contract's file, and adds it and a store to a job.</summary>
    public SlidesJob Plan(StudyExtraction extraction, SlidesJob source)
    {
        var contract = new StudyContractFile(folder, extraction);
        contract.Write();

        // All folders of one table share a store. Another table gets its own, because an approved study may read the first.
        var origin = ProtocolEncoding.HashText($"{extraction.ContractSha256}\n{source.Table}");
        var letters = extraction.Encoder.ToLowerInvariant().Replace('.', '-').Take(MaxNameLetters);
        var name = $"{string.Concat(letters)}-{origin[..NameDigits]}".TrimStart('-', '_');
        return source with { Contract = contract.FullName, Store = Path.Combine(folder.Stores, name) };
    }

    private static bool HasBags(string store) =>
        new DirectoryInfo(SlideStoreFolder.BagsIn(store)) is { Exists: true } bags && bags.EnumerateFiles().Any();
}
