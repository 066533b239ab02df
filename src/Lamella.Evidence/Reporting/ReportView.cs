namespace Lamella.Evidence;

/// <summary>A record with its protocol: all that conclusions and pages may read.</summary>
internal sealed class ReportView
{
    /// <param name="study">The protocol as the results have it, with all models.</param>
    public ReportView(StudyProtocol study, ReportFindings findings)
    {
        Findings = findings;
        var cohorts = findings.Groups.Any(group => group.IsOfAddedCohorts) ? Course.Cohorts : [];
        Study = study with { AddedCohorts = [.. cohorts.Select(cohort => cohort.Name)] };
        var model = Figures.Model is { } name ? Study.ForModel(name) : Study;
        var read = IsLocal ? model.WithoutWithholding() : model;

        // The public record of a local study has the same wording as the exact one, and the protocol's smallest cell.
        Protocol = Findings.Clearance is null ? read : read with { Reporting = model.Reporting };
    }

    public ReportFindings Findings { get; }

    /// <summary>Gets the protocol with all models.</summary>
    public StudyProtocol Study { get; }

    /// <summary>Gets the protocol of the record's model.</summary>
    public StudyProtocol Protocol { get; }

    /// <summary>Gets the hospitals that took part.</summary>
    public ImmutableArray<SiteSpec> Hospitals => Protocol.Sites.RemoveAll(site => Course.AbsentHospitals.Contains(site.Id));

    public StudyCourse Course => Findings.Course;

    public ModelFigures Figures => Findings.AllFigures;

    public StudySetting Setting => Protocol.Setting;

    /// <summary>Gets the words for one group. Added cohorts are compared within each of them, whatever the study did.</summary>
    public StudySetting SettingOf(PatientGroup group) =>
        Findings.Groups.FirstOrDefault(one => one.Group == group) is { IsOfAddedCohorts: true } cohorts
            ? Setting with { IsJoint = cohorts.Totals.Hospitals > 1 }
            : Setting;

    public TallyPlan TallyPlan => Protocol.Plan.Methods[0].Tally!;

    /// <inheritdoc cref="ReportFindings.IsLocal"/>
    public bool IsLocal => Findings.IsLocal;

    /// <summary>Gets whether it is local, and not divided by hospital.</summary>
    public bool IsOneCohort => IsLocal && !Study.IsPooled;

    /// <summary>Gets whether it is local, and nothing is withheld.</summary>
    public bool IsExact => IsLocal && Findings.Clearance is null;

    /// <summary>Gets whether it is the members' record of a local study that also has a public one.</summary>
    public bool HasPublicTwin => IsExact && FileAudiences.IsCleared(this);

    /// <summary>Gets whether one computer had the data of all hospitals.</summary>
    public bool IsSimulated => Course.Deployment is null;

    /// <summary>Gets whether the totals have arrived. Without them, a study has a status, but no report.</summary>
    public bool HasResults => !Findings.Groups.IsEmpty;

    /// <summary>Gets whether no hospital has a figure of its own, because it would not be covered by differential privacy.</summary>
    public bool OmitsHospitals => !IsSimulated && Protocol.IsPrivate;

    /// <summary>Gets the model of the first strategy. Choosing the best one after the results would overstate it.</summary>
    public ArmId MainArm => ArmId.Federated(Findings.Model);

    /// <summary>Gets the key of the primary metric.</summary>
    public string Metric => Figures.Metric;

    public string MetricName => ReportFormat.Metric(Metric);

    /// <summary>Gets the model on the clinical data alone with which this one is compared; null without one.</summary>
    public ModelOverview? ClinicalModel =>
        Figures.Models.FirstOrDefault(model => model.Name == Study.ClinicalBaselineOf(Findings.Model!));

    /// <summary>Gets the style class of an arm.</summary>
    public static string Kind(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated => "federated",
        ArmKind.Ensemble => "ensemble",
        ArmKind.Pooled => "pooled",
        _ => "local",
    };

    public ArmFigure? FindMain(PatientScope scope) => Figures.Find(MainArm, scope);

    /// <summary>Finds the figure that stands for a group. In survival, noise may leave only the one within hospitals.</summary>
    public ReportedFigure? FindAccuracy(FigureKind group)
    {
        if (Findings.Figures.FindAbsence(group) is null)
            return Findings.Figures.Find(group);
        return Protocol.Task is SurvivalTask && FindWithin(group) is { } within ? within with { Kind = group } : null;
    }

    /// <summary>Finds a group's figure within hospitals.</summary>
    public ReportedFigure? FindWithin(FigureKind group)
    {
        var candidates = group == FigureKind.Overall ? Findings.Figures : FindGroup(group)?.Figures;
        return candidates?.Find(FigureKind.WithinHospitals);
    }

    public GroupFindings? FindGroup(FigureKind kind) =>
        Findings.Groups.FirstOrDefault(group => kind == FigureKind.Overall || GroupWords.Of(group).Kind == kind);

    /// <summary>Gets what the ids of a group's figures, and so the names of their files, begin with.</summary>
    public string GetIdPrefix(PatientGroup group) => group == Protocol.Plan.Groups.Main ? "" : $"{GroupWords.Of(group).Key}-";

    /// <summary>Gets whether any round counted an update of a hospital; before the first round, whether it is to train.</summary>
    public bool HasTrained(SiteSpec site)
    {
        if (Course.Participation.All(part => part.Contributed == 0))
            return site.Role == SiteRole.Train;
        return Course.Participation.Any(part => part.Site == site.Id && part.Contributed + part.Late > 0);
    }

    public string SiteName(string id) => Protocol.Sites.FirstOrDefault(site => site.Id.Value == id)?.Name is [_, ..] name ? name : id;

    public string JoinNames(IEnumerable<SiteId> sites) => string.Join(", ", sites.Select(site => SiteName(site.Value)));

    public string ArmName(ArmId arm) => arm.Kind switch
    {
        ArmKind.Federated when Protocol.Strategies.Length > 1 && !Setting.IsTest => $"{Setting.ModelName} ({arm.Strategy})",
        ArmKind.Federated => Setting.ModelName,
        ArmKind.Ensemble => "Ensemble of local models",
        ArmKind.Pooled => "All data pooled",
        ArmKind.OwnModels => "Each hospital's own model",
        ArmKind.OwnModel => $"{JoinNames([arm.Site!.Value])} alone",
        _ => RowNames.Of(arm),
    };
}
