namespace Lamella.Evidence;

/// <summary>Copies a model and its predictions to the names under which scripts for an earlier release look for them.</summary>
internal static class FormerFileNames
{
    public static void Write(string results, StudyProtocol protocol)
    {
        foreach (var method in protocol.Plan.Methods)
        {
            if (method.FormerName is not { } former || former == method.Name)
                continue;
            foreach (var seed in protocol.Seeds)
            {
                foreach (var (file, copy) in ListFiles(results, method.Name, seed).Zip(ListFiles(results, former, seed)))
                    CopyIfPresent(file, copy);
            }
        }
    }

    private static string[] ListFiles(string results, string strategy, ulong seed) =>
    [
        ResultsModels.FileOf(results, ArmNames.Federated, strategy, seed),
        Path.Combine(results, PredictionsCsv.FolderName, PredictionsCsv.FileName(ArmNames.Federated, strategy, seed)),
    ];

    /// <summary>A deployed study has no predictions, and a report from a ledger has no model either.</summary>
    private static void CopyIfPresent(string file, string copy)
    {
        if (!File.Exists(file))
            return;
        using var content = File.OpenRead(file);
        DurableFile.Replace(copy, content.CopyTo);
    }
}
