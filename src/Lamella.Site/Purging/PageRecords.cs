namespace Lamella.Site;

/// <summary>Records the folders of a study's tissue pages before they are written: <c>PROTOCOLHASH.pages</c>. Thread-safe.</summary>
internal sealed class PageRecords(SiteFolder folder)
{
    private static readonly Lock Writing = new();

    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    public void Add(string study, TissuePage page)
    {
        lock (Writing)
            JsonFile.Replace(FileOf(study), List(study).Union([page]), Json);
    }

    public IReadOnlyList<TissuePage> List(string study) => JsonFile.Read<List<TissuePage>>(FileOf(study), Json) ?? [];

    private string FileOf(string study) => Path.Combine(folder.Studies, study + ".pages");
}
