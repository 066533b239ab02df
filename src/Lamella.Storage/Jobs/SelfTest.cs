using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Reports which of the worker's libraries load.</summary>
/// <param name="EngineFault">Why the tensor engine does not load; null if it does.</param>
/// <param name="OpenSlide">Version of the slide library; null if it is missing.</param>
internal sealed record SelfTest(string? EngineFault, string? OpenSlide)
{
    /// <summary>Gets why NVIDIA's driver finds no card; null if it does, or was not tried.</summary>
    public string? CardFault { get; init; }

    /// <summary>Gets the cards that the driver shows to a worker.</summary>
    [JsonInclude]
    internal ImmutableArray<NvidiaCard> Cards { get; init; } = [];

    /// <summary>Gets why the slide library is unavailable; null if it loads.</summary>
    [JsonInclude]
    internal string? OpenSlideFault { get; init; }

    /// <summary>Gets a sentence for each other native library that does not load.</summary>
    [JsonInclude]
    internal ImmutableArray<string> LibraryFaults { get; init; } = [];
}
