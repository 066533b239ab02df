using System.Net;

namespace Lamella.Coordinator;

/// <summary>Contains a coordinator's settings, a file in its folder.</summary>
internal sealed record CoordinatorSettings
{
    private static readonly JsonSerializerOptions Json =
        new() { WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <summary>Maximum validity of certificates and join codes.</summary>
    private const int MaxDays = 3650;

    /// <summary>Gets the name of the federation, which is in the first entry of the ledger.</summary>
    public required string Federation { get; init; }

    /// <summary>
    /// Gets the address that sites connect to, <c>host:port</c>; it is in join codes and in the coordinator's certificate.
    /// </summary>
    public required string PublicAddress { get; init; }

    /// <summary>Gets the address that the coordinator listens on, <c>address:port</c>.</summary>
    public required string Listen { get; init; }

    /// <summary>Gets the connection string of a PostgreSQL database for the ledger; null: an SQLite file in the folder.</summary>
    public string? Database { get; init; }

    /// <summary>Gets how many days a site's certificate is valid; sites renew it after half of that.</summary>
    public double CertificateDays { get; init; } = 90;

    /// <summary>Gets how many hours a join code is valid.</summary>
    public double JoinCodeHours { get; init; } = 72;

    /// <summary>Gets the loopback <c>address:port</c> for health, readiness and metrics; null: none.</summary>
    public string? Metrics { get; init; }

    /// <exception cref="LamellaException">The folder contains no coordinator, or the file is damaged or invalid.</exception>
    public static CoordinatorSettings Read(string path)
    {
        var settings = JsonFile.Read<CoordinatorSettings>(path, Json, "Correct the file, or restore it from a backup.")
            ?? throw new LamellaException(ErrorCodes.FileMissing, $"'{Path.GetDirectoryName(path)}' contains no coordinator.",
                "Create one: ./lamella coordinator init FOLDER --federation NAME --address HOST:PORT");
        settings.RequireValid();
        return settings;
    }

    /// <summary>Throws if settings are invalid; the message lists all errors.</summary>
    public void RequireValid()
    {
        var errors = FindErrors().ToList();
        if (errors.Count > 0)
            throw new LamellaException(ErrorCodes.UsageWrong, $"The coordinator's settings are invalid: {string.Join("; ", errors)}.",
                "Correct them, in the options of 'coordinator init' or in coordinator.json.");
    }

    /// <summary>Gets the end point of an address for monitoring; null unless it is on loopback.</summary>
    internal static IPEndPoint? ParseLoopback(string address) =>
        IPEndPoint.TryParse(address, out var point) && IPAddress.IsLoopback(point.Address) ? point : null;

    /// <summary>Saves the settings, readable only by their owner, because a connection string can contain a password.</summary>
    public void Write(string path)
    {
        JsonFile.Replace(path, this, Json);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    private IEnumerable<string> FindErrors()
    {
        if (string.IsNullOrWhiteSpace(Federation))
            yield return "'federation' is empty";
        if (!IsHostAndPort(PublicAddress))
            yield return $"'publicAddress' is '{PublicAddress}'; write HOST:PORT, for example lamella.example.org:7443";

        // An address without a port has port 0.
        if (!IPEndPoint.TryParse(Listen ?? "", out var point) || (point.Port == 0 && !Listen!.EndsWith(":0", StringComparison.Ordinal)))
            yield return $"'listen' is '{Listen}'; write ADDRESS:PORT with an IP address, for example 0.0.0.0:7443";
        if (Metrics is not null && ParseLoopback(Metrics) is null)
            yield return $"'metrics' is '{Metrics}'; write ADDRESS:PORT on loopback, for example 127.0.0.1:9464";
        if (CertificateDays is not (> 0 and <= MaxDays))
            yield return $"'certificateDays' is {CertificateDays}; write a number above 0, at most {MaxDays}";
        if (JoinCodeHours is not (> 0 and <= 24 * MaxDays))
            yield return $"'joinCodeHours' is {JoinCodeHours}; write a number above 0, at most {24 * MaxDays}";
    }

    private static bool IsHostAndPort(string? address) =>
        address?.LastIndexOf(':') is > 0 and var colon && int.TryParse(address[(colon + 1)..], out var port) && port is > 0 and < 65536
            && Uri.CheckHostName(address[..colon].Trim('[', ']')) != UriHostNameType.Unknown;
}
