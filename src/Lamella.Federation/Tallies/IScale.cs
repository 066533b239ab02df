namespace Lamella.Federation;

/// <summary>Divides values into bins.</summary>
internal interface IScale
{
    /// <summary>Gets where a value lies: its bin, from 0, and as a fraction its place in the bin.</summary>
    double PlaceOf(double value);

    /// <summary>Gets the value at a place; a bin begins at its number.</summary>
    double ValueAt(double place);
}
