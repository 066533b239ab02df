namespace Lamella.Commands;

/// <summary>The result of <c>ledger verify</c> for a file.</summary>
/// <param name="Verdict">Result of the verification.</param>
/// <param name="ReadFault">Why the file is not readable to its end; null if it is.</param>
internal sealed record LedgerReport(string File, LedgerAuditResult Verdict, LamellaException? ReadFault)
{
    /// <summary>Gets the other copy; null without one.</summary>
    public LedgerReport? Other { get; init; }

    /// <summary>Gets the expected key of the coordinator; null if none was given.</summary>
    public string? Key { get; init; }

    /// <summary>Gets the comparison with the other copy.</summary>
    public LedgerComparison? Comparison { get; init; }

    /// <summary>
    /// Gets the error that ends the command; null for none. Flaws of this copy come first, then those of the other, then differences.
    /// </summary>
    public LamellaException? Fault => Own ?? Stranger ?? Other?.Own ?? Difference;

    private IEnumerable<StudyState> Retired => Verdict.State.Studies.Values.Where(study => study.IsRetired);

    private LamellaException? Stranger => Key is null || Key == Verdict.State.CoordinatorKey ? null : new LamellaException(
        ErrorCodes.LedgerForked, $"'{File}' was not signed by the given coordinator.",
        "It belongs to another federation or is forged. Compare the coordinators' keys.");

    private LamellaException? Own => Verdict.Flaw ?? ReadFault ?? (Verdict.Entries > 0 ? null : new LamellaException(
        ErrorCodes.LedgerUnreadable, $"'{File}' contains no entry.", "Check the path, or use another site's copy."));

    private LamellaException? Difference => Comparison?.Kind switch
    {
        LedgerRelation.Fork => new LamellaException(ErrorCodes.LedgerForked,
            $"'{File}' and '{Other!.File}' differ from entry {Comparison.Common} on.",
            "Keep both copies, and ask the coordinator's administrator which one is correct."),
        LedgerRelation.FirstIsShorter => new LamellaException(ErrorCodes.LedgerForked,
            $"'{File}' is shorter than '{Other!.File}' by {Count(Comparison.More)}.",
            "An older copy catches up when its site connects. If this copy should be current, it was cut off: use the other one."),
        _ => null,
    };

    /// <summary>Writes the report for people.</summary>
    public void WriteTo(TextWriter to)
    {
        to.WriteLine($"{File}: {Count(Verdict.Entries)} "
            + $"valid{(Own is null ? "" : Verdict.Flaw is null ? "; the rest is unreadable" : "; the next one is not")}");
        to.WriteLine($"head: {Verdict.Head.Index} {Verdict.Head.Hash}");
        if (Verdict.Scheme.Length > 0)
            to.WriteLine(
                $"signatures: {Verdict.Scheme}{(Verdict.ProvesIdentity ? "" : ". Anyone can make these: they do not prove who signed.")}");
        if (Verdict.State.CoordinatorKey.Length > 0)
            to.WriteLine($"coordinator: {Verdict.State.CoordinatorKey}");
        foreach (var (site, voice) in Verdict.Sites)
            to.WriteLine($"site {site}: {DescribeStatements(voice)}{(voice.PublicKey.Length == 0 ? "; removed" : "")}{KeyChanges(voice)}");
        foreach (var study in Retired)
        {
            to.WriteLine(EventDescriber.Plain($"study {study.Protocol.Study} ({Readable.Hash(study.Study)}): its rules were not checked, "
                + $"because its recipe is retired ({RetiredStudies.ListKeys(study.Protocol)})"));
        }

        if (Other is null)
            return;

        to.WriteLine();
        Other.WriteTo(to);
        to.WriteLine();
        to.WriteLine(Words(Comparison!));
    }

    /// <summary>Gets the report for programs.</summary>
    public VerifyOutput ToJson() => new(File, Own is null, Verdict.Entries, Verdict.Head, Verdict.Scheme, Verdict.ProvesIdentity,
        Verdict.State.CoordinatorKey,
        [.. Verdict.Sites.Select(
            s => new VerifyOutput.Member(s.Key, s.Value.PublicKey.Length > 0, s.Value.Statements, s.Value.Seen, s.Value.KeyChanges))],
        Own is { } fault ? new VerifyOutput.Problem(Verdict.Flaw?.Index, Verdict.Flaw?.Flaw, fault.Code, fault.Fault) : null,
        Other?.ToJson(), Comparison, [.. Retired.Select(study => study.Study)]);

    private static string Words(LedgerComparison found) => found.Kind switch
    {
        LedgerRelation.Same => "Both copies are identical.",
        LedgerRelation.SecondIsShorter => $"The other copy is older: it lacks the last {Count(found.More)}.",
        LedgerRelation.FirstIsShorter => $"This copy is older or cut off: it lacks the last {Count(found.More)}.",
        _ => $"The copies differ from entry {found.Common} on:\n  this copy:  {found.First}\n  other copy: {found.Second}",
    };

    private static string DescribeStatements(SiteLedgerState voice) => voice.Statements == 0
        ? "no statements"
        : $"statement {voice.Statements}, confirms "
            + $"{(voice.Seen.Index < 0 ? "an empty ledger" : $"entry {voice.Seen.Index} as {voice.Seen.Hash}")}";

    private static string KeyChanges(SiteLedgerState voice) => voice.KeyChanges == 0
        ? ""
        : $"; had {voice.KeyChanges + 1} keys: ask the hospital to confirm the changes";

    private static string Count(long entries) => $"{entries} {(entries == 1 ? "entry" : "entries")}";
}
