using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Contains the parts of a running site. Their creator disposes them.</summary>
internal sealed record SiteComponents(SiteFolder Folder, SiteIdentity Identity, SitePolicies Policies, SiteWorker Worker, TimeProvider Time,
    ILogger Log)
{
    /// <summary>Gets the hospital's proxy; null for none.</summary>
    public IWebProxy? Proxy { get; init; }

    /// <summary>Gets the meter that receives the site's health.</summary>
    public Meter Meter { get; init; } = new(SiteHost.MeterName);
}
