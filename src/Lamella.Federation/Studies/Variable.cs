namespace Lamella.Federation;

/// <summary>The kind of value that a variable has.</summary>
public enum VariableType
{
    /// <summary>A finite number, with a unit.</summary>
    Number,

    /// <summary>One of the allowed codes; encoded one-hot.</summary>
    Code,

    /// <summary>Free text or an identifier; never a predictor.</summary>
    Text,
}

/// <summary>When a variable's value is known.</summary>
public enum KnownAt
{
    /// <summary>At diagnosis: it may be a predictor.</summary>
    Diagnosis,

    /// <summary>Later (outcome, follow-up, treatment response): it may not be a predictor.</summary>
    Later,
}

/// <summary>A variable in the data dictionary.</summary>
public sealed record Variable
{
    /// <summary>The number of patients below which a code describes single patients.</summary>
    internal const int MinPatientsOfCode = 5;

    /// <summary>If a variable has this code, every patient without a value gets it, and nothing is filled in.</summary>
    internal const string NotKnown = "(not known)";

    /// <summary>Gets the name used in the protocol.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the meaning, for the data steward who matches it.</summary>
    public string Meaning { get; init; } = "";

    /// <summary>Gets the number, code or text.</summary>
    public required VariableType Type { get; init; }

    /// <summary>Gets the unit of a number, e.g. <c>years</c>; empty when it has none.</summary>
    public string Unit { get; init; } = "";

    /// <summary>
    /// Gets a number's typical value by general knowledge, e.g. 60 for the age of a breast-cancer patient; null: not declared.
    /// </summary>
    public double? Typical { get; init; }

    /// <summary>Gets the usual distance from the typical value by general knowledge, above 0; null: not declared.</summary>
    public double? Spread { get; init; }

    /// <summary>Gets the allowed codes, in the order of their one-hot columns; empty for numbers and text.</summary>
    public ImmutableArray<string> Codes { get; init; } = [];

    /// <summary>Gets the values that mean "unknown", besides empty cells.</summary>
    public ImmutableArray<string> Missing { get; init; } = [];

    /// <summary>Gets when its value is known. There is no default: the author must decide.</summary>
    public required KnownAt KnownAt { get; init; }
}
