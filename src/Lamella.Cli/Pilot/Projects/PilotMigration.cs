namespace Lamella.Cli;

/// <summary>Makes the record of a project of 0.5.0 or 0.6.0, in which each study and each cohort had a file of its own.</summary>
internal sealed class PilotMigration(PilotProject project)
{
    /// <summary>Gets the record without changing a file.</summary>
    public ProjectRecord Read()
    {
        var studies = project.List();
        var entries = studies.ToImmutableSortedDictionary(study => study.Number, study => ToEntry(study, studies));
        var criteria = entries.Values.Select(entry => entry.Request?.Include).LastOrDefault(include => include is { Count: > 0 });
        var home = Path.GetDirectoryName(ReadEarlier(project.First).Answers?.Output);
        return new ProjectRecord { Home = home, Criteria = criteria ?? [], Studies = entries };
    }

    /// <summary>Saves the record. Until it is saved, each step can be repeated, and after that each is optional.</summary>
    public void Apply()
    {
        var studies = project.List();
        foreach (var study in studies)
            KeepDraft(study);
        var move = new FolderMove(Read().Home, project.Root);
        project.Update(record => record);

        foreach (var study in studies)
        {
            if (study.Number > 0)
                PilotProject.WriteFile(study.FullName, new StudyMark(study.Number));
            foreach (var cohort in study.ListCohorts())
                cohort.Save(AddStamps(cohort, move));
        }
    }

    private static EarlierRecord ReadEarlier(PilotFolder study) => PilotProject.ReadFile<EarlierRecord>(study.FullName) ?? new();

    /// <summary>Gets a cohort's request with the present paths, and with the stamps of the slides that its store has read.</summary>
    private static ValidationRequest AddStamps(ValidationFolder cohort, FolderMove move)
    {
        var request = cohort.Request.WithPaths(move.Follow) with { Model = cohort.Request.Model };
        if (request.Store is null || !request.Stamps.IsEmpty)
            return request;

        var files = SlideStore.ReadRows(Path.Combine(cohort.Extracted, request.Store)).Select(row => move.Follow(row.File));
        return request with { Stamps = [.. files.Where(File.Exists).Select(RosterWriter.StampOfFile).Order(StringComparer.Ordinal)] };
    }

    private static StudyEntry ToEntry(PilotFolder study, List<PilotFolder> all)
    {
        var earlier = ReadEarlier(study);
        var store = Path.GetFullPath(earlier.Store ?? PilotMap.StoreName, study.FullName);
        var readsSlides = SlideStoreFolder.IsStore(earlier.IsFirstLook ? PilotFolder.FirstLookOf(store) : store);
        return new StudyEntry
        {
            Request = earlier.Answers is not { } answers ? null : answers with
            {
                Output = "",
                Force = false,
                Bags = readsSlides ? [] : answers.Bags,
                Predictors = earlier.Predictors,
                Owners = earlier.Owners,
                Confirmed = earlier.Confirmed,
                HeldOut = earlier.HeldOut,
            },
            ArePredictorsGuessed = !earlier.ArePredictorsChosen,
            OutcomeSha256 = earlier.EventsSha256,
            Slides = readsSlides ? new SlideReading(Folder: null) : null,
            SlidesOfFeatures = earlier.SlidesOfFeatures,
            StoreOwner = all.Find(other => other.Number != study.Number && other.PathOf(PilotMap.StoreName) == store)?.Number,
            IsFirstLook = earlier.IsFirstLook,
        };
    }

    /// <summary>These releases kept only the hash of a draft. Files that still have it are the draft.</summary>
    private static void KeepDraft(PilotFolder study)
    {
        var files = new DraftFiles(study);
        if (files.Read() is not { Drafted: null, Current: var current })
            return;

        var texts = current.Maps.OrderBy(map => $"{map.Key}.map.yaml", StringComparer.Ordinal).Select(map => map.Value);
        var hash = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(texts.Prepend(current.Protocol))));
        if (ReadEarlier(study).DraftSha256 is not { } drafted || drafted == hash)
            files.Write(new DraftState(Drafted: current, current));
    }

    private sealed record EarlierRecord
    {
        public StudyDraftRequest? Answers { get; init; }

        public string? EventsSha256 { get; init; }

        public ImmutableArray<string> Predictors { get; init; } = [];

        public bool ArePredictorsChosen { get; init; }

        public ImmutableSortedDictionary<string, string>? Owners { get; init; }

        public ImmutableArray<string> Confirmed { get; init; } = [];

        public string? DraftSha256 { get; init; }

        /// <summary>Gets the path from its folder to the store of another study.</summary>
        public string? Store { get; init; }

        public bool IsFirstLook { get; init; }

        public HeldOutRows? HeldOut { get; init; }

        public string? SlidesOfFeatures { get; init; }
    }
}
