using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Examines one slide.</summary>
/// <param name="Slide">Its absolute path.</param>
/// <param name="MicronsPerPixel">Its resolution, if it states none; null: unknown.</param>
internal sealed record InspectJob(string Slide, double? MicronsPerPixel = null) : JobSpec
{
    /// <summary>Gets the slide's folder, where some formats have further files.</summary>
    [JsonIgnore]
    public override IEnumerable<string> Reads => [Path.GetDirectoryName(Slide)!];
}
