using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>A reader's answers, as the page saves them.</summary>
/// <param name="Reading">The reading they belong to (<see cref="TileKey.Id"/>).</param>
/// <param name="Reader">The reader's name. It stays at the hospital.</param>
/// <param name="Answers">
/// For each tile the place of its category in the study's list, the number after the last for another tissue; null without an answer.
/// </param>
internal sealed record TileAnswers(string Reading, string Reader, ImmutableArray<int?> Answers)
{
    /// <summary>Gets the patterns that the reader proposes; null until the reader has seen which tiles are decisive.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Proposals { get; init; }

    /// <summary>Gets whether the reader is a program.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAutomatic { get; init; }

    /// <summary>Gets the number of tiles that have an answer.</summary>
    internal int Named => Answers.Count(answer => answer is not null);

    /// <summary>Gets whether the answers are about the tiles of a key.</summary>
    public bool Fits(TileKey key) => Reading == key.Id && !Answers.IsDefault && Answers.Length == key.Tiles.Length
        && !string.IsNullOrWhiteSpace(Reader) && Answers.All(a => a is null || (a >= 0 && a <= key.Categories.Length))
        && TissueKinds.AreProposals(Proposals);
}
