namespace Lamella.Site;

/// <summary>Lists and deletes the slide stores that the site has extracted.</summary>
internal sealed class StoreService(SiteHost host, SiteIdentity identity, SiteFolder folder, SitePolicies policies,
    ExtractionService extractions)
{
    public async Task<List<ExtractedStore>> ListAsync()
    {
        var studies = await ListReadersAsync();
        var known = await host.RunAsync(agent => ListExtractions(agent.View).ToList());
        var stores = new List<ExtractedStore>();
        foreach (var name in ListNames())
        {
            var path = PathOf(name);
            var bags = SlideStoreFolder.BagsIn(path);
            var files = Directory.Exists(bags) ? new DirectoryInfo(bags).GetFiles(SlideStoreFolder.BagPattern) : [];
            var readers = studies.Where(study => study.Bags == bags).Select(study => study.Name);
            stores.Add(new ExtractedStore(name, Describe(path, known), files.Length, files.Sum(file => file.Length), [.. readers]));
        }

        return stores;
    }

    /// <summary>Creates the job of a slide report. The report goes from a worker to the viewer, never to the site.</summary>
    /// <exception cref="LamellaException">The store does not exist.</exception>
    public ViewerErrand<SlideReportJob> CreateReport(string name) => CreateErrand(new SlideReportJob(Require(name)));

    public ViewerErrand<TJob> CreateErrand<TJob>(TJob job)
        where TJob : JobSpec
    {
        var place = Path.Combine(new GuestSocket(GuestSocket.Viewer, folder.FullName).Folder, "slide-reports");
        DurableFile.CreateFolder(place);
        return new ViewerErrand<TJob>(job, place, policies.AllowsUnconfinedWork());
    }

    /// <summary>Finds an approved study that reads a store and has not ended; null for none.</summary>
    public async Task<string?> FindOpenStudyAsync(string name)
    {
        var bags = SlideStoreFolder.BagsIn(Require(name));
        var studies = await ListReadersAsync();
        return studies.Find(study => study.IsOpen && study.Bags == bags)?.Name;
    }

    /// <summary>Gets the path of a store.</summary>
    /// <exception cref="LamellaException">The store does not exist.</exception>
    public string Require(string name)
    {
        if (ListNames().Contains(name))
            return PathOf(name);
        throw new LamellaException(ErrorCodes.FileMissing, $"This hospital has no store '{name}'.", "Choose one under 'Slides and jobs'.");
    }

    /// <exception cref="LamellaException">The store does not exist, or a study that has not ended reads it.</exception>
    public async Task<bool> DeleteAsync(string name)
    {
        var path = Require(name);
        if (await FindOpenStudyAsync(name) is { } open)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, $"Study {open} still reads '{name}'. Nothing was deleted.",
                "Wait until the study has ended, or revoke its approval.");
        }

        await extractions.RemoveAsync(name);
        DurableFile.Delete(path);
        return true;
    }

    private static IEnumerable<StudyExtraction> ListExtractions(FederationState view)
    {
        var ofStudies = view.Studies.Values.Select(study => study.Protocol.Inputs.Bags?.Extraction);
        var ofQuestions = view.Questions.Values.Select(asked => asked.Question.Extraction);
        return ofStudies.Concat(ofQuestions).OfType<StudyExtraction>();
    }

    /// <summary>A contract has only the hash of its encoder. A study or this machine's registry may know the name.</summary>
    private static string Describe(string store, List<StudyExtraction> known)
    {
        if (!SlideStoreFolder.IsStore(store) || SlideStoreFolder.ReadExtraction(store, dimension: 0) is not { } own)
            return "unknown, because the store has no readable contract";
        if (known.Find(other => other.EncoderSha256 == own.EncoderSha256) is { } same)
            own = own with { Encoder = same.Encoder, Licence = same.Licence };
        else if (FindRegistered(own.EncoderSha256) is { } registered)
            own = own with { Encoder = registered.Name, Licence = registered.Licence };
        return own.Describe();
    }

    private static RegisteredName? FindRegistered(string sha256)
    {
        try
        {
            return JsonFile.Read<RegisteredName>(Path.Combine(LamellaHome.Encoders, sha256 + ".json"), JsonSerializerOptions.Web);
        }
        catch (LamellaException)
        {
            // A damaged record must not hide the stores. The next extraction reports it.
            return null;
        }
    }

    private List<string> ListNames()
    {
        if (!Directory.Exists(folder.Stores))
            return [];
        var names = new DirectoryInfo(folder.Stores).GetDirectories().Select(store => store.Name);
        return [.. names.Where(name => !name.StartsWith('.')).Order(StringComparer.Ordinal)];
    }

    private string PathOf(string name) => Path.GetFullPath(Path.Combine(folder.Stores, name));

    private Task<List<Reader>> ListReadersAsync() => host.RunAsync(agent => ListReaders(agent.View).ToList());

    private IEnumerable<Reader> ListReaders(FederationState view)
    {
        foreach (var study in SiteStudy.List(view, identity.Site).Where(study => study.Protocol.Inputs.Bags is not null))
        {
            if (new StudyCohorts(folder).Find(study.Study) is not { } binding)
                continue;
            if (new CohortStore(folder).Find(binding.Cohort) is not { } cohort)
                continue;
            var isApproved = study.Answers.GetValueOrDefault(identity.Site) is StudyApproved;
            var isUnfinished = view.StatusOf(study) is StudyStatus.Proposed or StudyStatus.Approved or StudyStatus.Running;
            yield return new Reader($"\u201C{study.Protocol.Title}\u201D", cohort.ToMap().Bags, IsOpen: isApproved && isUnfinished);
        }
    }

    /// <summary>A study that was approved with a folder of bags.</summary>
    private sealed record Reader(string Name, string Bags, bool IsOpen);

    private sealed record RegisteredName(string Name, string Licence);
}

/// <param name="Encoder">Its encoder and tiles, in words.</param>
/// <param name="Bytes">The size of its bags.</param>
/// <param name="Studies">The studies that were approved with it.</param>
internal sealed record ExtractedStore(string Name, string Encoder, int Slides, long Bytes, ImmutableArray<string> Studies);
