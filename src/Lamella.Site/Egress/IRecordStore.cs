namespace Lamella.Site;

/// <summary>Stores small records by their paths, each as a whole.</summary>
internal interface IRecordStore
{
    /// <summary>Reads a record; null when it does not exist.</summary>
    T? Read<T>(string path)
        where T : class;

    /// <summary>Replaces a record durably.</summary>
    void Replace<T>(string path, T record)
        where T : class;
}
