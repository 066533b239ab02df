namespace Lamella.Cli;

/// <summary>The folder in which a finished model is tested on one cohort. Only its owner can open it.</summary>
internal sealed class ValidationFolder
{
    /// <summary>Name of the folder in which a pilot's study has its validations.</summary>
    public const string CohortsName = "cohorts";

    public const string StudyName = "validation";

    private readonly ValidationRecord record;

    private ValidationFolder(string path)
    {
        FullName = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        record = new ValidationRecord(FullName);
    }

    public string FullName { get; }

    public ValidationRequest Request => record.Read()!;

    public SiteId Name => Request.Name;

    public string Protocol => PathOf($"{StudyName}.yaml");

    /// <summary>Gets the folder with the map, and with the weights that the protocol names.</summary>
    public string Files => PathOf(StudyName);

    /// <summary>Gets the map of the whole cohort.</summary>
    public string Map => MapOf(Name);

    /// <summary>Gets the hospitals of its results; only its own name, unless a column has divided it.</summary>
    public List<SiteId> Hospitals => [.. ResultsProtocol.Read(Results).Sites.Select(site => site.Id)];

    public string Results => PathOf(ResultsPassport.ResultsFolderName);

    /// <summary>Gets the unchanged copy of the tested passport, beside which an adjustment lies.</summary>
    public string Passport => PathOf(ResultsPassport.FolderName);

    public string Heatmaps => PathOf("heatmaps");

    /// <summary>Gets the folder with the stores of its slides.</summary>
    public string Extracted => PathOf(CaseBookFolder.ExtractedName);

    public bool IsFinished => File.Exists(Path.Combine(Results, ResultsFile.ResultsName)) && Directory.Exists(Passport);

    /// <summary>Gets the command that repeats the validation.</summary>
    public string Command => $"{CommandName.Current} validate {ShellWord.Quote(FullName)}";

    public bool HasHeatmaps
    {
        get
        {
            var hasSlides = FindFeatures() is { } features && SlideStoreFolder.IsStore(features);
            return (hasSlides || Placement.Read(FullName) is not null) && TissueQuestion.ReadsTiles(ResultsProtocol.Read(Results));
        }
    }

    public ExplainedResults Explained => new(ResultsProtocol.Read(Results), Results, FindData);

    private string AdjustmentPath => AdjustmentFile.Beside(Passport);

    /// <returns>Null if the path is no such folder.</returns>
    public static ValidationFolder? Find(string path)
    {
        var folder = new ValidationFolder(path);
        return folder.record.Read() is null ? null : folder;
    }

    /// <summary>Opens or creates the folder, and saves the request.</summary>
    /// <param name="isSameCohort">Whether the folder's earlier run was on this cohort, so that its answers and slides still count.</param>
    /// <exception cref="LamellaException">It has other files, or an option does not fit the table. Nothing is saved.</exception>
    public static ValidationFolder Open(string path, ValidationRequest request, bool isSameCohort)
    {
        RequireFree(path);
        var folder = new ValidationFolder(path);
        var earlier = Find(path)?.Request;
        if (earlier is not null && isSameCohort)
            request = request.Recall(earlier.ForModel(request.Model));

        request = request with { Files = request.Files?.WithoutNone(), TableSha256 = ValidationRequest.HashTable(request.Files?.Table) };
        request.Files?.RequireFitting();
        DurableFile.CreateFolder(path);
        if (earlier is not null && !isSameCohort)
            DurableFile.Delete(folder.Extracted);
        if (!isSameCohort || request.Adjusts is not true)
            DurableFile.Delete(folder.AdjustmentPath);

        folder.Save(request);
        return folder;
    }

    /// <summary>Saves the request of another folder in a new one, unless that path has other files.</summary>
    public static void Create(string path, ValidationRequest request)
    {
        if (!DurableFile.IsTaken(path))
            new ValidationFolder(path).Save(request);
    }

    /// <exception cref="LamellaException">The path is neither new nor that of a validation.</exception>
    public static void RequireFree(string path)
    {
        if (DurableFile.IsTaken(path) && !File.Exists(Path.Combine(path, ValidationRecord.FileName)))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{path}' contains other files.", "Choose a new folder with --out.");
    }

    /// <summary>Finds a passport where its model was trained, if it is the copy that a validation keeps; otherwise the same one.</summary>
    public static string FindOriginal(string passport)
    {
        if (Find(Path.GetFullPath("..", RealPath.Of(passport)))?.Request.Model is not { } model || !Directory.Exists(model))
            return passport;

        var candidates = (PilotProject.FindStudy(model)?.ListRun() ?? [model]).Select(ResultsPassport.Find);
        return candidates.FirstOrDefault(own => AdjustmentFile.Identify(own) == AdjustmentFile.Identify(passport), passport);
    }

    public string MapOf(SiteId hospital) => PathOf(SiteMapLocator.Beside(StudyName, hospital));

