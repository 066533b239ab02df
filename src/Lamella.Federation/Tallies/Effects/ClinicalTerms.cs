namespace Lamella.Federation;

/// <summary>Turns a clinical variable into bounded terms: a number in its declared spreads, and each code against the first.</summary>
internal static class ClinicalTerms
{
    public static IEnumerable<FitTerm> List(Variable variable) => variable.Type == VariableType.Number ? [new(variable)]
        : Enumerable.Range(1, Math.Max(0, variable.Codes.Length - 1)).Select(level => new FitTerm(variable, level));

    /// <summary>Gets the terms of a value; null if it is missing.</summary>
    public static double[]? Encode(Variable variable, double value) => double.IsNaN(value) ? null
        : variable.Type == VariableType.Code ? Compare((int)value, variable.Codes.Length)
        : [Math.Clamp((value - variable.Typical!.Value) / variable.Spread!.Value, -FoldScale.Bound, FoldScale.Bound)];

    /// <summary>Gets the terms that compare each of some levels with the first.</summary>
    public static double[] Compare(int level, int levels) => [.. Enumerable.Range(1, levels - 1).Select(other => other == level ? 1.0 : 0)];
}
