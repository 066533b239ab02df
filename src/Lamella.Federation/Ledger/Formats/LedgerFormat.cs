namespace Lamella.Federation;

/// <summary>
/// The ledger format that a program must know to read an event. It follows from the names that the event and its protocol contain.
/// </summary>
/// <param name="Study">Hash of the study that the event belongs to; null if it concerns the whole federation.</param>
/// <param name="Names">The event's names that the first format lacks, each with the format that introduced it.</param>
internal sealed record LedgerFormat(string? Study, ImmutableSortedDictionary<string, int> Names)
{
    /// <summary>The format that every release reads.</summary>
    public const int First = 1;

    /// <summary>Gets the newest format that this program reads.</summary>
    public static int Current => FormatNames.Newest;

    /// <summary>Gets the oldest format that has all names of the event.</summary>
    public int Number => Names.Values.DefaultIfEmpty(First).Max();

    /// <summary>Gets the format of a valid event.</summary>
    public static LedgerFormat Of(LedgerEvent e)
    {
        var body = EventEncoding.Encode(e);
        var names = WrittenNames.OfEvent(body.AsMemory());
        if (e is StudyProposed proposed)
            names.UnionWith(WrittenNames.OfProtocol(proposed.Protocol));
        if (e is QuestionAsked asked && StudyQuestion.Decode(asked.Protocol) is not null)
            names.UnionWith(WrittenNames.OfProtocol(asked.Protocol));
        return new LedgerFormat(EventEnvelope.Read(body.AsSpan())?.StudyHash, names.Where(name => FormatNames.FormatOf(name) > First)
            .ToImmutableSortedDictionary(name => name, FormatNames.FormatOf, StringComparer.Ordinal));
    }
}