    public string PathOf(string name) => Path.Combine(FullName, name);

    public void Save(ValidationRequest request) => record.Save(request);

    /// <summary>Gets where its files are.</summary>
    /// <exception cref="LamellaException">The table of its pilot has been moved.</exception>
    public DataPlaces FindPlaces() => Request.Files is { } files
        ? DataPlaces.Of(files.ToRequest()) with { Features = FindFeatures() }
        : PilotProject.FindStudy(Request.Model)!.FindPlaces();

    /// <summary>Lets the maps of its results follow the files, and gets the folder at which their paths start.</summary>
    /// <inheritdoc cref="FindPlaces"/>
    public string FindData()
    {
        var places = FindPlaces();
        places.PointMapsIn(Path.Combine(Results, StudyName));
        return places.Folder;
    }

    public ReportFindings ReadFindings() => ReportFindings.ReadOwn(Results, ResultsProtocol.Read(Results));

    /// <summary>Reads the adjustment that is in force; null for none. A folder of 0.6.0 may have the file of another cohort.</summary>
    public RiskAdjustment? ReadAdjustment() => IsFinished && Request.Adjusts is true ? AdjustmentFile.Read(AdjustmentPath, Passport) : null;

    /// <summary>Fits the adjustment to the tested patients, of whom none has trained the model, and puts it in force.</summary>
    /// <exception cref="LamellaException">They are too few.</exception>
    public void Adjust()
    {
        RiskAdjustment.RequireTwoClasses(ResultsProtocol.Read(Results).Task);
        try
        {
            var adjustment = RiskAdjustment.Fit(AdjustmentFile.Identify(Passport), ReadRisks());
            Save(Request with { Adjusts = true });
            AdjustmentFile.Write(AdjustmentPath, adjustment with { Cohort = Name.Value });
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.CohortEmpty)
        {
            // The next run must not stop again.
            RemoveAdjustment();
            throw;
        }
    }

    public void RemoveAdjustment()
    {
        Save(Request with { Adjusts = false });
        DurableFile.Delete(AdjustmentPath);
    }

    /// <summary>Gets whether its report warns of the risks' level, and its patients are enough for an adjustment that it lacks.</summary>
    public bool NeedsAdjustment()
    {
        var isOff = ReadFindings().Warnings.Any(own => own.Text.EndsWith(CalibrationText.AdjustmentOffer, StringComparison.Ordinal));
        return isOff && ReadAdjustment() is null && RiskAdjustment.FindShortage(ReadRisks()) is null;
    }

    /// <summary>Warns if the tested model has been replaced where it came from; otherwise null.</summary>
    public string? WarnOfNewerModel()
    {
        if (PilotProject.FindStudy(Request.Model) is not { IsFinished: true } pilot)
            return null;
        if (Identify(ResultsPassport.Find(pilot.Results)) == Identify(Passport))
            return null;

        const string Warning = "Warning: this is the model that the cohort has tested, and its pilot now has another.";
        return Request.Rows is null ? $"{Warning} To test that one: {Command}" : Warning;

        static (string Weights, string? Contract) Identify(string passport) =>
            (AdjustmentFile.Identify(passport), PassportFolder.Open(passport).ReadProtocol().Inputs.Bags?.ContractSha256);
    }

    /// <summary>Says how to adjust the risks, if they need that; otherwise empty.</summary>
    public string OfferAdjustment() => NeedsAdjustment() ? $"To adjust the risks to this cohort: {Command} --adjust" : "";

    /// <summary>Moves results that are about another model or other data into the folder <c>earlier</c>.</summary>
    /// <returns>Their new place.</returns>
    public string SetAside()
    {
        var place = Enumerable.Range(1, int.MaxValue).Select(number => PathOf($"earlier/{number}")).First(path => !Path.Exists(path));
        DurableFile.CreateFolder(Path.GetDirectoryName(place)!);
        DurableFile.Delete(AdjustmentPath);
        DurableFile.Delete(Heatmaps);
        DurableFile.PlaceFolder(Results, place);
        return place;
    }

    public ImmutableArray<PredictionRow> ReadPredictions()
    {
        var protocol = ResultsProtocol.Read(Results);
        var file = PredictionsCsv.FileName(ArmNames.Federated, protocol.Strategies[0].Name, protocol.Seeds[0]);
        return PredictionsCsv.Read(Path.Combine(Results, PredictionsCsv.FolderName, file)).Rows;
    }

    private List<(float Risk, float Outcome)> ReadRisks() => [.. ReadPredictions().Select(row => (row.Scores[0], row.Outcome))];

    /// <summary>Finds its store or its folder of features; null if its model reads no slides.</summary>
    private string? FindFeatures() => Request switch
    {
        { Store: { } store } => Path.Combine(Extracted, store),
        { Files: { } files } => files.Slides,
        { Model: var model } => PilotProject.FindStudy(model) is { IsFinished: true } study ? new PilotStudy(study).Store : null,
    };
}
