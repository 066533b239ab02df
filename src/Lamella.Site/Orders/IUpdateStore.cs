namespace Lamella.Site;

/// <summary>Keeps the updates that a site sends, out of the worker's reach.</summary>
internal interface IUpdateStore
{
    /// <summary>Stores an update durably, and returns its hash.</summary>
    /// <param name="write">Writes it; if this throws, nothing is stored.</param>
    string Save(RunId run, Action<Stream> write);
}
