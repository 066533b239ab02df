namespace Lamella.Site;

/// <summary>Stores records as JSON files.</summary>
internal sealed class JsonRecordStore : IRecordStore
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    public T? Read<T>(string path)
        where T : class => JsonFile.Read<T>(path, Json);

    public void Replace<T>(string path, T record)
        where T : class => JsonFile.Replace(path, record, Json);
}
