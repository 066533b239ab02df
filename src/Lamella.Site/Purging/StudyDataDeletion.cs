namespace Lamella.Site;

/// <summary>
/// Deletes an ended study's data at a site, and searches for remains. Each of the three steps is stored durably before the next:
/// <list type="number">
/// <item>Create the proof; from now on the site does no more work for the study.</item>
/// <item>Count and delete the files.</item>
/// <item>Search for remains, and complete the proof.</item>
/// </list>
/// An interrupted deletion continues from there. The caller makes sure that no work for the study is running.
/// </summary>
/// <param name="log">The log of workers' crashes and broken rules.</param>
internal sealed class StudyDataDeletion(SiteFolder folder, WorkerIncidentLog log, TimeProvider time)
{
    private readonly PurgeRecords purges = new(folder);

    /// <summary>Gets whether the site has data of a study.</summary>
    public bool HasData(string study) =>
        Directory.Exists(folder.JobsOf(study)) || (Directory.Exists(folder.Studies)
            && Directory.EnumerateFiles(folder.Studies, study + ".*").Any()) || log.LinesOf(study).Count > 0;

    /// <summary>Creates the proof of an ended study, or returns an existing one.</summary>
    /// <param name="blockingReason">Why the study has not ended here; null when it has.</param>
    /// <param name="requestedBy">Who requested the purge.</param>
    /// <exception cref="LamellaException">The study has not ended (<see cref="ErrorCodes.StudyNotEnded"/>).</exception>
    public PurgeProof Begin(StudyState study, string? blockingReason, string requestedBy)
    {
        if (purges.Find(study.Study) is { } begun)
            return begun;
        if (blockingReason is not null)
        {
            throw new LamellaException(
                ErrorCodes.StudyNotEnded, $"The data of study {study.Protocol.Study} cannot be deleted yet: {blockingReason}.",
                new NextStep("Wait until the study ends, or revoke this hospital's approval", "site revoke",
                    "FOLDER STUDY --by NAME --reason WHY"));
        }

        var proof = new PurgeProof { Study = study.Study, Name = study.Protocol.Study, By = requestedBy, Asked = time.GetUtcNow() };
        purges.Save(proof);
        return proof;
    }

    /// <summary>Deletes the data, searches for remains, and saves the proof. A repeated call deletes what has appeared since.</summary>
    /// <param name="proof">The proof from <see cref="Begin"/>.</param>
    /// <param name="hashes">Hashes that identify the study's files.</param>
    public PurgeProof Complete(PurgeProof proof, IReadOnlySet<string> hashes)
    {
        var parts = Parts(proof.Study, hashes).Where(p => p.Files.Count > 0).ToList();
        var lines = log.LinesOf(proof.Study);
        if (proof.Deleted.Count == 0)
        {
            PurgedKind[] noted = lines.Count > 0 ? [new PurgedKind("lines of worker.log", lines.Count, lines.Bytes)] : [];
            proof = proof with { Deleted = [.. parts.Select(p => new PurgedKind(p.Kind, p.Files.Count, p.Files.Sum(LengthOf))), .. noted] };
        }

        // The proof takes over the list of pages, whose own file is deleted with the others.
        var pages = proof.Pages.UnionBy(new PageRecords(folder).List(proof.Study), page => (page.Folder, page.Kind));
        proof = proof with { Pages = [.. pages.Select(page => page.Count(proof.Study))] };
        purges.Save(proof);
        List<string> remaining = [.. proof.Pages.Where(page => !page.TryDelete(proof.Study)).Select(page => page.Folder)];

        // Deleting the job folder deletes everything in it.
        var jobs = folder.JobsOf(proof.Study);
        foreach (var file in parts.SelectMany(p => p.Files).Select(f => f.FullName)
            .Where(f => !f.StartsWith(jobs + Path.DirectorySeparatorChar, StringComparison.Ordinal)).Append(jobs)
            .Append(folder.ViewerOf(proof.Study)))
            DurableFile.Delete(file);
        log.DeleteStudy(proof.Study);
        proof = SearchForTraces(proof, hashes, remaining);
        purges.Save(proof);
        return proof;
    }

    private static long LengthOf(FileInfo file) => file.LinkTarget is null ? file.Length : 0;

    /// <summary>Lists a study's files by kind; each file belongs to the first kind that matches.</summary>
    private IEnumerable<(string Kind, List<FileInfo> Files)> Parts(string study, IReadOnlySet<string> hashes)
    {
        var job = new JobFolder(folder.JobsOf(study));
        var all = Below(new DirectoryInfo(job.FullName)).ToList();
        string[] received = [JobFolder.Model, JobFolder.Control, JobFolder.Aggregates, JobFolder.EarlierWeights, JobFolder.EarlierScaling];
        yield return ("received models and totals", [.. Take(job.InFolder, received), .. Inbox(hashes)]);
        yield return ("states of training, with the updates made", Take(job.StateFolder));
        yield return ("models of the hospital alone", Take(job.LocalFolder));
        yield return ("updates to be sent", Take(Path.Combine(job.FullName, JobFolder.Updates)));
        yield return ("orders, scores and other files of work", Take(job.FullName));
        yield return ("models, results and tiles of the viewer", [.. Below(new DirectoryInfo(folder.ViewerOf(study)))]);
        yield return ("records of the cohort that was used",
            [.. new DirectoryInfo(folder.Studies) is { Exists: true } studies ? studies.EnumerateFiles(study + ".*") : []]);

        List<FileInfo> Take(string place, params string[] names)
        {
            var taken = all.Where(f => f.FullName.StartsWith(place + Path.DirectorySeparatorChar, StringComparison.Ordinal)
                && (names.Length == 0 || names.Contains(f.Name))).ToList();
            all.RemoveAll(taken.Contains);
            return taken;
        }
    }

