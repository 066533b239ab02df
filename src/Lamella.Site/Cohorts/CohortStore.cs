using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Site;

/// <summary>Stores a site's cohorts: one file each, readable only by its owner.</summary>
internal sealed partial class CohortStore(SiteFolder folder)
{
    private const string AddAgainRemedy = "Add the cohort again: ./lamella site cohort add FOLDER NAME --map MAP --table FILE "
        + "--store STORE";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        WriteIndented = true,
        NewLine = "\n",
    };

    /// <summary>Gets all cohorts, by name.</summary>
    public IReadOnlyList<SiteCohort> List() => Directory.Exists(folder.Cohorts)
        ? [.. Directory.EnumerateFiles(folder.Cohorts, "*.json").Order(StringComparer.Ordinal).Select(Read).OfType<SiteCohort>()]
        : [];

    /// <summary>Gets the patients who are excluded from any cohort; that holds for the whole hospital.</summary>
    public ImmutableHashSet<string> ListExcluded() => [.. List().SelectMany(cohort => cohort.Exclusions).Select(e => e.Patient)];

    /// <summary>Gets a cohort by name; null for none.</summary>
    public SiteCohort? Find(string name) => Read(FileOf(name));

    /// <exception cref="LamellaException">The cohort does not exist.</exception>
    public SiteCohort Require(string name) => Find(name) ?? throw new LamellaException(
        ErrorCodes.CohortChanged, $"This hospital has no cohort '{name}'.{Spelling.Suggest(name, List().Select(c => c.Name))}",
        new NextStep("Add it", "site cohort add", "FOLDER NAME --map MAP --table FILE --store STORE"));

    /// <summary>Saves a cohort; replaces one with the same name.</summary>
    public void Save(SiteCohort cohort) => JsonFile.Replace(FileOf(cohort.Name), cohort, Json);

    /// <summary>
    /// Locks the cohorts until the result is disposed, so that two people who exclude patients at the same time do not overwrite each
    /// other's change.
    /// </summary>
    /// <exception cref="LamellaException">Another program is changing the cohorts.</exception>
    public IDisposable Lock()
    {
        FolderOwner.RequireOwner(folder.FullName);
        DurableFile.CreateFolder(folder.Cohorts);
        try
        {
            return new FileStream(Path.Combine(folder.Cohorts, ".lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException fault) when (FileLocks.IsHeld(fault))
        {
            throw new LamellaException(ErrorCodes.RequestRefused,
                "Another program is changing this hospital's cohorts. Nothing was changed.", "Try again.", fault);
        }
    }

    private static SiteCohort? Read(string path) => JsonFile.Read<SiteCohort>(path, Json, AddAgainRemedy);

    private string FileOf(string name) => Name().IsMatch(name)
        ? Path.Combine(folder.Cohorts, name + ".json")
        : throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid cohort name: '{name}'.",
            "Use lower-case letters, digits and hyphens, at most 64.");

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9-]{0,63}\z")]
    private static partial Regex Name();
}
