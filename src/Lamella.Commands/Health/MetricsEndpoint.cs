using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace Lamella.Commands;

/// <summary>Serves the instruments of one meter to Prometheus.</summary>
internal sealed class MetricsEndpoint(Meter meter) : IDisposable
{
    private readonly MeterProvider provider = Sdk.CreateMeterProviderBuilder()
        .AddMeter(meter.Name)

        // Several sites or coordinators in one process have meters of the same name.
        .AddView(instrument => instrument.Meter == meter ? null : MetricStreamConfiguration.Drop)
        .AddPrometheusExporter(options =>
        {
            options.ScopeInfoEnabled = false;
            options.TargetInfoEnabled = false;
            options.ScrapeResponseCacheDurationMilliseconds = 0;
        })
        .Build();

    public Meter Meter => meter;

    public void Map(IEndpointRouteBuilder routes) =>
        routes.MapPrometheusScrapingEndpoint("/metrics", provider, configureBranchedPipeline: null, optionsName: null);

    public void Dispose() => provider.Dispose();
}
