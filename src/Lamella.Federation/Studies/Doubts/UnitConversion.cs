namespace Lamella.Federation;

/// <summary>Converts a hospital's numbers to the study's unit: multiplies, divides, and then adds.</summary>
internal sealed record UnitConversion
{
    public double MultiplyBy { get; init; } = 1;

    public double DivideBy { get; init; } = 1;

    public double Add { get; init; }

    /// <summary>Converts a number, without the rounding errors that would move it past a limit of inclusion.</summary>
    public double Apply(double value) => double.Parse(((value * MultiplyBy / DivideBy) + Add).ToString("G12"));

    /// <summary>Writes it as a map has it.</summary>
    public string ToYaml() => "{" + string.Join(", ", new[]
    {
        MultiplyBy == 1 ? null : $"multiplyBy: {MultiplyBy}", DivideBy == 1 ? null : $"divideBy: {DivideBy}", Add == 0 ? null
            : $"add: {Add}",
    }.OfType<string>()) + "}";
}
