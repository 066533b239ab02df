namespace Lamella.Evidence;

/// <summary>Translates between typed arms and scopes, and their names in result files and the ledger.</summary>
internal static class RowNames
{
    private static readonly (ArmKind Kind, string Name)[] Arms =
    [
        (ArmKind.Federated, ArmNames.Federated),
        (ArmKind.Ensemble, ArmNames.Ensemble),
        (ArmKind.Pooled, ArmNames.Pooled),
        (ArmKind.OwnModels, ArmNames.OwnModels),
        (ArmKind.ClinicalModel, "clinical-model"),
        (ArmKind.HospitalShortcut, ShortcutNames.Hospital),
        (ArmKind.TileShortcut, ShortcutNames.TileCount),
        (ArmKind.ClinicalShortcut, ShortcutNames.Clinical),
        (ArmKind.Signature, ShortcutNames.Signature),
    ];

    private static readonly (FigureKind Kind, string Name)[] Scopes =
    [
        (FigureKind.Overall, ScopeNames.Pooled),
        (FigureKind.WithinHospitals, ScopeNames.WithinSites),
        (FigureKind.MeanOfHospitals, ScopeNames.MeanOfSites),
        (FigureKind.External, ScopeNames.External),
        (FigureKind.TestSet, ScopeNames.TestSet),
    ];

    public static string Of(ArmId arm)
    {
        if (arm.Site is { } site)
            return ArmNames.Local(site);
        return arm.Name ?? Arms.First(known => known.Kind == arm.Kind).Name;
    }

    public static string Of(PatientScope scope) =>
        scope.Site is { } site ? ScopeNames.Site(site) : Scopes.First(known => known.Kind == scope.Kind).Name;

    public static ArmId ReadArm(string name, string? strategy)
    {
        if (ArmNames.SiteOf(name) is { } site)
            return ArmId.OwnModel(new SiteId(site));

        var place = Array.FindIndex(Arms, known => known.Name == name);
        var arm = place < 0 ? new ArmId(ArmKind.Other) { Name = name } : new ArmId(Arms[place].Kind);
        return arm with { Strategy = strategy };
    }

    /// <exception cref="LamellaException">No release has such a scope.</exception>
    public static PatientScope ReadScope(string name)
    {
        if (ScopeNames.SiteOf(name) is { } site)
            return PatientScope.At(new SiteId(site));

        var place = Array.FindIndex(Scopes, known => known.Name == name);
        if (place >= 0)
            return new PatientScope(Scopes[place].Kind);
        throw new LamellaException(ErrorCodes.ResultsUnreadable, $"The results have the unknown scope '{PrintableText.Of(name)}'.",
            "Restore the file, or repeat the study with an empty output folder.");
    }
}
