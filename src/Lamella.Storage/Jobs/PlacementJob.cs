using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Finds the slide of each bag of another program, and checks that the tiles lie on its tissue. Paths are absolute.</summary>
/// <param name="Bags">The folder of the bags.</param>
/// <param name="Files">The names of the wanted bags' files.</param>
/// <param name="Slides">The folder of the slides.</param>
/// <param name="MicronsPerPixel">The resolution of slides that do not state theirs; null if unknown.</param>
/// <param name="Known">The answer to an earlier job.</param>
internal sealed record PlacementJob(
    string Bags, ImmutableArray<string> Files, string Slides, double? MicronsPerPixel, ImmutableSortedDictionary<string, PlacedSlide> Known)
    : JobSpec
{
    public static JobAnswer<Placement> Answer { get; } = new();

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Bags, Slides];
}

/// <param name="Placed">The slide of each bag that fits one, by the bag's name.</param>
/// <param name="Refusals">For each other bag, why it gets no picture.</param>
internal sealed record Placement(ImmutableSortedDictionary<string, PlacedSlide> Placed, ImmutableSortedDictionary<string, string> Refusals)
{
    public const string NoSlide = "no slide has its name";

    private const string FileName = "placed-slides.json";

    /// <summary>Reads the placement in the folder of a pilot or validation; null for none.</summary>
    public static Placement? Read(string folder) =>
        JsonFile.Read<Placement>(Path.Combine(folder, FileName), JsonSerializerOptions.Web, "Delete the file, and add --slides again.");

    public void Write(string folder) => JsonFile.Replace(Path.Combine(folder, FileName), this, JsonSerializerOptions.Web);

    public static void Delete(string folder) => File.Delete(Path.Combine(folder, FileName));
}
