namespace Lamella.Federation;

/// <summary>An inclusion criterion. A patient whose value is missing does not meet it.</summary>
/// <param name="Variable">A code or number of the dictionary.</param>
public sealed record Criterion(string Variable)
{
    /// <summary>Gets the included codes; null for a number.</summary>
    public ImmutableArray<string>? Codes { get; init; }

    /// <summary>Gets the smallest included number; null: no limit.</summary>
    public double? Min { get; init; }

    /// <summary>Gets the largest included number; null: no limit.</summary>
    public double? Max { get; init; }

    /// <summary>Gets whether a number, or the index of a code, meets it.</summary>
    public bool Includes(Variable variable, double value) => !double.IsNaN(value)
        && (Codes?.Contains(variable.Codes[(int)value]) ?? !(value < Min || value > Max));

    /// <summary>Describes it: <c>age 18 or more</c>.</summary>
    public string Describe() => $"{Variable} {DescribeValues()}";

    /// <summary>Describes why it excludes a patient.</summary>
    public string DescribeExclusion() => $"{Variable} not {DescribeValues()}";

    private string DescribeValues() => Codes is { } codes ? string.Join(" or ", codes)
        : Max is null ? $"{Min} or more" : Min is null ? $"{Max} or less" : $"{Min} to {Max}";
}
