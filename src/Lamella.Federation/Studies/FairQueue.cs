namespace Lamella.Federation;

/// <summary>
/// Selects the next study for a shared worker: the one served longest ago, so that a long study cannot starve others; among studies never
/// served, by hash.
/// </summary>
internal sealed class FairQueue
{
    private readonly Dictionary<string, long> served = new(StringComparer.Ordinal);
    private long turn;

    /// <summary>Takes the next waiting item; null if there is none.</summary>
    /// <param name="waiting">The waiting items; only the first of each study counts.</param>
    /// <param name="studyOf">Gets an item's study.</param>
    public T? TakeNext<T>(IEnumerable<T> waiting, Func<T, string> studyOf)
        where T : class
    {
        var next = waiting.OrderBy(w => served.GetValueOrDefault(studyOf(w))).ThenBy(studyOf, StringComparer.Ordinal).FirstOrDefault();
        if (next is not null)
            served[studyOf(next)] = ++turn;
        return next;
    }
}
