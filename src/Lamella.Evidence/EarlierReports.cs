namespace Lamella.Evidence;

/// <summary>Keeps a study's report before another replaces it, since its figures may have been cited.</summary>
internal static class EarlierReports
{
    internal const string FolderName = "earlier";

    private static readonly string[] Files =
    [
        ReportWriter.FileName, ResultsFile.ResultsName, ComparisonsImport.FileName, ProtocolYaml.FileName, TripodChecklist.FileName,
        StudyTables.SummaryName, ComparisonsImport.TableName, StudyTables.CurvesName, CharacteristicsTable.FileName,
        CoefficientTable.FileName, ReportFindings.FileName, EffectTables.EffectsName, EffectTables.SubgroupsName, EffectTables.SurvivalName,
        FileAudiences.MembersReport, FileAudiences.MembersFindings,
    ];

    /// <summary>
    /// Copies the report of a results folder, with its tables, figures and passport, to <c>earlier/DATE-HASH</c>, unless it is there.
    /// </summary>
    /// <returns>The copy's folder; null if there is no report.</returns>
    /// <exception cref="LamellaException">A newer Lamella wrote the results (<see cref="ErrorCodes.FormatTooNew"/>).</exception>
    public static string? Keep(string results)
    {
        var files = Files.Select(name => Path.Combine(results, name)).Where(File.Exists).ToList();
        foreach (var file in files.Where(f => Path.GetExtension(f) == ".json"))
            FormatVersion.RequireJson(file, File.ReadAllBytes(file));
        var report = new FileInfo(Path.Combine(results, ReportWriter.FileName));
        if (!report.Exists)
            return null;
        var hash = Readable.Hash(Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(report.FullName))));
        var all = Path.Combine(results, FolderName);
        if (Directory.Exists(all) && Directory.GetDirectories(all, $"*-{hash}") is [var kept, ..])
            return kept;

        var place = Path.Combine(all, $"{report.LastWriteTimeUtc:yyyy-MM-dd}-{hash}");
        var temporary = place + DurableFile.TemporaryExtension;
        var folders = new[] { FigureFiles.FolderName, ResultsPassport.FolderName }.Select(name => Path.Combine(results, name));
        foreach (var file in files.Concat(folders.Where(Directory.Exists).SelectMany(Directory.GetFiles)))
        {
            using var source = File.OpenRead(file);
            DurableFile.Replace(Path.Combine(temporary, Path.GetRelativePath(results, file)), source.CopyTo);
        }

        DurableFile.PlaceFolder(temporary, place);
        return place;
    }

    /// <summary>Keeps the report while <paramref name="write"/> replaces it; a new copy stays only if the report changes.</summary>
    internal static void KeepIfChanged(string results, Action write)
    {
        var all = Path.Combine(results, FolderName);
        var before = Directory.Exists(all) ? Directory.GetDirectories(all) : [];
        var kept = Keep(results);
        write();
        if (kept is not null && !before.Contains(kept) && Files.All(name => IsUnchanged(Path.Combine(kept, name), results)))
            DurableFile.Delete(Directory.GetFileSystemEntries(all).Length == 1 ? all : kept);
    }

    private static bool IsUnchanged(string copy, string results)
    {
        if (!File.Exists(copy))
            return true;
        var file = Path.Combine(results, Path.GetFileName(copy));
        return File.Exists(file) && File.ReadAllBytes(copy).AsSpan().SequenceEqual(File.ReadAllBytes(file));
    }
}
