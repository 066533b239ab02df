namespace Lamella.Federation;

/// <summary>Lists every kind of message that leaves a site. The wire contract has no other fields.</summary>
internal static class EgressKinds
{
    private static readonly EgressField Program = new("program", "version of the program");

    private static readonly ImmutableArray<EgressField> Head = [new("head.index", "last entry of the site's copy of the ledger"),
        new("head.hash", "hash of that entry")];

    private static readonly EgressField CertificateRequest = new("request", "certificate request with the site's public key");

    /// <summary>Exchanges a join code for a certificate.</summary>
    public static EgressKind Join { get; } = new("join",
        [Program, new("site", "name of the site"), new("secret", "secret of the join code"), CertificateRequest], 4 << 10, false);

    /// <summary>Requests a new certificate.</summary>
    public static EgressKind Renew { get; } = new("renew", [CertificateRequest], 4 << 10, false);

    /// <summary>Opens a connection.</summary>
    public static EgressKind Hello { get; } = new("hello", [Program, .. Head], 512, true);

    /// <summary>Reports the site's status.</summary>
    public static EgressKind Report { get; } = new(
        "report",
        [.. Head, new("work.run", "current run"), new("work.round", "its round"), new("work.step", "finished steps"),
            new("work.steps", "total steps")],
        1 << 10,
        true);

    /// <summary>Requests a file of a round, or of an encoder.</summary>
    public static EgressKind Request { get; } =
        new("request", [new("blob", "hash of a model, update or encoder"), new("offset", "first byte")], 128, true);

    /// <summary>Adds a signed statement to the ledger.</summary>
    public static EgressKind Statement { get; } = new(
        "statement", [new("number", "number of the statement"), new("body", "one ledger entry (docs/reference/ledger.md)"),
            new("signature", "signature with the site's key"), new("files", "a small update that it names; logged as an update")],
        256 << 10, false);

    /// <summary>Sends an update.</summary>
    public static EgressKind Update { get; } = new(
        "update",
        [
            new("start.blob", "hash of the file"), new("start.offset", "first byte"), new("start.length", "its length"),
            new("data", "change of the shared weights, or gradients; control variates, column sums, counts of codes and losses if the "
                + "protocol uses them"),
        ],
        long.MaxValue,
        false);

    /// <summary>Names whom the coordinator tells when a study waits.</summary>
    internal static EgressKind Contacts { get; } = new(
        "contacts",
        [
            new("steward", "e-mail addresses of data stewards"), new("pathologist", "those of pathologists"),
            new("administrator", "those of administrators"),
        ],
        4 << 10,
        false);

    public static ImmutableArray<EgressKind> All { get; } = [Join, Renew, Hello, Report, Request, Statement, Update, Contacts];
}
