namespace Lamella.Site;

/// <summary>Makes cohorts of what stewards match in the console, and finds the one that was matched for a study's question.</summary>
internal sealed class MatchedCohorts(SiteAdministration administration, DataFolder data, SiteFolder folder, SiteIdentity identity)
{
    /// <summary>Writes a map, and adds it as the own cohort of a study or question.</summary>
    /// <returns>The cohort's name.</returns>
    /// <exception cref="LamellaException">A choice is not in the data folder, or the map is invalid.</exception>
    public Task<string> AddAsync(MappingRequest request, string name, string hash, CancellationToken cancellation)
    {
        var table = request.Map.Tables[0].File;
        _ = data.Require(table, choices => choices.Tables);
        return AddAsync(new CohortRequest(NameOf(name, hash), "", data.Root!, data.Uploads.Find(table), FindBags(request.Bags)),
            MapWriter.Write(request.Map) + request.MoreLines, cancellation);
    }

    /// <summary>Adds a copy of a cohort as a study's own.</summary>
    /// <param name="bags">The chosen bags; null for the cohort's.</param>
    public Task<string> CopyAsync(SiteCohort cohort, string? bags, string name, string hash, CancellationToken cancellation) => AddAsync(
        new CohortRequest(NameOf(name, hash), "", cohort.Folder, cohort.Table, FindBags(bags) ?? cohort.Store),
        cohort.MapText, cancellation);

    /// <summary>Adds a pilot in the data folder as a question's own cohort.</summary>
    /// <exception cref="LamellaException">The pilot or its table is not in the data folder.</exception>
    public async Task<string> AddPilotAsync(string pilot, SiteQuestion asked, CancellationToken cancellation)
    {
        var path = data.Require(pilot, _ => data.ListPilots());
        var request = PilotCohort.Prepare(path, asked, identity.Site, [data.Root!, path], folder);
        await administration.AddCohortAsync(request, cancellation);
        return request.Name;
    }

    /// <summary>Finds what the hospital has matched for an earlier version of a study, or else for its question; null for none.</summary>
    public EarlierMatch? Find(FederationState view, StudyState study)
    {
        static string EncodeVariables(StudyState version) =>
            ProtocolEncoding.EncodeText(version.Protocol.Dictionary.Select(v => (string[])[v.Name, v.Unit, .. v.Codes]).ToList());

        foreach (var earlier in view.ListEarlierVersions(study).Where(version => EncodeVariables(version) == EncodeVariables(study)))
        {
            var name = new StudyCohorts(folder).Find(earlier.Study)?.Cohort ?? NameOf(earlier.Protocol.Study, earlier.Study);
            if (new CohortStore(folder).Find(name) is { } cohort)
                return new EarlierMatch(earlier.Protocol.Title, cohort.Name, HasBagsFor(cohort, study.Protocol));
        }

        return Find(view, study.Protocol);
    }

    /// <summary>
    /// Finds the cohort of the study that is updated, or of a question with the study's dictionary. The newest counts; null for none.
    /// </summary>
    private EarlierMatch? Find(FederationState view, StudyProtocol study)
    {
        var dictionary = ProtocolEncoding.EncodeText(study.Dictionary);
        var questions = view.Questions.Values
            .Where(asked => ProtocolEncoding.EncodeText(asked.Question.Dictionary) == dictionary && asked.Question.Updates == study.Updates)
            .Select(asked => (asked.Hash, asked.Question.Title, asked.Time));
        var updated = view.Studies.Values
            .Where(earlier => Readable.Hash(earlier.Study) == study.Updates)
            .Select(earlier => (Hash: earlier.Study, earlier.Protocol.Title, Time: earlier.ProposedAt));

        // A steward may have corrected the question's table for another study that was drafted from it.
        var isDrafted = study.Updates is null && questions.Any();
        var siblings = view.Studies.Values
            .Where(other => isDrafted && !other.Protocol.IsEvaluation)
            .Where(other => ProtocolEncoding.EncodeText(other.Protocol.Dictionary) == dictionary)
            .Select(other => (Hash: other.Study, other.Protocol.Title, Time: other.ProposedAt));
        foreach (var (hash, title, _) in questions.Concat(updated).Concat(siblings).OrderByDescending(source => source.Time))
        {
            if (new StudyCohorts(folder).Find(hash) is { } bound && new CohortStore(folder).Find(bound.Cohort) is { } cohort)
                return new EarlierMatch(title, cohort.Name, HasBagsFor(cohort, study));
        }

        return null;
    }

    /// <summary>Gets whether a cohort has bags, unless their store is deleted or has another contract than the study sets.</summary>
    private static bool HasBagsFor(SiteCohort cohort, StudyProtocol study)
    {
        if (cohort.Store is not null && !Directory.Exists(cohort.Store))
            return false;
        if (study.Inputs.Bags?.Extraction is { } extraction && cohort.Store is { } store && SlideStoreFolder.IsStore(store))
            return StudyStores.HasContract(store, extraction);
        return cohort.ToMap().Bags.Length > 0;
    }

    /// <summary>Each gets a name of its own, because changing a cohort ends the approvals of all studies with it.</summary>
    public static string NameOf(string name, string hash) =>
        $"{string.Concat(name.ToLowerInvariant().Where(char.IsAsciiLetterOrDigit).Take(40).DefaultIfEmpty('s'))}-{hash[..6]}";

    private string? FindBags(string? choice) => choice is null ? null
        : data.Require(choice, choices => choices.Bags) is var bags && SlideStoreFolder.IsStore(bags)
            ? bags : SlideStoreFolder.BagsIn(bags);

    private async Task<string> AddAsync(CohortRequest request, string map, CancellationToken cancellation)
    {
        _ = MapReader.ParseOrThrow(map, "the map");
        var file = Path.Combine(folder.Maps, request.Name + ".yaml");
        DurableFile.ReplaceText(file, map);
        await administration.AddCohortAsync(request with { MapFile = file }, cancellation);
        return request.Name;
    }
}

/// <summary>The cohort with which the hospital answered a question.</summary>
/// <param name="Question">The question's title.</param>
internal sealed record EarlierMatch(string Question, string Cohort, bool HasBags);

/// <summary>Requests a check of a study with an <see cref="EarlierMatch"/>.</summary>
/// <param name="Bags">The chosen bags, if the hospital answered without any.</param>
internal sealed record ReuseRequest(string Study, string Cohort, string? Bags);
