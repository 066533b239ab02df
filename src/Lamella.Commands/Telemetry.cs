using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Lamella.Commands;

/// <summary>
/// Exports traces and metrics by OTLP if <c>OTEL_EXPORTER_OTLP_ENDPOINT</c> is set; the exporter's other standard variables apply too.
/// Disposing sends the rest, or drops it if the collector does not answer.
/// </summary>
internal sealed class Telemetry : IDisposable
{
    private const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";

    private readonly TracerProvider traces;
    private readonly MeterProvider metrics;

    private Telemetry(string service, string name)
    {
        traces = Sdk.CreateTracerProviderBuilder().ConfigureResource(r => r.AddService(service)).AddSource(name).AddOtlpExporter().Build();
        metrics = Sdk.CreateMeterProviderBuilder().ConfigureResource(r => r.AddService(service)).AddMeter(name).AddOtlpExporter().Build();
    }

    /// <summary>Starts the export; null if it is not configured.</summary>
    /// <param name="service">Name of the program, for the collector.</param>
    /// <param name="name">Name of the meter and activity source.</param>
    public static Telemetry? Start(string service, string name) =>
        string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Endpoint)) ? null : new Telemetry(service, name);

    public void Dispose()
    {
        traces.Dispose();
        metrics.Dispose();
    }
}
