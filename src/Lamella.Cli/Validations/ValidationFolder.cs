namespace Lamella.Cli;

/// <summary>The folder in which a finished model is tested on one cohort. Only its owner can open it.</summary>
internal sealed class ValidationFolder
{
    private const string RecordName = "lamella-validation.json", StudyName = "validation";

    private ValidationFolder(string path) => FullName = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    public string FullName { get; }

    public ValidationRequest Request
    {
        get
        {
            var saved = JsonFile.Read<Saved>(PathOf(RecordName), JsonSerializerOptions.Web, "Delete the folder, and repeat the command.")!;
            return saved.Request with { Model = Path.GetFullPath(saved.Request.Model, FullName) };
        }
    }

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

    /// <inheritdoc cref="ValidationRequest.Data"/>
    public string Data => Request.Data ?? FullName;

    /// <summary>Gets the command that repeats the validation.</summary>
    public string Command => $"{CommandName.Current} validate {ShellWord.Quote(FullName)}";

    public bool HasHeatmaps
    {
        get
        {
            var bags = Path.GetFullPath(MapReader.ReadOrThrow(Map).Bags, Data);
            var hasSlides = SlideStoreFolder.FindStoreOf(bags) is not null || Placement.Read(FullName) is not null;
            return hasSlides && TissueQuestion.ReadsTiles(ResultsProtocol.Read(Results));
        }
    }

    public ExplainedResults Explained => new(Study.LoadResults(Results, Data), Results);

    /// <returns>Null if the path is no such folder.</returns>
    public static ValidationFolder? Find(string path) => File.Exists(Path.Combine(path, RecordName)) ? new ValidationFolder(path) : null;

    /// <summary>Opens or creates the folder, and saves the request with the answers of an earlier run.</summary>
    /// <exception cref="LamellaException">It has other files.</exception>
    public static ValidationFolder Open(string path, ValidationRequest request)
    {
        var earlier = Find(path);
        if (earlier is null && (File.Exists(path) || (Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any())))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{path}' contains other files.", "Choose a new folder with --out.");

        DurableFile.CreateFolder(path);
        var folder = new ValidationFolder(path);
        folder.Save(request.Recall(earlier?.Request));
        return folder;
    }

    public string MapOf(SiteId hospital) => PathOf(SiteMapLocator.Beside(StudyName, hospital));

    public string PathOf(string name) => Path.Combine(FullName, name);

    /// <summary>A folder within its pilot names that by a relative path, so that it tests the right model in a copy too.</summary>
    public void Save(ValidationRequest request)
    {
        if (FullName.StartsWith(request.Model + Path.DirectorySeparatorChar, StringComparison.Ordinal))
            request = request with { Model = Path.GetRelativePath(FullName, request.Model) };
        JsonFile.Replace(PathOf(RecordName), new Saved(request), JsonSerializerOptions.Web);
    }

    public ReportFindings ReadFindings() => ReportFindings.Read(Results, ResultsProtocol.Read(Results));

    public RiskAdjustment? ReadAdjustment() => AdjustmentFile.Read(AdjustmentFile.Beside(Passport), Passport);

    /// <summary>Warns if the tested model has been replaced where it came from; otherwise null.</summary>
    public string? WarnOfNewerModel()
    {
        if (PilotFolder.Find(Request.Model) is not { IsFinished: true } pilot)
            return null;
        if (Identify(ResultsPassport.Find(pilot.Results)) == Identify(Passport))
            return null;
        return $"Warning: this is the model that the cohort has tested, and its pilot now has another. To test that one: {Command}";

        static (string Weights, string? Contract) Identify(string passport) =>
            (AdjustmentFile.Identify(passport), PassportFolder.Open(passport).ReadProtocol().Inputs.Bags?.ContractSha256);
    }

    /// <summary>Says how to adjust the risks, if the report warns of their level and the patients are enough; otherwise empty.</summary>
    public string OfferAdjustment()
    {
        var findings = ReadFindings();
        var isOff = findings.Warnings.Any(warning => warning.Text.EndsWith(CalibrationText.AdjustmentOffer, StringComparison.Ordinal));
        if (!isOff || !(findings.Patients >= RiskAdjustment.MinPatients))
            return "";
        return $"To adjust the risks to this cohort: {Command} --adjust";
    }

    /// <summary>Moves results that are about another model or other data into the folder <c>earlier</c>.</summary>
    /// <returns>Their new place.</returns>
    public string SetAside()
    {
        var place = Enumerable.Range(1, int.MaxValue).Select(number => PathOf($"earlier/{number}")).First(path => !Path.Exists(path));
        DurableFile.CreateFolder(Path.GetDirectoryName(place)!);
        DurableFile.Delete(Heatmaps);
        DurableFile.PlaceFolder(Results, place);
        return place;
    }

    private sealed record Saved(ValidationRequest Request)
    {
        public int Version { get; init; } = 1;
    }
}
