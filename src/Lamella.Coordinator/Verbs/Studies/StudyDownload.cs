using System.IO.Compression;

namespace Lamella.Coordinator;

/// <summary>Downloads a study's results from its coordinator.</summary>
internal static class StudyDownload
{
    /// <summary>Name of the ledger's file.</summary>
    public const string Ledger = "ledger.txt";

    /// <summary>Name of the folder with the main model and its passport.</summary>
    public const string Passport = ResultsPassport.FolderName;

    /// <summary>Downloads ledger, models and results, and writes the report; replaces files of an earlier download.</summary>
    /// <param name="folder">The target folder.</param>
    /// <returns>The path of the report, each finished run's model, and why the caller got no models; null if it got them.</returns>
    public static async Task<(string Report, IReadOnlyList<(string File, string Sha256)> Models, string? Refusal)> FetchAsync(
        LocalClient client, StudyView view, string folder, CancellationToken cancellation)
    {
        Directory.CreateDirectory(Path.Combine(folder, ResultsModels.FolderName));
        await SaveAsync(Path.Combine(folder, Ledger), to => client.CopyLedgerAsync(to, cancellation));
        List<(string, string)> models = [];
        string? refusal = null;
        try
        {
            models = await FetchModelsAsync(client, view, folder, cancellation);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.RoleMissing)
        {
            // The report follows from the ledger alone.
            refusal = fault.Fault;
        }

        using var ledger = LedgerSource.Open(Path.Combine(folder, Ledger));
        var report = DeployedStudy.Write(ledger, view.Study, folder, $"./lamella ledger report {Ledger} --study {view.Study} --out .");
        return (report, models, refusal);
    }

    private static async Task<List<(string, string)>> FetchModelsAsync(LocalClient client, StudyView view, string folder,
        CancellationToken cancellation)
    {
        var models = new List<(string, string)>();
        foreach (var run in view.Runs.Where(r => r.Status is RunStatus.Completed or RunStatus.CompletedDegraded))
        {
            var file = ResultsModels.FileOf(folder, ArmNames.Federated, run.Strategy, run.Seed);
            await SaveBlobAsync(client, run.Model, file, cancellation);
            models.Add((file, run.Model));
            if (view.Models.Contains(run.Strategy))
            {
                var own = Directory.CreateDirectory(Path.Combine(folder, StudyFiles.ByModelName, run.Strategy, ResultsModels.FolderName));
                File.Copy(file, Path.Combine(own.FullName, Path.GetFileName(file)), overwrite: true);
            }
        }

        await FetchPassportAsync(client, view, null, folder, cancellation);
        foreach (var model in view.Models)
            await FetchPassportAsync(client, view, model, Path.Combine(folder, StudyFiles.ByModelName, model), cancellation);
        return models;
    }

    private static async Task FetchPassportAsync(LocalClient client, StudyView view, string? model, string results,
        CancellationToken cancellation)
    {
        var folder = Path.Combine(Directory.CreateDirectory(results).FullName, Passport);

        // The passport that came with a retired study's report says more than a new one can.
        if (view.Retired is not null && File.Exists(Path.Combine(folder, PassportFolder.Facts)) && !HasExactSums(folder))
            return;

        var archive = folder + ".zip";
        await SaveAsync(archive, to => client.CopyPassportAsync(view.Study, model, to, cancellation));
        var hasPassport = new FileInfo(archive).Length > 0;

        // The report in the folder must be kept with its own model, not with the next.
        if (HashModel(folder) != (hasPassport ? HashModelInArchive(archive) : null) && EarlierReports.Keep(results) is not null
            && Directory.Exists(folder))
            DurableFile.Delete(folder);
        if (hasPassport)
        {
            PassportFolder.Clear(folder);
            ZipFile.ExtractToDirectory(archive, folder, overwriteFiles: true);
            var passport = PassportFolder.Open(folder).Passport;
            if (view.Runs.First(r => r.Strategy == passport.Strategy && r.Seed == passport.Seed).Scaling is { } exact)
                await SaveBlobAsync(client, exact, ResultsModels.ScalingOf(results), cancellation);
        }

        File.Delete(archive);
    }

    private static bool HasExactSums(string passport) => PassportFolder.Open(passport).HasExactSums;

    private static string? HashModel(string passport) =>
        Path.Combine(passport, StartSpec.ModelName) is var file && File.Exists(file) ? HashOf(File.OpenRead(file)) : null;

    private static string? HashModelInArchive(string path)
    {
        using var archive = ZipFile.OpenRead(path);
        return archive.GetEntry(StartSpec.ModelName) is { } model ? HashOf(model.Open()) : null;
    }

    private static string HashOf(Stream file)
    {
        using (file)
            return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    private static async Task SaveAsync(string path, Func<Stream, Task> download)
    {
        var beside = path + ".part";
        try
        {
            await using (var file = File.Create(beside))
                await download(file);
            File.Move(beside, path, overwrite: true);
        }
        finally
        {
            File.Delete(beside);
        }
    }

    private static async Task SaveBlobAsync(LocalClient client, string sha256, string path, CancellationToken cancellation)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await SaveAsync(path, to => client.CopyModelAsync(sha256, to, cancellation));
        if (HashOf(File.OpenRead(path)) != sha256)
            throw new LamellaException(ErrorCodes.BlobCorrupt, $"'{path}' is corrupt: its hash differs from the ledger's ({sha256}).",
                "Repeat the command.");
    }
}
