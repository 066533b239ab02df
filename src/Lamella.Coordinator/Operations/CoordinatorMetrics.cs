using System.Diagnostics.Metrics;

namespace Lamella.Coordinator;

/// <summary>
/// Counts the coordinator's work, for the operations port or an exporter. Names, units and meanings are in
/// docs/guides/administrator/operations.md. Labels are
/// codes or names of enrolled sites, never other text from a site. Counters start at zero with the process.
/// </summary>
internal sealed class CoordinatorMetrics : ILedgerListener, IDisposable
{
    /// <summary>Name of the meter and of the source of spans.</summary>
    public const string Name = "Lamella.Coordinator";

    private const double MillisecondsPerSecond = 1000;
    private readonly Meter meter = new(Name);
    private readonly Counter<long> roundsClosed, updatesReceived, updatesRejected, faults, bytesIn, bytesOut;
    private readonly Histogram<double> roundSeconds, appendSeconds;
    private readonly Dictionary<(RunId Run, int Round), long> opened = [];

    public CoordinatorMetrics()
    {
        Endpoint = new MetricsEndpoint(meter);
        roundsClosed = meter.CreateCounter<long>("lamella.rounds.closed", "{round}", "Rounds that closed with a result.");
        updatesReceived = meter.CreateCounter<long>("lamella.updates.received", "{update}", "Updates that sites submitted.");
        updatesRejected = meter.CreateCounter<long>("lamella.updates.rejected", "{update}", "Rejected updates, by code.");
        faults = meter.CreateCounter<long>("lamella.faults", "{fault}",
            "Errors by code: of the coordinator, of statements that it rejected, and of failed work at sites.");
        bytesIn = meter.CreateCounter<long>("lamella.received", "By", "Received bytes of updates.");
        bytesOut = meter.CreateCounter<long>("lamella.sent", "By", "Sent bytes of models.");
        roundSeconds = meter.CreateHistogram(
            "lamella.round.duration", "s", "Time from the start of a round to its record in the ledger.", null,
            new InstrumentAdvice<double> { HistogramBucketBoundaries = [1, 5, 15, 60, 300, 900, 1800, 3600, 7200, 14400, 43200, 86400] });
        appendSeconds = meter.CreateHistogram(
            "lamella.ledger.append.duration", "s", "Time to store entries durably.", null,
            new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5] });
    }

    /// <summary>Gets the meter, so that a listener can distinguish several coordinators in one process.</summary>
    public Meter Meter => meter;

    /// <summary>Gets the endpoint that Prometheus reads.</summary>
    public MetricsEndpoint Endpoint { get; }

    /// <summary>Adds a gauge.</summary>
    /// <param name="name">Name of the gauge.</param>
    /// <param name="observe">Gets the value; thread-safe; null: no value.</param>
    public void Watch(string name, string unit, string meaning, Func<double?> observe) => meter.CreateObservableGauge(
        name, () => observe() is { } value ? [new Measurement<double>(value)] : Array.Empty<Measurement<double>>(), unit, meaning);

    /// <summary>Adds a gauge with one value for each site.</summary>
    /// <param name="name">Name of the gauge.</param>
    /// <param name="observe">Gets the values; thread-safe.</param>
    public void WatchSites(string name, string meaning, Func<IEnumerable<(SiteId Site, long Value)>> observe) =>
        meter.CreateObservableGauge(
        name, () => observe().Select(s => new Measurement<long>(s.Value, new KeyValuePair<string, object?>("site", s.Site.Value))),
            "", meaning);

    /// <summary>Counts a new event of the ledger.</summary>
    public void OnEvent(LedgerEvent e, FederationState state, bool isNew)
    {
        var at = state.Time;
        if (e is RoundOpened open)
            opened[(open.Run, open.Round)] = at;
        var began = e is RoundRecorded over && opened.Remove((over.Run, over.Round), out var start) ? start : at;
        if (isNew)
            Count(e, (at - began) / MillisecondsPerSecond);
    }

    /// <summary>Counts received bytes of an update.</summary>
    public void Received(long bytes) => bytesIn.Add(bytes);

    /// <summary>Counts sent bytes of a model.</summary>
    public void Sent(long bytes) => bytesOut.Add(bytes);

    /// <summary>Records how long it took to store entries.</summary>
    public void Appended(TimeSpan took) => appendSeconds.Record(took.TotalSeconds);

    /// <summary>Counts an error of background work.</summary>
    public void Fault(Exception fault) => Fault((fault as LamellaException)?.Code ?? ErrorCodes.ProgramFault);

    /// <summary>Counts a failed job.</summary>
    public void Ended(CoordinatorJobResult result)
    {
        if (result is JobFailed failed)
            Fault(failed.Code);
    }

    public void Dispose()
    {
        Endpoint.Dispose();
        meter.Dispose();
    }

    private static KeyValuePair<string, object?> Code(string code) => new("code", KnownCodes.Contains(code) ? code : "other");

    private void Count(LedgerEvent e, double seconds)
    {
        switch (e)
        {
            case UpdateSubmitted:
                updatesReceived.Add(1);
                break;
            case UpdateRejected rejected:
                updatesRejected.Add(1, Code(rejected.Code));
                break;
            case RoundClosed:
                roundsClosed.Add(1);
                break;
            case RoundRecorded:
                roundSeconds.Record(seconds);
                break;
            case StatementRefused refused:
                Fault(refused.Code);
                break;
            case WorkFailed failed:
                Fault(failed.Code);
                break;
        }
    }

    private void Fault(string code) => faults.Add(1, Code(code));
}
