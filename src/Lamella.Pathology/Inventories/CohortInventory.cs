namespace Lamella.Pathology;

/// <summary>Says where a study has put each row and file of one hospital. The reasons are those that its flow chart counts.</summary>
internal sealed class CohortInventory
{
    private readonly StudyProtocol protocol;
    private readonly Cohort cohort;
    private readonly JoinedTables joined;
    private readonly HashSet<string> withdrawn;
    private readonly HashSet<string> selected;

    /// <summary>The patients whom the study reads, and who have a slide if it needs one.</summary>
    private readonly Dictionary<string, CohortPatient> used;

    /// <param name="cohort">A cohort that was read from its tables, and not from a roster.</param>
    public CohortInventory(StudyProtocol protocol, SiteMap map, Cohort cohort)
    {
        this.protocol = protocol;
        this.cohort = cohort;
        joined = cohort.Tables!;
        withdrawn = Withdrawals.List(map, cohort.FirstIds);
        selected = joined.Patients.ToHashSet();
        used = cohort.Patients.ToDictionary(patient => patient.Id);
        if (protocol.Inputs.Bags is not null && map.Bags.Length > 0)
            WithoutSlide = [.. used.Keys.Except(cohort.Slides.Where(slide => slide.IsUsed).Select(slide => slide.Patient))];
        foreach (var patient in WithoutSlide)
            used.Remove(patient);
    }

    /// <summary>Gets the patients who lack a slide although the protocol does not exclude such patients.</summary>
    public HashSet<string> WithoutSlide { get; } = [];

    public IEnumerable<CohortPatient> Patients => used.Values;

    /// <summary>Gets the hospital's own tables. That of a store only repeats its slides.</summary>
    public IEnumerable<DelimitedTable> Tables => joined.Tables.Where(table => !joined.IsStore || table != joined.SlideTable);

    public static string NameOutcome(TaskSpec task, float outcome) => task switch
    {
        BinaryTask binary => outcome == 1 ? binary.PositiveName : "other",
        MulticlassTask several => several.Classes[(int)outcome],
        SurvivalTask => outcome == 1 ? "event" : "censored",
        _ => outcome.ToString(CultureInfo.InvariantCulture),
    };

    /// <summary>Gets why a patient of the first table is left out; null if she is used.</summary>
    public Exclusion? FindExclusion(string patient)
    {
        if (used.ContainsKey(patient))
            return null;

        // A withdrawal conceals her, whatever else has excluded her before.
        if (withdrawn.Contains(patient))
            return Exclusion.Withdrawn;
        return WithoutSlide.Contains(patient) ? Exclusion.NoSlide : cohort.LeftOut[patient];
    }

    public IEnumerable<FoundRow> ListRows(DelimitedTable table) =>
        TableInventory.ListRows(table, row => Judge(table, row)).Select(Complete);

    /// <summary>Says what the study does with files that have their patients.</summary>
    public IEnumerable<FoundFile> Judge(IEnumerable<FoundFile> files)
    {
        var slides = cohort.Slides.DistinctBy(slide => slide.Slide).ToDictionary(slide => slide.Slide);
        return files.Select(file => file.IsUsedSlide ? JudgeSlide(file, slides.GetValueOrDefault(file.Slide ?? file.Path)) : file);
    }

    /// <returns>Empty if the patient is used.</returns>
    private string FindReason(string patient) =>
        FindExclusion(patient) is { } exclusion ? ExclusionReasons.Describe(protocol, exclusion.Reason) : "";

    private FoundFile JudgeSlide(FoundFile file, StudySlide? slide)
    {
        var patient = slide?.Patient ?? joined.FindPatient(joined.Tables[0], file.Patient);
        if (patient is null)
            return file with { Reason = InventoryReasons.NoRow };

        file = file with { Patient = patient };
        if (withdrawn.Contains(patient))
            return file with { Reason = InventoryReasons.Withdrawn };
        if (slide is { IsUsed: false, Use: not SlideUse.PatientExcluded })
            return file with { Reason = slide.Reason };

        var reason = FindReason(patient);
        if (reason.Length == 0)
            return slide is null ? file with { Reason = InventoryReasons.NoRow } : file;
        return file with { Reason = reason == InventoryReasons.Filtered ? reason : InventoryReasons.OfExcludedPatient(reason) };
    }

    private (string Patient, string Reason) Judge(DelimitedTable table, TableRow row)
    {
        var id = table.Cell(row, table.Map.Patient);
        if (id.Length == 0)
            return (id, InventoryReasons.NoId);
        if (joined.FindPatient(table, id) is not { } patient)
            return (id, InventoryReasons.NotInFirstTable);

        var isSelected = joined.RowsOf(table, patient).Exists(own => own.Line == row.Line);
        if (!isSelected && joined.IsOfOtherPatients(table, row))
            return (patient, InventoryReasons.Filtered);

        var reason = FindReason(patient);
        return (patient, reason.Length > 0 || isSelected ? reason : InventoryReasons.OtherRow);
    }

    private FoundRow Complete(FoundRow row)
    {
        if (selected.Contains(row.Patient) && row.Reason != InventoryReasons.Filtered)
            row = row with { Hospital = cohort.Site.Value };
        if (!row.IsUsed || float.IsNaN(used[row.Patient].OutcomeValue))
            return row;

        var patient = used[row.Patient];
        var time = protocol.Task is SurvivalTask ? patient.OutcomeTime.ToString(CultureInfo.InvariantCulture) : "";
        return row with { Outcome = NameOutcome(protocol.Task, patient.OutcomeValue), Time = time };
    }
}
