namespace Lamella.Cli;

/// <summary>The folder of one study of a project.</summary>
/// <param name="number">The study's number in the project's record.</param>
internal sealed class PilotFolder(PilotProject project, string fullName, int number)
{
    private const string StudyName = "study";

    public PilotProject Project => project;

    public string FullName => fullName;

    public int Number => number;

    public string Protocol => PathOf(PilotMap.ProtocolName);

    public string Maps => PathOf(StudyName);

    /// <summary>Gets the contract with which a new store begins.</summary>
    public string Contract => PathOf(PassportFolder.Extraction);

    /// <summary>Gets the store that its study reads, which another study of the project may own.</summary>
    public string Store => Read().IsFirstLook ? FirstLookStore : FullStore;

    public string FullStore
    {
        get
        {
            var owner = Read().StoreOwner is { } shared ? project.List().Find(study => study.Number == shared) : null;
            return (owner ?? this).PathOf(PilotMap.StoreName);
        }
    }

    public string FirstLookStore => FirstLookOf(FullStore);

    public string Results => PathOf(ResultsPassport.ResultsFolderName);

    public string Heatmaps => PathOf("heatmaps");

    public string Tissue => PathOf("tissue");

    public string Predictions => PathOf("predictions");

    /// <summary>Gets the folder with a validation for each external cohort.</summary>
    public string Cohorts => PathOf(ValidationFolder.CohortsName);

    public bool IsFinished => HasResults(Results);

    /// <summary>Gets the command that tests its model.</summary>
    public string ValidateCommand => $"{CommandName.Current} validate {ShellWord.Quote(fullName)} --slides SLIDES --table TABLE";

    /// <summary>Gets the command that runs it again.</summary>
    public string Command
    {
        get
        {
            var entry = Read();
            var source = entry.Slides?.Folder ?? entry.Features;
            string[] words = [source ?? "SLIDES", entry.Request?.Tables[0] ?? "TABLE", "--out", fullName];
            return $"{CommandName.Current} pilot {string.Join(' ', words.Select(ShellWord.Quote))}";
        }
    }

    public static string FirstLookOf(string store) => $"{store}-{TileBudget.Quick.Name}";

    public string PathOf(string name) => Path.Combine(fullName, name);

    public StudyEntry Read() => project.Read().Studies.GetValueOrDefault(number) ?? new StudyEntry();

    public void Update(Func<StudyEntry, StudyEntry> change) => project.Update(record =>
        record with { Studies = record.Studies.SetItem(number, change(record.Studies.GetValueOrDefault(number) ?? new StudyEntry())) });

    /// <summary>Lists its finished results: the present ones, then those that were replaced.</summary>
    public List<string> ListRun() => [.. new EarlierResults(this).List().Prepend(Results).Where(HasResults)];

    /// <summary>Lists the validations of its models, finished or not.</summary>
    public List<ValidationFolder> ListCohorts()
    {
        var inner = Directory.Exists(Cohorts) ? Directory.GetDirectories(Cohorts) : [];
        var folders = inner.Order(StringComparer.Ordinal).Concat(Read().OuterCohorts).Select(ValidationFolder.Find);
        return [.. folders.OfType<ValidationFolder>().Where(cohort => cohort.Request.Model == fullName).DistinctBy(cohort => cohort.Name)];
    }

    /// <summary>Lists those with a table of their own that have tested some model of the project, so no failed first attempt.</summary>
    public List<ValidationFolder> ListWantedCohorts()
    {
        var all = project.List().SelectMany(study => study.ListCohorts());
        var tested = all.Where(cohort => Directory.Exists(cohort.Passport)).Select(cohort => cohort.Name).ToHashSet();
        return ListCohorts().FindAll(cohort => cohort.Request.Files is not null && tested.Contains(cohort.Name));
    }

    /// <summary>Gets the folder that a cohort has, or would get.</summary>
    public string PlaceOfCohort(SiteId name) => ListCohorts().Find(own => own.Name == name)?.FullName ?? Path.Combine(Cohorts, name.Value);

    /// <summary>Gets where the files of its request are.</summary>
    /// <exception cref="LamellaException">Its table has been moved.</exception>
    public DataPlaces FindPlaces()
    {
        var entry = Read();
        if (entry.Request is not { } request || !request.Tables.All(File.Exists))
        {
            throw new LamellaException(ErrorCodes.FileMissing, $"The table of the pilot in '{fullName}' is no longer where it was.",
                "Repeat the pilot's command with the table's new path.");
        }

        return DataPlaces.Of(entry.Slides is null ? request : request with { Bags = [Store] });
    }

    /// <summary>Lets the maps of its results and its reviews follow the files, and gets the folder at which their paths start.</summary>
    /// <inheritdoc cref="FindPlaces"/>
    public string FindData()
    {
        var places = FindPlaces();
        var byModel = Path.Combine(Results, StudyFiles.ByModelName);
        var ofModels = Directory.Exists(byModel) ? Directory.GetDirectories(byModel) : [];
        foreach (var results in ofModels.Append(Results))
            places.PointMapsIn(Path.Combine(results, StudyName));

        foreach (var review in EarlierResults.ListReviews(Tissue))
        {
            var source = StudyTiles.Read(review);
            var moved = source with { Results = Results, Data = places.Folder };
            if (moved != source)
                moved.Save(review);
        }

        return places.Folder;
    }

    private static bool HasResults(string results) => File.Exists(Path.Combine(results, ResultsFile.ResultsName));
}
