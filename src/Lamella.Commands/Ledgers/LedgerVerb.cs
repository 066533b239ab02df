using System.CommandLine;

namespace Lamella.Commands;

/// <summary><c>ledger verify|show|export|report</c>: verifies a ledger, lists its events, exports it, or reports a study.</summary>
internal static class LedgerVerb
{
    /// <param name="trace">
    /// Finds what depends on a patient, by a site's folder and the patient's id; null if this program serves no hospital.
    /// </param>
    public static Command Create(Func<string, string, CancellationToken, Task<LedgerTrace>>? trace = null) =>
        new("ledger", "Verify a ledger, list its events, export it as text, or report a study.")
    {
        LedgerVerifyVerb.Create(),
        LedgerShowVerb.Create(trace),
        LedgerExportVerb.Create(),
        LedgerReportVerb.Create(),
    };

    public static Argument<string> File() => new("file")
    {
        Description = "A ledger: its store (ledger.db), a file from 'ledger export', or the folder of a site or coordinator, "
            + "running or not.",
    };
}
