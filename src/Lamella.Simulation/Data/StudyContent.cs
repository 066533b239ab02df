namespace Lamella.Simulation;

/// <summary>
/// What a study uses of its files: the patients with their values, the signatures of their slides, and how they are divided. Paths, the
/// order of rows and unused columns are no part of it.
/// </summary>
internal sealed class StudyContent
{
    /// <summary>The hash leaves no computer with its patients, so the key of their pseudonyms needs no secret.</summary>
    private static readonly byte[] Key = SHA256.HashData([]);

    private readonly Study study;
    private readonly List<SiteDataLoader> loaders;
    private readonly Dictionary<SiteId, Cohort> cohorts;

    /// <exception cref="LamellaException">The tables or the maps are invalid.</exception>
    public StudyContent(Study study)
    {
        this.study = study;
        var seed = study.Protocol.Seeds[0];
        var sites = study.Protocol.Sites.OrderBy(site => site.Id);
        loaders = [.. sites.Select(site => new SiteDataLoader(study.Protocol, site, study.Sites[site.Id]))];
        cohorts = loaders.ToDictionary(loader => loader.Site.Id, loader => loader.ReadCohort(seed));

        var lines = new List<string?>();
        foreach (var loader in loaders)
        {
            var cohort = cohorts[loader.Site.Id];
            var secret = Convert.ToHexString(loader.Source.Secret ?? []);
            lines.AddRange(loader.Site.Id.Value, secret, loader.Source.Map.DeclaredContract?.Hash());
            lines.Add(cohort.UsedSlides.FirstOrDefault()?.ReadSignature().Header?.Contract?.Hash());
            lines.Add(Describe(RosterWriter.Create(Key, [(seed, cohort)]), slide => slide.Signature ?? slide.Stamp));
        }

        Sha256 = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(lines)));
    }

    public string Sha256 { get; }

    /// <summary>Gets whether results were begun with a study's protocol, on what its files contain now.</summary>
    /// <exception cref="LamellaException">The tables or the maps are invalid.</exception>
    public static bool IsIn(string results, Study study)
    {
        study = study.AsBegunIn(results);

        // Up to 0.6.0, a pilot whose seeds were edited also ran those of its replaced results.
        if (OutputFolder.ReadIdentity(results) is { ContentSha256: null })
            study = Simulation.AddSeeds(study, results, study.Protocol.Seeds).Study;
        if (OutputFolder.ReadProtocolHash(results) != study.ProtocolSha256)
            return false;
        return new StudyContent(study.WithSlidesOf(results)).IsOf(results);
    }

    /// <summary>Gets a name that only results of the same protocol and content have.</summary>
    public static string NameResults(string results)
    {
        var begun = OutputFolder.ReadIdentity(results);
        return ProtocolEncoding.HashText($"{OutputFolder.ReadProtocolHash(results)}:{begun?.ContentSha256 ?? begun?.DataSha256}");
    }

    /// <summary>Gets whether results were begun on this content.</summary>
    public bool IsOf(string results)
    {
        if (OutputFolder.ReadIdentity(results) is not { } begun)
            return false;
        if (begun.ContentSha256 is not null)
            return begun.ContentSha256 == Sha256;

        // Releases up to 0.6.0 stored a hash of the files. Since 0.4.0, their rosters have the content too.
        return loaders.TrueForAll(loader => HasRoster(results, loader)) || begun.DataSha256 == EarlierFingerprint.Of(study);
    }

    /// <summary>Gets whether the rosters of results have the slides' present names, and count those who are left out now.</summary>
    public bool IsListedIn(string results) => cohorts.All(own =>
    {
        if (SimulatedRosters.Read(results, own.Key) is not { } roster)
            return true;

        var names = roster.Slides.Where(slide => slide.Use == SlideUse.Used).Select(slide => slide.Name).ToHashSet();
        var leftOut = roster.Draws[0].Excluded.Sum(group => group.Patients);
        return names.IsSupersetOf(own.Value.UsedSlides.Select(slide => roster.NameOf(slide.Slide)))
            && leftOut == own.Value.Excluded.Sum(group => group.Patients);
    });

    private static string Describe(Roster roster, Func<RosterSlide, string?> identify)
    {
        var slides = roster.Slides.Where(slide => slide.Use == SlideUse.Used).ToLookup(slide => slide.Patient, identify);
        var patients = roster.Patients.Select(own => new { own.Name, own.Stamp, Slides = slides[own.Name].Order(StringComparer.Ordinal) });
        var draws = roster.Draws.Select(draw => new { draw.Train, draw.Test, draw.HeldOut, draw.Validation, draw.Folds });
        return JsonSerializer.Serialize(new { patients, draws });
    }

    private static bool HasRoster(string results, SiteDataLoader loader)
    {
        if (SimulatedRosters.Read(results, loader.Site.Id) is not { } stored)
            return false;

        var now = RosterWriter.Create(stored.Key, [.. stored.Draws.Select(draw => (draw.Seed, loader.ReadCohort(draw.Seed)))]);
        return Describe(stored, slide => slide.Stamp) == Describe(now, slide => slide.Stamp);
    }
}
