namespace Lamella.Federation;

/// <summary>The form of the data between two blocks of a head.</summary>
internal enum Stage
{
    /// <summary>Rows x width: tiles, tokens or selected scores.</summary>
    Matrix,

    /// <summary>One vector per patient.</summary>
    Vector,
}

/// <summary>Form and size of the data between two blocks.</summary>
/// <param name="Stage">Matrix or vector.</param>
/// <param name="Width">Columns of the matrix, or length of the vector.</param>
/// <param name="Rows">Number of rows if a block fixes it; 0 if it depends on the bag.</param>
/// <param name="HasToken">Whether the first row is a class token instead of a tile.</param>
internal readonly record struct Extent(Stage Stage, int Width, int Rows = 0, bool HasToken = false);
