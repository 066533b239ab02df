namespace Lamella.Cli;

/// <summary>Decides which cohort a command means. A cohort is known by its slides, wherever they and its table lie.</summary>
/// <param name="given">The command's request, whose name is that of its table.</param>
internal sealed class CohortChooser(ValidationRequest given, bool isUnconfined, CancellationToken cancellation)
{
    /// <summary>The folder of a validation that belongs to no pilot.</summary>
    private const string UsualFolder = "validation";

    private readonly NewPatientFiles files = given.Files!;
    private readonly PilotFolder? pilot = PilotProject.FindStudy(given.Model);
    private readonly Dictionary<string, ImmutableArray<string>> stampsByOptions = [];

    /// <summary>Lists the stamps of the files that a table's patients have; empty if these options link none.</summary>
    public static async Task<ImmutableArray<string>> ListStampsAsync(NewPatientFiles files, bool isUnconfined,
        CancellationToken cancellation)
    {
        if (!Directory.Exists(files.Slides))
            return [];

        try
        {
            var sheets = new PatientSheets(files.ToRequest());
            var job = new SlidesJob
            {
                Slides = files.Slides,
                Encoders = new EncoderRegistry().Folder,
                SlideColumn = files.SlideColumn,
                Owners = files.Owners,
            };
            var patient = await sheets.AskForPatientColumnAsync(files.PatientColumn ?? "", files.Slides, terminal: null);
            return (await LinkedFiles.LinkAsync(sheets, patient, job, ConfinedWorker.CreateJobs(isUnconfined), cancellation)).ListStamps();
        }
        catch (LamellaException)
        {
            // The validation itself says what is wrong.
            return [];
        }
    }

    /// <summary>Finds the folder of this cohort, or a new one. Among a study's cohorts, it has only one.</summary>
    /// <param name="named">The folder that a person has named; null for none.</param>
    public async Task<string> FindFolderAsync(string? named)
    {
        var isNewName = named is not null && Path.GetDirectoryName(named) == pilot?.Cohorts && ValidationFolder.Find(named) is null;
        if (named is not null && !isNewName)
            return named;

        foreach (var known in pilot?.ListCohorts() ?? ListUsual().FindAll(IsOfSameModel))
        {
            if ((named is null || known.IsFinished) && await IsSameAsync(known.Request, isNamed: false))
                return known.FullName;
        }

        if (named is not null)
            return named;
        if (pilot is null)
            return Path.GetFullPath(Number(UsualFolder).First(place => ValidationFolder.Find(place) is null));

        var name = (await FindInProjectAsync())?.Name.Value;
        var taken = ListOfProject().Select(cohort => cohort.Name.Value).ToList();
        var names = Number(given.Name.Value).Except(taken).Prepend(name).OfType<string>();
        return names.Select(own => Path.Combine(pilot.Cohorts, own)).First(place => ValidationFolder.Find(place) is null);
    }

    /// <summary>Opens a folder with the request, and with the answers that were given about the same cohort.</summary>
    /// <param name="isNamed">Whether a person has named the folder.</param>
    /// <exception cref="LamellaException">It has other files.</exception>
    public async Task<ValidationFolder> OpenAsync(string place, bool isNamed)
    {
        var earlier = ValidationFolder.Find(place)?.Request;
        var isSame = earlier is not null && await IsSameAsync(earlier, isNamed);
        var name = isSame || (earlier is not null && isNamed) ? earlier!.Name : Name(place, isNamed);
        var request = given with { Name = name };
        if (!isSame && await FindInProjectAsync() is { } shared)
            request = request.Recall(shared.ForModel(given.Model) with { Adjusts = null });

        var folder = ValidationFolder.Open(place, request, isSame);
        if (isSame)
        {
            var follow = FolderMove.Replace((earlier!.Files?.Table, files.Table), (earlier.Files?.Slides, files.Slides));
            pilot?.Project.Update(record => record.WithPaths(follow));
        }

        return folder;
    }

    private static IEnumerable<string> Number(string name) =>
        Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? name : $"{name}-{number}");

    private static List<ValidationFolder> ListUsual() =>
        [.. Number(UsualFolder).Select(ValidationFolder.Find).TakeWhile(folder => folder is not null).OfType<ValidationFolder>()];

    /// <summary>The validation of another model must keep its results and its adjustment. A model may have been moved.</summary>
    private bool IsOfSameModel(ValidationFolder known) => known.Request.Model == given.Model
        || !known.IsFinished
        || AdjustmentFile.Identify(known.Passport) == AdjustmentFile.Identify(ResultsPassport.Find(given.Model));

    /// <summary>A cohort is called like its folder, unless the study has another of that name.</summary>
    private SiteId Name(string place, bool isNamed)
    {
        if (pilot is null && !isNamed)
            return given.Name;

        var taken = pilot?.ListCohorts().Select(cohort => cohort.Name.Value) ?? [];
        return new SiteId(Number(DraftSites.IdOf(Path.GetFileName(place))).Except(taken).First());
    }

    private List<ValidationRequest> ListOfProject() =>
        [.. (pilot?.Project.List() ?? []).SelectMany(study => study.ListCohorts(), (_, cohort) => cohort.Request)];

    /// <summary>Finds the same cohort among those of all studies of the project.</summary>
    private async Task<ValidationRequest?> FindInProjectAsync()
    {
        foreach (var known in ListOfProject())
        {
            if (await IsSameAsync(known, isNamed: false))
                return known;
        }

        return null;
    }

    /// <summary>
    /// A cohort may gain and lose patients. Under a table of another name that might be a subgroup, which must not replace it unasked.
    /// </summary>
    /// <param name="isNamed">Whether a person has named that cohort's folder.</param>
    private async Task<bool> IsSameAsync(ValidationRequest known, bool isNamed)
    {
        if (known.Files is not { } before)
            return false;

        var isSameSheet = files.Sheet is null || files.Sheet == before.Sheet;
        if (isSameSheet && known.TableSha256 == ValidationRequest.HashTable(files.Table))
            return true;

        var stamps = known.Stamps.IsEmpty ? [] : await ListStampsAsync(files.Recall(before).WithoutNone());
        if (stamps.IsEmpty && !known.Stamps.IsEmpty)
            stamps = await ListStampsAsync(files.WithoutNone());
        if (stamps.IsEmpty)
            return isSameSheet && before.Table == files.Table;

        var isSameName = Path.GetFileName(before.Table) == Path.GetFileName(files.Table);
        return isNamed || isSameName ? stamps.Intersect(known.Stamps).Any() : stamps.SequenceEqual(known.Stamps);
    }

    private async Task<ImmutableArray<string>> ListStampsAsync(NewPatientFiles options)
    {
        var key = JsonSerializer.Serialize(options);
        if (!stampsByOptions.TryGetValue(key, out var stamps))
            stampsByOptions[key] = stamps = await ListStampsAsync(options, isUnconfined, cancellation);
        return stamps;
    }
}
