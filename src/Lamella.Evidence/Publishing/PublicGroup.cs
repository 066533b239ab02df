namespace Lamella.Evidence;

/// <summary>Removes from the findings about a group the counts that would describe a few patients.</summary>
internal sealed class PublicGroup(StudyProtocol protocol, Withholding withheld, GroupFindings findings)
{
    public const string Reason = "Withheld: the difference from an earlier study would describe a few patients.";

    private readonly int smallestCell = protocol.Reporting.MinimumCell;

    public PatientGroup Group => findings.Group;

    private bool HidesOutcomes => Hides(CountKind.Outcomes);

    /// <param name="effects">The public ratios and curves of all groups.</param>
    public GroupFindings Hide(List<EffectFindings> effects)
    {
        var result = findings with
        {
            Characteristics = [.. findings.Characteristics.Select(row => IsWithheld(row) ? new TableRowSummary(row.Label) : row)],
            CountedCharacteristics = findings.CountedCharacteristics?.Select(Hide).ToImmutableArray(),
            Flow = findings.Flow is { } flow && Hides(CountKind.Flow) ? Blank(flow) : findings.Flow,
        };
        if (protocol.IsPooled)
            result = HideHospitals(result);
        if (findings.IsOfAddedCohorts && withheld.HidesCohortFits)
            result = result with { CalibrationByHospital = null };
        if (protocol.Task is RegressionTask && Hides(CountKind.Numbers))
            result = result with { Curves = findings.Curves with { ObservedExpected = [] }, CalibrationByHospital = null };
        if (effects.Exists(one => one.Group == Group && one.CurvesAbsence is not null))
            result = SurvivalSummary.Remove(result);
        if (!HidesOutcomes)
            return result;

        // The curves of survival belong to the effects.
        return result with
        {
            CalibrationByHospital = null,
            Outcomes = [],
            Totals = findings.Totals with { Rarest = null },
            Curves = protocol.Task is SurvivalTask ? result.Curves : Blank(findings.Curves),
            ClinicalCurves = findings.ClinicalCurves is { } other ? Blank(other) : null,
        };
    }

    public EffectFindings Hide(EffectFindings effects)
    {
        var outcomes = HidesOutcomes ? [] : findings.Outcomes;
        var result = effects with
        {
            Alone = [.. effects.Alone.Select(HideInFit)],
            Adjusted = [.. effects.Adjusted.Select(HideInFit)],
            RiskGroups = [.. effects.RiskGroups.Select(HideInFit)],
            Subgroups = [.. effects.Subgroups.GroupBy(level => level.Variable).SelectMany(levels => Hide([.. levels], outcomes))],
            Curves = [.. effects.Curves.Select(curve => curve with { Size = HideEvents(curve.Size) })],
        };

        // The curves of a single hospital would show that nearly all its patients have had the event.
        var isSmallHospital = effects.Hospitals == 1 && outcomes.IsEmpty;
        var isNearEarlier = HidesOutcomes || Hides(CountKind.SurvivalCurves);
        if (effects.Curves.IsEmpty || !(isSmallHospital || isNearEarlier))
            return result;
        var reason = isNearEarlier ? Reason : "Withheld: the hospital has too few patients with or without the event.";
        var starts = result.Curves.Select(curve => curve with { Points = [curve.Points[0]] });
        return result with { Curves = [.. starts], Calibration = null, HazardTests = [], AucByTime = [], CurvesAbsence = reason };

        GroupSize HideEvents(GroupSize size) => outcomes.IsEmpty ? size with { Events = null } : size;

        Effect HideInFit(Effect term)
        {
            if (term.Size is null || (term.Size.Patients != findings.Flow?.Tested && Hides(CountKind.FitSizes)))
                return term with { Size = null };
            return term with { Size = HideEvents(term.Size) };
        }
    }

