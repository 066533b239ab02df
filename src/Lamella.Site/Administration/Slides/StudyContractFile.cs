namespace Lamella.Site;

/// <summary>Writes the contract of a question or study into the site's folder, for the console and for a terminal.</summary>
internal sealed class StudyContractFile(SiteFolder folder, StudyExtraction extraction)
{
    public string FullName { get; } = Path.Combine(folder.Stores, $"{extraction.ContractSha256}.contract");

    public void Write() => DurableFile.ReplaceText(FullName, ContractText.Write(extraction));

    /// <summary>Writes the file, and says how a cohort with another contract gets slides that fit.</summary>
    public string PrepareRemedy(SiteCohort cohort)
    {
        // A site does not rely on the checks of the coordinator.
        if (ExtractionSchema.FindFault(extraction) is not null)
            return "Tell the researcher that the study's extraction is invalid.";
        Write();
        var map = cohort.ToMap();
        var site = ShellWord.Quote(folder.FullName);
        var command = $"./lamella slides extract SLIDES --out NEW --table {ShellWord.Quote(map.Tables[0].File)} "
            + $"--id {ShellWord.Quote(map.Tables[0].Patient)} --contract {ShellWord.Quote(FullName)} --policy {site}";
        if (SlideStoreFolder.FindStoreOf(map.Bags) is { } store && SlideStoreFolder.CanReuse(store, extraction))
            command += $" --reuse {ShellWord.Quote(store)}";
        return "Choose 'Extract for this study' in the hospital's console. To do without the console, run this command and add the "
            + $"cohort again with --store NEW: {command}";
    }
}
