namespace Lamella.Coordinator;

/// <summary>
/// Stores what is known about the sites' programs, so that it survives a restart. It is stored by public key, because another machine under
/// a site's name may run another program. Thread-safe.
/// </summary>
internal sealed class KnownPrograms(CoordinatorFolder folder)
{
    private readonly Lock gate = new();

    private volatile ImmutableSortedDictionary<string, KnownProgram> known = (JsonFile.Read<Dictionary<string, KnownProgram>>(
        folder.KnownPrograms, JsonSerializerOptions.Web, "Delete the file. Sites report their programs again when they connect.") ?? [])
        .ToImmutableSortedDictionary(StringComparer.Ordinal);

    public KnownProgram Of(string publicKey) => known.GetValueOrDefault(publicKey) ?? new KnownProgram();

    /// <summary>Stores a site's report, and returns the program.</summary>
    public KnownProgram Record(string publicKey, ProtocolVersion versions) => Update(publicKey, program => program.With(versions));

    /// <summary>Stores the format that the administrator enters for a site.</summary>
    /// <exception cref="LamellaException">The site reports its format, or no program without a report reads this one.</exception>
    public void Assume(SiteState site, int format) => Update(site.PublicKey, program =>
        program.ReportedFormat is not null
            ? throw new LamellaException(ErrorCodes.RequestRefused, $"{site.Site} reports its format itself: {program.Describe()}.",
                "For a newer format, upgrade the site.")
        : format is < LedgerFormat.First or > KnownProgram.MaxUnreportedFormat
            ? throw new LamellaException(ErrorCodes.UsageWrong,
                $"Release 0.1.0 reads ledger format {LedgerFormat.First} or {KnownProgram.MaxUnreportedFormat}, not {format}.",
                "For a newer format, upgrade the site.")
        : program with { AssumedFormat = format });

    private KnownProgram Update(string publicKey, Func<KnownProgram, KnownProgram> change)
    {
        lock (gate)
        {
            var program = change(Of(publicKey));
            if (program == Of(publicKey))
                return program;
            var all = known.SetItem(publicKey, program);
            JsonFile.Replace(folder.KnownPrograms, all, JsonSerializerOptions.Web);
            known = all;
            return program;
        }
    }
}