    /// <summary>A pooled study has exact figures of each hospital, and a withheld one would follow from the others.</summary>
    private GroupFindings HideHospitals(GroupFindings group)
    {
        var hospitals = group.CharacteristicsByHospital?.Select(hospital => hospital.Site).ToList() ?? [];
        return group with
        {
            CharacteristicsByHospital = withheld.Wholes.Overlaps(hospitals) ? null : group.CharacteristicsByHospital,
            CalibrationByHospital = withheld.Outcomes.Overlaps(hospitals) ? null : group.CalibrationByHospital,
        };
    }

    private PredictionCurves Blank(PredictionCurves curves) => new(curves.CountNoise)
    {
        Absence = Reason,
        Auc = curves.Auc,

        // The slopes of other tasks follow from the withheld counts.
        CalibrationSlope = protocol.Task is BinaryTask ? curves.CalibrationSlope : null,
        Rates = [.. curves.Rates.Select(rates => new DiagnosticRates(rates.Name))],
    };

    private static FlowCounts Blank(FlowCounts flow) => flow with
    {
        IsWithheld = true,
        Excluded = [.. flow.Excluded.Select(reason => reason with { Patients = null })],
        Slides = flow.Slides?.ToImmutableSortedDictionary(use => use.Key, _ => (double?)null),
        Corrections = flow.Corrections is null ? null : new CorrectedSlides(null, null),
    };

    private static SubgroupEffect WithoutEvents(SubgroupEffect level) =>
        level.Score.Size is { } size ? level with { Score = level.Score with { Size = size with { Events = null } } } : level;

    private bool Hides(CountKind kind, string variable = "") => withheld.Hides(Group, kind, variable);

    private CharacteristicRow Hide(CharacteristicRow row) => IsWithheld(row.Summary) ? new(new TableRowSummary(row.Summary.Label)) : row;

    private bool IsWithheld(TableRowSummary row)
    {
        // A numeric outcome without a deviation is that of each patient.
        if (protocol.Task is RegressionTask task && row.Label == task.Outcome && row.Deviation == 0)
            return true;
        if (withheld.Counts.IsEmpty)
            return false;
        var variables = new FirstTable(protocol).Variables;
        var variable = variables.Where(one => row.Label.StartsWith(one.Name, StringComparison.Ordinal)).MaxBy(one => one.Name.Length)!;
        if (row.Label == variable.Name && Hides(CountKind.Numbers))
            return true;
        return Hides(CountKind.Characteristic, variable.Name) || (variable == variables[^1] && HidesOutcomes);
    }

    private IEnumerable<SubgroupEffect> Hide(List<SubgroupEffect> levels, ImmutableArray<int> outcomes)
    {
        if (Hides(CountKind.SubgroupSizes, levels[0].Variable) || MergesHiddenCode(levels))
            return levels.Select(level => level with { Score = level.Score with { Size = null } });
        if (outcomes is not [var others, var events] || Hides(CountKind.SubgroupEvents, levels[0].Variable))
            return levels.Select(WithoutEvents);

        // All patients, less the subgroups that show their events, are a group too. One further subgroup hides it.
        var shown = levels.FindAll(level => level.Score.Size is { Events: { } own } size && IsLarge(size.Patients, own));
        var restPatients = others + events - shown.Sum(level => level.Score.Size!.Patients);
        var restEvents = events - shown.Sum(level => level.Score.Size!.Events!.Value);
        if (restPatients > 0 && !IsLarge(restPatients, restEvents) && shown.Count > 0)
            shown.Remove(shown.MinBy(level => level.Score.Size!.Patients)!);
        return levels.Select(level => shown.Contains(level) ? level : WithoutEvents(level));
    }

    /// <summary>The size of a subgroup of merged codes, less a code that the table of patients shows, would give the hidden one.</summary>
    private bool MergesHiddenCode(List<SubgroupEffect> levels)
    {
        var ofCode = $"{levels[0].Variable}: ";
        var codes = findings.CountedCharacteristics?.Where(row => row.Summary.Label.StartsWith(ofCode, StringComparison.Ordinal)).ToList();
        return codes?.Count > levels.Count && codes.Exists(code => code.Patients?.Value is null);
    }

    private bool IsLarge(int patients, int events) => Math.Min(events, patients - events) >= smallestCell;
}
