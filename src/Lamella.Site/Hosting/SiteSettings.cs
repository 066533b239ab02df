using System.Net;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Contains how a site connects and where its jobs run; a file in its folder, readable only by its owner.</summary>
internal sealed record SiteSettings
{
    internal static readonly JsonSerializerOptions Json = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        AllowTrailingCommas = true,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>
    /// Gets the hospital's proxy: <c>http://host:port</c> or <c>http://user:password@host:port</c> (basic authentication); null for none.
    /// </summary>
    public string? Proxy { get; init; }

    /// <summary>Gets how jobs run on the hospital's cluster; null: on this machine.</summary>
    public ClusterSettings? Cluster { get; init; }

    /// <summary>Gets where models are trained: <c>cpu</c>, <c>cuda</c> (an NVIDIA card) or <c>auto</c>.</summary>
    public TrainingDevice Device { get; init; }

    /// <summary>Reads the settings; defaults if the file is missing.</summary>
    /// <exception cref="LamellaException">The file is damaged, or a setting is invalid.</exception>
    public static SiteSettings Read(string path)
    {
        SiteSettings settings;
        try
        {
            settings = JsonFile.Read<SiteSettings>(path, Json) ?? new SiteSettings();
        }
        catch (LamellaException fault) when (fault.InnerException is JsonException { LineNumber: { } line } json)
        {
            var setting = json.Path is ['$', '.', .. var name] ? $", at '{name}'" : "";
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{path}' is not valid in line {line + 1}{setting}.",
                "Correct the name, the value, or a bracket or comma. Allowed: device (cpu, cuda or auto), proxy, and cluster as in "
                    + "docs/guides/administrator/cluster.md.", fault);
        }

        _ = settings.ToProxy();
        _ = settings.Cluster?.GetCommands();
        _ = settings.FindCudaRuntime();
        return settings;
    }

    /// <summary>Sets the proxy and keeps all other settings. Naming the same proxy again keeps its user and password.</summary>
    /// <exception cref="LamellaException">The address is invalid, or the file is damaged.</exception>
    internal static void SetProxy(string path, string proxy)
    {
        _ = new SiteSettings { Proxy = proxy }.ToProxy();
        var settings = JsonFile.Read<JsonObject>(path, Json) ?? [];
        var asked = new Uri(proxy);
        if (Uri.TryCreate($"{settings["proxy"]}", UriKind.Absolute, out var stored) && asked.UserInfo.Length == 0
            && (stored.Scheme, stored.Authority) == (asked.Scheme, asked.Authority))
            return;

        settings["proxy"] = proxy;
        DurableFile.Replace(path, file => JsonSerializer.Serialize(file, settings, Json));
    }

    /// <summary>Gets the folder of the tensor engine for NVIDIA cards; null: models are trained on the processor.</summary>
    /// <exception cref="LamellaException">The card is asked for, but it or its engine is missing.</exception>
    public string? FindCudaRuntime() => TrainingRuntime.Find(Device, isElsewhere: Cluster is not null);

    /// <summary>Says that the environment names a proxy which the site does not use; null if it names none, or the site has one.</summary>
    /// <param name="hasProxy">Whether the site has a proxy of its own.</param>
    internal static string? DescribeIgnoredProxy(bool hasProxy) => hasProxy ? null
        : Array.Find(["HTTPS_PROXY", "https_proxy"], name => Environment.GetEnvironmentVariable(name) is { Length: > 0 }) is { } variable
            ? $"The site ignores {variable}, and connects directly. To use a proxy, join with --proxy, or set 'proxy' in site.json." : null;

    /// <summary>Gets the proxy; null for none.</summary>
    public IWebProxy? ToProxy()
    {
        if (Proxy is null)
            return null;
        if (!Uri.TryCreate(Proxy, UriKind.Absolute, out var uri) || uri.Scheme != Uri.UriSchemeHttp || uri.Host.Length == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "The proxy's address ('proxy' in site.json, or --proxy) is invalid.",
                "Write http://host:port, or http://user:password@host:port for basic authentication.");
        var words = uri.UserInfo.Split(':', 2);
        return new WebProxy(new UriBuilder(uri) { UserName = "", Password = "" }.Uri)
        {
            Credentials = uri.UserInfo.Length == 0 ? null
                : new NetworkCredential(Uri.UnescapeDataString(words[0]), words.Length > 1 ? Uri.UnescapeDataString(words[1]) : ""),
        };
    }
}
