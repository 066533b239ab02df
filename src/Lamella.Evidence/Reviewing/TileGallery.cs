namespace Lamella.Evidence;

/// <summary>Decisive tiles that look alike to the encoder.</summary>
/// <param name="Raises">Whether they raise predictions, or lower them.</param>
/// <param name="Tiles">Their places in the key, the most typical first.</param>
/// <param name="Patients">The number of patients whom they come from.</param>
internal sealed record TileGallery(bool Raises, ImmutableArray<int> Tiles, int Patients);

/// <summary>Where a tile of a review lies, in level-0 pixels.</summary>
/// <param name="Slide">The slide's pseudonym in its store.</param>
internal sealed record TilePlace(string Slide, double X, double Y, double Side);
