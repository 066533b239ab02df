using static Lamella.Fetcher.DicomMatch;

namespace Lamella.Fetcher;

/// <summary>Finds the slides of one identifier, which names a case or a slide. It checks each match: servers match loosely.</summary>
internal sealed class DicomSearch(SlideArchive archive, DicomPages pages, string id)
{
    private const string Microscopy = "SM";
    private const int MaxAccessionLength = 16;

    private readonly HashSet<string> patients = [];
    private FetchFailure? shortfall;

    /// <summary>Gets the series of slide microscopy that were found.</summary>
    public List<ArchivedSeries> Found { get; } = [];

    public async Task<FetchAnswer> RunAsync(CancellationToken cancellation)
    {
        if (string.IsNullOrWhiteSpace(id) || id.Length > 64 || id.Any(c => c is '*' or '?' or '\\' || char.IsControl(c)))
            throw FetchException.InvalidId("it has more than 64 characters, or one such as * or ? that matches other patients");

        // The UID of a series passes for nothing else, so a table may have it among any other identifiers.
        var key = archive.Match ?? (id.Length > MaxAccessionLength && IsUid(id) ? SlideArchive.StudyUid : SlideArchive.Accession);
        await FindAsync(key, cancellation);
        if (Found.Count == 0 && key != SlideArchive.SeriesUid && IsUid(id))
            await FindSlideAsync("series", SlideArchive.SeriesUid, cancellation);

        if (Found.Count == 0)
            throw new FetchException(shortfall ?? FetchFailure.Missing);
        if (patients.Count > 1)
        {
            throw new FetchException(FetchFailureKind.Missing, "The archive has slides of several patients under this identifier.",
                "Write the StudyInstanceUID or the SeriesInstanceUID into the table instead.");
        }

        var files = Found.Select(series => series.File).Distinct();
        return new FetchAnswer([.. files], shortfall, patients.FirstOrDefault(patient => patient.Length > 0));
    }

    private static string TagOf(string key) => key switch
    {
        SlideArchive.StudyUid => Study,
        SlideArchive.StudyId => StudyId,
        SlideArchive.SeriesUid => Series,
        SlideArchive.Barcode => Container,
        _ => Accession,
    };

    private async Task FindAsync(string key, CancellationToken cancellation)
    {
        if (key is not (SlideArchive.SeriesUid or SlideArchive.Barcode))
        {
            await FindCaseAsync(key, cancellation);
            return;
        }

        // The standard files the barcode with each instance, and archives for pathology also with the series.
        var isSupported = await FindSlideAsync("series", key, cancellation);
        if (Found.Count == 0)
            isSupported |= await FindSlideAsync("instances", key, cancellation);
        if (!isSupported)
        {
            throw new FetchException(FetchFailureKind.Slide, $"{archive.Address} does not search by {key}.",
                "Check the address, and ask the archive's administrator to allow this search. Or list accession numbers in the table, and "
                    + "remove 'match' from the policy.");
        }
    }

    private async Task FindCaseAsync(string key, CancellationToken cancellation)
    {
        var query = $"studies?{key}={Uri.EscapeDataString(id)}&includefield={TagOf(key)},{SeriesCount}";
        var studies = await pages.ListAsync(query, Study, cancellation);
        foreach (var study in studies.Where(study => study[TagOf(key)] == id))
        {
            // The study counts its series of all modalities, so all are listed.
            var all = await pages.ListAsync($"studies/{study[Study]}/series?includefield={InstanceCount}", Series, cancellation);
            foreach (var series in all.Where(series => series[Modality] == Microscopy))
                Add(study, series);
            if (all.Count < study.GetCount(SeriesCount))
            {
                shortfall = new FetchFailure(FetchFailureKind.Slide,
                    $"The archive's list is incomplete: it has {all.Count} of {study.GetCount(SeriesCount)} series of the case.",
                    "Ask its administrator whether it limits searches or ignores 'offset', or name each slide by its SeriesInstanceUID.");
            }
        }
    }

    /// <returns>False if the archive refuses the search, or answers without the attribute.</returns>
    private async Task<bool> FindSlideAsync(string level, string key, CancellationToken cancellation)
    {
        var fields = string.Join(',', new[] { TagOf(key), Study, Series, Patient, Modality, InstanceCount }.Distinct());
        var query = $"{level}?{key}={Uri.EscapeDataString(id)}&includefield={fields}";
        if (await pages.TryListAsync(query, level == "series" ? Series : Instance, cancellation) is not { } matches)
            return false;
        var stated = matches.FindAll(match => match[TagOf(key)].Length > 0 && IsUid(match[Study]) && IsUid(match[Series]));
        foreach (var match in stated.Where(match => match[TagOf(key)] == id && match[Modality] is Microscopy or ""))
            Add(match, match);
        return matches.Count == 0 || stated.Count > 0;
    }

    private void Add(DicomMatch study, DicomMatch series)
    {
        Found.Add(new ArchivedSeries(study[Study], series[Series], Math.Max(1, series.GetCount(InstanceCount))));
        patients.Add(study[Patient]);
    }
}

/// <summary>A slide in a DICOM archive.</summary>
/// <param name="MinInstances">The number of its files, as far as the archive says.</param>
internal sealed record ArchivedSeries(string Study, string Series, int MinInstances)
{
    /// <summary>Gets its name among the slides of an identifier.</summary>
    public string File => Series + ".dcm";
}
