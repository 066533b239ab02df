namespace Lamella.Site;

/// <summary>Configures a site's program.</summary>
internal sealed class SiteOptions
{
    /// <summary>Gets or sets the site's folder, created by <c>site join</c>.</summary>
    public string Folder { get; set; } = "";

    /// <summary>Gets or sets the folder whose tables and slides people may choose in the console; null for none.</summary>
    public string? Data { get; set; }
}