    private IEnumerable<FileInfo> Inbox(IReadOnlySet<string> hashes) =>
        new DirectoryInfo(folder.Inbox) is { Exists: true } inbox
            ? inbox.EnumerateFiles().Where(f => hashes.Contains(f.Name.Split('.')[0])) : [];

    /// <param name="remainingPages">The folders of pages that could not be deleted.</param>
    private PurgeProof SearchForTraces(PurgeProof proof, IReadOnlySet<string> hashes, List<string> remainingPages)
    {
        var search = new TraceSearch(hashes);
        var (kept, found, files, bytes) = (new List<KeptFile>(), new List<string>(), 0, 0L);
        var data = DataOf().ToHashSet(StringComparer.Ordinal);
        foreach (var (name, file) in All().Where(f => !IsIn(data, f.File.FullName)).OrderBy(f => f.Name, StringComparer.Ordinal))
        {
            if (IsOfLedger(name))
            {
                // The ledger names every study of this site. Opening it here would release the running site's lock.
                kept.Add(new KeptFile(name, GetKeepReason(name)!));
                continue;
            }

            if (file.FullName == purges.FileOf(proof.Study) || file.FullName == folder.Socket || file.FullName == folder.Lock
                || IsThere(search, file, name) is not { } isThere)
                continue;
            files++;
            bytes += LengthOf(file);
            if (!isThere)
                continue;
            if (GetKeepReason(name) is { } why)
                kept.Add(new KeptFile(name, why));
            else
                found.Add(name);
        }

        var looked = proof with
        {
            Done = time.GetUtcNow(),
            SearchedFor = hashes.Count,
            SearchedFiles = files,
            SearchedBytes = bytes,
            Kept = kept,
            Found = [.. remainingPages, .. found]
        };
        return looked with { Words = [.. looked.Describe()] };
    }

    /// <summary>Gets whether a file belongs to the ledger's database.</summary>
    private bool IsOfLedger(string name) => name.StartsWith(Path.GetFileName(folder.Ledger), StringComparison.Ordinal);

    /// <summary>Gets the reason why a file that names a purged study is kept (docs/guides/steward/purge.md).</summary>
    private string? GetKeepReason(string name) => name switch
    {
        _ when IsOfLedger(name) => "the signed record that all sites share: protocol, answers, counts and hashes, but no weights. "
            + "Deleting an entry would break its chain.",
        "egress.log" => "the hospital's own record of what has left, by hashes. Deleting a line would break its chain.",
        "answers.log" => "the hospital's own record of who answered, with which account.",
        "outbox" => "signed statements that are not in the ledger yet, for example that the hospital has revoked its approval.",
        "budget.json" => "what each study has spent of the patients' privacy budget. Without it, later studies could exceed that.",
        "policy.yaml" => "the hospital's policy.",
        _ when name.StartsWith("export-", StringComparison.Ordinal) && name.EndsWith(".tmp", StringComparison.Ordinal) =>
            "a copy of the ledger that is being exported, and deleted afterwards.",
        _ when name.StartsWith("purges/", StringComparison.Ordinal) => "the proof of another purge.",
        _ => null,
    };

    /// <summary>Searches a file; null if it no longer exists, because other studies continue.</summary>
    private static bool? IsThere(TraceSearch search, FileInfo file, string name)
    {
        try
        {
            // Sockets and locks are empty, and cannot be opened.
            return search.IsIn(name) || (LengthOf(file) > 0 && search.IsIn(file));
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Lists the hospital's tables, bags and encoders in the site's folder, which belong to no study.</summary>
    private IEnumerable<string> DataOf()
    {
        yield return folder.Stores;
        yield return folder.Encoders;
        foreach (var cohort in new CohortStore(folder).List())
        {
            var map = cohort.ToMap();
            foreach (var path in map.Tables.Select(t => t.File).Append(map.Slides?.File ?? "").Append(map.Bags).Where(p => p.Length > 0))
                yield return path;
        }
    }

    private static bool IsIn(HashSet<string> places, string path)
    {
        for (var at = path; at is not null; at = Path.GetDirectoryName(at))
        {
            if (places.Contains(at))
                return true;
        }

        return false;
    }

    /// <summary>Lists all files of the site by their names in its folder. The jobs may be on another disk.</summary>
    private IEnumerable<(string Name, FileInfo File)> All()
    {
        return [.. In(folder.FullName, ""), .. folder.HasSharedJobs ? In(folder.Jobs, SiteFolder.JobsName) : []];

        static IEnumerable<(string Name, FileInfo File)> In(string place, string name) => Below(new DirectoryInfo(place)).Select(file =>
            (Path.Combine(name, Path.GetRelativePath(place, file.FullName)).Replace(Path.DirectorySeparatorChar, '/'), file));
    }

    /// <summary>Lists all files below a folder without following links, because a worker may have created some.</summary>
    private static IEnumerable<FileInfo> Below(DirectoryInfo folder)
    {
        if (!folder.Exists)
            yield break;
        foreach (var entry in folder.EnumerateFileSystemInfos())
        {
            if (entry is FileInfo file)
                yield return file;
            else if (entry is DirectoryInfo { LinkTarget: null } inner)
            {
                foreach (var below in Below(inner))
                    yield return below;
            }
        }
    }
}
