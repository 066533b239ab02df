using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Writes the slide report of a store, with the hospital's own names.</summary>
/// <param name="Store">The store's absolute path.</param>
internal sealed record SlideReportJob(string Store) : JobSpec
{
    public static JobAnswer<SlideReportText> Answer { get; } = new();

    public bool ShowsTissue { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Store];
}

internal sealed record SlideReportText(string Html);
