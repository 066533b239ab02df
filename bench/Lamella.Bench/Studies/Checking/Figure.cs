namespace Lamella.Bench;

/// <summary>An AUC or a C-index, with the test patients behind it.</summary>
internal sealed record Figure(double Value, GroupSize Group);
