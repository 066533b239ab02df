namespace Lamella.Cli;

/// <summary>Tells the stores of a project that has moved where their slides are now, so that heatmaps keep their pictures.</summary>
internal static class MovedStores
{
    public static void Follow(PilotProject project, FolderMove move)
    {
        if (move.From is null || move.From == move.To)
            return;

        var keys = Directory.EnumerateFiles(project.Root, Path.GetFileName(SlideStore.KeyIn("")), SearchOption.AllDirectories).ToList();
        foreach (var folder in keys.Select(key => Path.GetFullPath("../..", key)).Where(SlideStore.HasCatalogue))
        {
            var contract = ExtractionContract.Read(Path.Combine(folder, SlideStoreFolder.ContractName));
            using var store = SlideStore.OpenForWriting(folder, contract);
            foreach (var row in store.Catalogue.Slides().Where(row => move.Follow(row.File) != row.File))
            {
                store.Catalogue.Save(row with { File = move.Follow(row.File) });
                store.Catalogue.Remove(row.File);
            }
        }
    }
}
