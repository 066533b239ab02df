namespace Lamella.Cli;

/// <summary>Keeps a validation's request: in the record of the project in which its folder lies, or else in the folder itself.</summary>
internal sealed class ValidationRecord(string folder)
{
    public const string FileName = "lamella-validation.json";

    private readonly string file = Path.Combine(folder, FileName);

    /// <summary>Gets the study among whose cohorts the folder lies; null for none.</summary>
    private PilotFolder? Owner => Directory.GetParent(folder) is { Name: ValidationFolder.CohortsName, Parent: { } study }
        ? PilotProject.FindStudy(study.FullName)
        : null;

    /// <summary>Reads the request, with the paths that its files have now; null if there is none.</summary>
    public ValidationRequest? Read()
    {
        var saved = JsonFile.Read<Saved>(file, JsonSerializerOptions.Web, "Delete the folder, and repeat the command.");
        if (saved?.Request is { } own)
            return saved.Home is null ? Upgrade(own) : own.WithPaths(new FolderMove(saved.Home, folder).Follow);
        if (saved is null || Owner is not { } owner)
            return null;

        var stored = owner.Read().Cohorts.FirstOrDefault(cohort => cohort.Name == saved.Cohort);
        return stored is null ? null : stored with { Model = owner.FullName };
    }

    public void Save(ValidationRequest request)
    {
        if (Owner is { } owner && owner.FullName == request.Model)
        {
            var stored = request with { Model = "" };
            owner.Update(entry => entry with { Cohorts = entry.Cohorts.RemoveAll(own => own.Name == request.Name).Add(stored) });
            JsonFile.Replace(file, new Saved(Request: null) { Cohort = request.Name }, JsonSerializerOptions.Web);
            return;
        }

        JsonFile.Replace(file, new Saved(request) { Home = folder }, JsonSerializerOptions.Web);
        if (PilotProject.FindStudy(request.Model) is { } study && !study.Read().OuterCohorts.Contains(folder))
            study.Update(entry => entry with { OuterCohorts = entry.OuterCohorts.Add(folder) });
    }

    /// <summary>Up to 0.6.0, a folder named its pilot by a relative path, and its store and slides only in other files.</summary>
    private ValidationRequest Upgrade(ValidationRequest request)
    {
        var map = Path.Combine(folder, SiteMapLocator.Beside(ValidationFolder.StudyName, request.Name));
        var store = Path.GetFileName(Path.GetDirectoryName(File.Exists(map) ? MapReader.ReadOrThrow(map).Bags : "")) ?? "";
        var hasStore = SlideStoreFolder.IsStore(Path.Combine(folder, CaseBookFolder.ExtractedName, store));
        var stamps = hasStore ? [] : SimulatedRosters.ListStamps(Path.Combine(folder, ResultsPassport.ResultsFolderName));
        return request with
        {
            Model = Path.GetFullPath(request.Model, folder),
            Store = hasStore ? store : null,
            Stamps = [.. stamps.Order(StringComparer.Ordinal)],
        };
    }

    /// <param name="Request">Null if the record of its project has it.</param>
    private sealed record Saved(ValidationRequest? Request)
    {
        /// <summary>Gets the name under which that record has it.</summary>
        public SiteId? Cohort { get; init; }

        /// <inheritdoc cref="ProjectRecord.Home"/>
        public string? Home { get; init; }

        public int Version { get; init; } = 1;
    }
}
