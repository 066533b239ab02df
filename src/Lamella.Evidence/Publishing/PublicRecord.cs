namespace Lamella.Evidence;

/// <summary>The one step from the members' record to the public one. Every key and row stays; conclusions are drawn again.</summary>
internal sealed class PublicRecord(ReportView members, Withholding withheld)
{
    /// <summary>One more figure about fewer withheld hospitals than this could be solved for the outcomes of each.</summary>
    private const int MinCover = 4;

    private readonly StudyProtocol protocol = members.Protocol with { Reporting = members.Study.Reporting };

    /// <summary>Gets the record that <c>report.html</c> shows. One that cannot be cleared stays whole.</summary>
    /// <param name="members">The record of the model.</param>
    public static ReportView Of(ReportModel model, ReportView members)
    {
        if (!FileAudiences.IsCleared(members))
            return members;

        // Totals between hospitals never had the steps of single patients. A local study must first be read without them.
        var source = model.IsLocal ? FindingsReader.Read(model.WithSmallestCell()) : members;
        var withheld = model.ToWithhold with { HidesCohortFits = model.HasSmallCohortHospital };
        var cleared = new PublicRecord(source, withheld).Create();
        return Conclusions.Draw(members.Study, model.IsLocal ? RoundedRecord.Round(cleared) : cleared);
    }

    private static bool IsIn(ImmutableHashSet<SiteId> sites, PatientScope scope) => scope.Site is { } site && sites.Contains(site);

    private static ArmFigure Blank(ArmFigure figure) =>
        new(figure.Arm, figure.Scope) { Patients = figure.Patients, Hospitals = figure.Hospitals, Withheld = Withholding.Reason };

    private ReportFindings Create()
    {
        var record = members.Findings;
        var all = record.AllFigures with
        {
            Arms = [.. ListArms()],
            Differences = [.. record.AllFigures.Differences.Select(Hide)],
            BetterRivals = record.AllFigures.BetterRivals?.RemoveAll(difference => IsWithheldOwnModel(difference.Rival)),

            // By subtraction, the number would count those who lack a value.
            Rival = record.AllFigures.Rival is { } rival ? rival with { Patients = 0 } : null,
            Shortcuts = record.AllFigures.Shortcuts?.Select(HideShortcut).ToImmutableArray(),
            Models = [.. record.AllFigures.Models.Select(model => model.OverOwn is { } own ? model with { OverOwn = Hide(own) } : model)],
        };
        var groups = record.Groups.Select(group => new PublicGroup(protocol, withheld, group)).ToList();
        var effects = groups.Join(record.Effects, group => group.Group, one => one.Group, (group, one) => group.Hide(one)).ToList();
        var hasMembersReport = !withheld.IsEmpty || record.IsLocal || !record.Course.Cohorts.IsEmpty;
        return record with
        {
            Clearance = new Clearance(hasMembersReport, HidesCounts: !withheld.Counts.IsEmpty),
            AllFigures = all,
            Figures = [.. record.Figures.Select(figure => Hide(figure, all))],
            Groups = [.. groups.Select(group => group.Hide(effects))],
            Effects = [.. effects],
            Patients = withheld.UncountedPatients > 0 ? null : record.Patients,
            ByHospital = new PublicCounts(protocol, withheld).Hide(record.ByHospital),
            Course = Hide(record.Course),
            Update = withheld.HidesComparison ? UpdateAnswer.Withhold(record.Update, members.Study) : record.Update,
        };
    }

    private StudyCourse Hide(StudyCourse course) => course with
    {
        Runs = course.Runs.RemoveAll(run => IsWithheldOwnModel(run.ArmId)),
        Curves = course.Curves.RemoveAll(point => IsWithheldOwnModel(point.ArmId)),
        Deployment = course.Deployment is { } ledger ? ledger with { ScoringStatuses = [.. ledger.ScoringStatuses.Select(Hide)] } : null,
        Doubts = [.. course.Doubts.Select(HideDoubt).Distinct()],
    };

    /// <summary>A cohort's warnings come from its own report, which counts exactly.</summary>
    private string HideDoubt(string doubt)
    {
        var openings = members.Course.Cohorts.Select(cohort => CohortText.Introduce(cohort.Name));
        if (openings.FirstOrDefault(opening => doubt.StartsWith(opening, StringComparison.Ordinal)) is not { } found)
            return doubt;
        return $"{found}Some data are doubtful. The members\u2019 report says which.";
    }

    private SiteScoringStatus Hide(SiteScoringStatus status) =>
        withheld.Figures.Contains(status.Site) ? status with { Withheld = Withholding.Reason } : status;

    private ReportedFigure Hide(ReportedFigure figure, ModelFigures all)
    {
        if (figure.Kind == FigureKind.MinusOwnModels)
            return figure with { Patients = all.OverOwn?.Patients ?? 0 };
        if (figure is not { Kind: FigureKind.Hospital, Sites: [var site] })
            return figure;

        var shown = all.Find(members.MainArm, PatientScope.At(new SiteId(site)));
        var counted = figure with { Patients = shown?.Patients ?? 0 };
        if (shown?.Withheld is not { } reason)
            return counted;
        return counted with { Value = null, Low = null, High = null, Level = null, Absence = $"Withheld: {reason}." };
    }

    private IEnumerable<ArmFigure> ListArms()
    {
        var all = members.Figures.Arms;
        foreach (var figure in all.Where(figure => !IsWithheldOwnModel(figure.Arm)))
            yield return Hide(figure);
        if (!all.Any(figure => figure.Arm.Kind == ArmKind.OwnModel))
            yield break;

        // A hospital has a model of its own only if its outcomes differ, so each withheld one gets the same empty row.
        foreach (var site in protocol.MainSites.Where(withheld.Figures.Contains))
        {
            if (all.FirstOrDefault(figure => figure.Scope.Site == site) is { } any)
                yield return Hide(any) with { Arm = ArmId.OwnModel(site) };
        }
    }

    private bool IsWithheldOwnModel(ArmId arm) => arm.Site is { } site && withheld.Figures.Contains(site);

    private ArmFigure Hide(ArmFigure figure)
    {
        if (figure.Scope == PatientScope.MeanOfHospitals && withheld.HidesMean(protocol))
            return Blank(figure) with { Patients = 0, Hospitals = null };

        var counted = IsIn(withheld.Sizes, figure.Scope) ? figure with { Patients = 0 } : figure;
        return IsIn(withheld.Figures, figure.Scope) ? Blank(counted) : counted;
    }

    /// <summary>The figure of the hospital alone follows from the hospitals' counts of outcomes. Its warning stays.</summary>
    private ArmFigure HideShortcut(ArmFigure shortcut)
    {
        var hidden = protocol.MainSites.Count(withheld.Outcomes.Contains);
        if (shortcut.Arm.Kind == ArmKind.HospitalShortcut && hidden is > 0 and < MinCover)
            return Blank(shortcut) with { BeatsChance = shortcut.Low > ReportFormat.Chance(members.Metric) };
        return shortcut.Arm.Kind == ArmKind.Signature && !withheld.Sizes.IsEmpty ? shortcut with { Patients = 0 } : shortcut;
    }

    /// <summary>The patients of the comparison with own models would show which hospital has too few of an outcome for one.</summary>
    private ArmDifference Hide(ArmDifference difference)
    {
        var leftOut = protocol.MainSites.Length - difference.Hospitals;
        var isTelling = difference.Rival.Kind == ArmKind.OwnModels && leftOut > withheld.VisiblySmall && leftOut < MinCover;
        return isTelling ? difference with { Patients = 0 } : difference;
    }
}
