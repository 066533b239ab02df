namespace Lamella.Evidence;

/// <summary>The names of a group of patients in reports and files.</summary>
/// <param name="Kind">The kind of its main figure, unless it is the study's only group.</param>
/// <param name="Key">Names it in tables for programs.</param>
/// <param name="Name">Names it in the heads of tables and figures.</param>
internal sealed record GroupWords(PatientGroup Group, FigureKind Kind, string Key, string Name)
{
    public const string Everybody = "all patients";

    /// <summary>Gets the held-out groups, the strictest test first.</summary>
    public static IReadOnlyList<GroupWords> HeldOut { get; } =
    [
        new(PatientGroup.External, FigureKind.External, RowNames.Of(PatientScope.External), "external hospitals"),
        new(PatientGroup.TestSet, FigureKind.TestSet, RowNames.Of(PatientScope.TestSet), "test set"),
    ];

    public static GroupWords Development { get; } = new(PatientGroup.Development, FigureKind.Overall, "training", "training patients");

    /// <summary>Gets the external group where it consists of added cohorts, which need not come from other hospitals.</summary>
    private static GroupWords Cohort { get; } = HeldOut[0] with { Name = "external cohort" };

    /// <summary>Gets where a result was found, such as "at the external hospitals".</summary>
    public string Place => Group switch
    {
        PatientGroup.External => this == Cohort ? $"in the {Name}" : $"at the {Name}",
        PatientGroup.TestSet => $"on the {Name}",
        _ => $"among the {Name}",
    };

    public PatientScope Scope => new(Kind);

    public static GroupWords Of(PatientGroup group) => HeldOut.FirstOrDefault(words => words.Group == group) ?? Development;

    public static GroupWords Of(GroupFindings group) => group.IsOfAddedCohorts ? Cohort : Of(group.Group);

    /// <summary>Lists the held-out groups under the names that they have in a study.</summary>
    public static IEnumerable<GroupWords> ListHeldOut(StudyProtocol protocol) =>
        protocol.AddedCohorts.IsEmpty ? HeldOut : HeldOut.Skip(1).Prepend(Cohort);

    /// <summary>Lists the scopes of a study with totals with their names, in the order of every table.</summary>
    public static List<(PatientScope Scope, string Name)> ListScopes(StudyProtocol protocol)
    {
        var main = NameMain(protocol);
        var within = main == Everybody ? "within hospitals" : "same, within hospitals";
        var heldOut = ListHeldOut(protocol).Select(words => (words.Scope, words.Name));
        if (!protocol.Plan.Methods[0].TestsTrainingPatients)
            return [.. heldOut];

        return [.. heldOut, (PatientScope.Overall, main), (PatientScope.WithinHospitals, within)];
    }

    /// <summary>Names the patients behind the scope <see cref="PatientScope.Overall"/> of a study with totals.</summary>
    public static string NameMain(StudyProtocol protocol)
    {
        var hasHeldOut = !protocol.Plan.Groups.Further.IsEmpty || protocol.MainSites.Length < protocol.Sites.Length;
        if (!hasHeldOut)
            return Everybody;
        if (protocol.IsPrivate)
            return Development.Name;
        return protocol.Split is CrossValidation ? "cross-validation" : "training hospitals";
    }
}
