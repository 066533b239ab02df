using System.Runtime.CompilerServices;

namespace Lamella.Coordinator;

/// <summary>
/// Holds back entries that would stop a site, and refuses sites that the ledger would stop. Reading is thread-safe; events arrive on the
/// coordinator's thread.
/// </summary>
internal sealed class FormatGuard(KnownPrograms programs, CoordinatorFolder folder, ProtocolVersion own) : ILedgerListener
{
    // An event's format is needed before it is appended, and again afterwards.
    private readonly ConditionalWeakTable<LedgerEvent, LedgerFormat> formats = [];

    /// <summary>The formats after the first that the ledger contains, each with its study (null: the whole federation).</summary>
    private volatile ImmutableHashSet<(string? Study, int Format)> used = [];

    /// <summary>Gets the remedy for outdated sites.</summary>
    public string UpgradeRemedy => $"Ask each hospital to upgrade to Lamella {own.Program} "
        + "(docs/guides/administrator/upgrade.md#mixed-versions).";

    public void OnEvent(LedgerEvent e, FederationState state, bool isNew)
    {
        if (formats.GetValue(e, LedgerFormat.Of) is { Number: > LedgerFormat.First } format)
            used = used.Add((format.Study, format.Number));
        formats.Remove(e);
    }

    /// <summary>Throws unless every site that works now still works after an event.</summary>
    /// <param name="state">The federation after the event.</param>
    public void RequireReadable(LedgerEvent e, FederationState state)
    {
        if (e is SiteEnrolled enrolled)
            RequireReader(enrolled.Site, programs.Of(enrolled.PublicKey), state);
        var format = formats.GetValue(e, LedgerFormat.Of);
        if (format.Number == LedgerFormat.First)
            return;
        var outdated = state.Sites.Values.Where(s => !s.IsRemoved).Select(s => (s.Site, Program: programs.Of(s.PublicKey)))
            .Where(s => format.Number > s.Program.Format && s.Program.MustRead(s.Site, format.Study, state)
                && !HasMet(s.Program, format.Number, format.Study)).ToList();
        if (outdated.Count > 0)
            throw HeldBack(e, format, outdated);
    }

    /// <summary>Throws if a site's program certainly cannot read the ledger.</summary>
    public void RequireReader(SiteId site, KnownProgram program, FederationState state)
    {
        if (FindUnreadable(site, program, state) is { } needed)
            throw new LamellaException(ErrorCodes.VersionRefused,
                $"The program of {site} ({program.Describe()}) cannot read this federation's ledger, which needs ledger format {needed}.",
                $"Upgrade the site to Lamella {own.Program}. Then start it, or try again.");
    }

    /// <summary>Gets the newest format that a site must read and its program cannot; null for none.</summary>
    public int? FindUnreadable(SiteId site, KnownProgram program, FederationState state) =>
        used.Where(u => u.Format > (program.ReportedFormat ?? KnownProgram.MaxUnreportedFormat) && program.MustRead(site, u.Study, state))
            .Max(u => (int?)u.Format);

    /// <summary>Gets whether the ledger already requires this format of a site, so that one more entry changes nothing for it.</summary>
    private bool HasMet(KnownProgram program, int format, string? study) =>
        used.Any(u => u.Format >= format && (!program.CanSkip || u.Study == study));

    private LamellaException HeldBack(LedgerEvent e, LedgerFormat format, List<(SiteId Site, KnownProgram Program)> outdated)
    {
        var names = format.Names.Where(n => outdated.Exists(s => n.Value > s.Program.Format && !HasMet(s.Program, n.Value, format.Study)))
            .Select(n => n.Key).ToList();
        var request = e switch { StudyProposed => "The proposal", QuestionAsked or TissueAsked => "The question", _ => null };
        var assumption = outdated.Where(s => !s.Program.CanSkip && format.Number <= KnownProgram.MaxUnreportedFormat)
            .Select(s => " A site whose './lamella site --help' lists review-tiles needs no upgrade for this; any other would stop. Ask, "
                + "and record each such site, for example: "
                + $"./lamella coordinator assume-format {ShellWord.Quote(folder.Root)} {s.Site} {format.Number}").FirstOrDefault();
        return new LamellaException(
            ErrorCodes.SiteOutdated,
            $"{request ?? "An entry of the ledger"} is held back: it needs ledger format {format.Number} "
                + $"({string.Join(", ", names)}), and may stop these sites: "
                + $"{string.Join(", ", outdated.Select(s => $"{s.Site} ({s.Program.Describe()})"))}.",
            UpgradeRemedy + (request is not null ? " When they have connected, try again." : "") + assumption
                + (e is StudyProposed ? OptionalKeys.DescribeRemoval(names) : ""));
    }
}
