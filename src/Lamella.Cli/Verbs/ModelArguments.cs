namespace Lamella.Cli;

/// <summary>The arguments of commands that apply a model with its passport to patients.</summary>
internal sealed class ModelArguments
{
    private readonly Option<string?> map = new("--map") { Description = "The patients' map, as for a study (docs/reference/tables.md)." };
    private readonly Option<string?> bags = new("--bags")
    {
        Description = "Slide store or folder of bags, instead of --map, for a model that reads only slides.",
    };

    public Option<string?> Data { get; } = new("--data")
    {
        Description = "Folder with the sites' data, as for 'simulate'. Paths in the map start there. Default: the map's folder.",
    };

    public ConfirmOption Confirmed { get; } = new();

    public Option<bool> Unconfined { get; } = ConfinedWorker.CreateOption();

    public Option<string> Output { get; } = new("--out")
    {
        Description = "Folder for the results. They have the hospital's own case names, and stay at the hospital.",
        Required = true
    };

    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { map, Data, bags, Output, Confirmed, Unconfined })
            command.Add(option);
    }

    public bool HasMap(ParseResult parsed) => parsed.GetValue(map) is not null;

    public string? ReadBags(ParseResult parsed) => parsed.GetValue(bags);

    /// <summary>Starts the job that applies a model.</summary>
    /// <exception cref="LamellaException">The map is missing or invalid.</exception>
    public ExplainJobBuilder StartJob(ParseResult parsed, string passport)
    {
        var (patients, file) = ReadMap(parsed);
        patients = patients with { Confirmed = patients.Confirmed.AddRange(Confirmed.Read(parsed, passport)) };
        return new ExplainJobBuilder(new PassportModel(Path.GetFullPath(ResultsPassport.Find(passport))), patients, file,
            parsed.GetRequiredValue(Output));
    }

    /// <summary>Reads a map, with paths in full.</summary>
    public static SiteMap ReadMap(string file, string? data = null) => MapReader.WithFullPaths(MapReader.ReadOrThrow(file),
        data is null ? Path.GetDirectoryName(Path.GetFullPath(file))! : Path.GetFullPath(data));

    /// <summary>Reads where the patients are.</summary>
    /// <exception cref="LamellaException">It is not said, or the map is invalid.</exception>
    private (SiteMap Map, string File) ReadMap(ParseResult parsed)
    {
        var (file, folder) = (parsed.GetValue(map), parsed.GetValue(bags));
        if (file is null == folder is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "Exactly one of --map and --bags is needed.",
                "Add --map FILE, or --bags FOLDER for a model that reads only slides.");
        if (file is not null)
            return (ReadMap(file, parsed.GetValue(Data)), Path.GetFullPath(file));
        var place = Path.GetFullPath(folder!);
        var none = new SiteMap { Tables = [], Bags = place };
        return (SlideStoreFolder.IsStore(place) ? SlideStoreFolder.In(none, place) : none, place);
    }
}
