namespace Lamella.Evidence;

/// <summary>The setting that an arm chose on its training patients.</summary>
/// <param name="Settings">All settings, from simple to complex.</param>
/// <param name="Chosen">Index of the chosen one.</param>
internal sealed record ArmChoice(string Arm, string? Strategy, ulong Seed, ImmutableArray<SettingLoss> Settings, int Chosen);

/// <summary>A setting's mean loss per patient in the inner folds; null if training failed.</summary>
internal sealed record SettingLoss(string Setting, double? Loss);
