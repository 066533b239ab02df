namespace Lamella.Federation;

/// <summary>Turns a clinical variable into bounded terms: a number in its declared spreads, and each code against the first.</summary>
internal static class ClinicalTerms
{
    public static IEnumerable<FitTerm> List(Variable variable)
    {
        if (variable.Type == VariableType.Number)
            return [new FitTerm(variable)];

        var comparedCodes = Math.Max(0, variable.Codes.Length - 1);
        return Enumerable.Range(1, comparedCodes).Select(level => new FitTerm(variable, level));
    }

    /// <summary>Gets the terms of a value; null if it is missing.</summary>
    public static double[]? Encode(Variable variable, double value)
    {
        if (double.IsNaN(value))
            return null;
        if (variable.Type == VariableType.Code)
            return GetIndicators((int)value, variable.Codes.Length);

        var standardised = (value - variable.Typical!.Value) / variable.Spread!.Value;
        return [Math.Clamp(standardised, -FoldScale.Bound, FoldScale.Bound)];
    }

    /// <summary>Gets the indicator of each level but the first, which is the reference (treatment contrasts).</summary>
    public static double[] GetIndicators(int level, int levels) =>
        [.. Enumerable.Range(1, levels - 1).Select(other => other == level ? 1.0 : 0)];
}
