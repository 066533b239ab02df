namespace Lamella.Pathology;

/// <summary>Finds patients who are in the data of two hospitals: a model could train on them at one and be tested at the other.</summary>
internal static class CohortOverlap
{
    /// <summary>Hospitals may number their patients alike, so equal rows count only below this chance.</summary>
    private const double MaxChance = 1e-4;

    public static IEnumerable<InventoryDoubt> ListDoubts(IReadOnlyList<Cohort> cohorts)
    {
        var rows = cohorts.Select(cohort => cohort.Patients.Where(HasValues).ToDictionary(patient => patient.Id, Describe)).ToList();
        for (var second = 1; second < cohorts.Count; second++)
        {
            for (var first = 0; first < second; first++)
            {
                var same = CountSame(rows[first], rows[second]);
                if (same > 0)
                    yield return Stop($"{cohorts[first].Site} and {cohorts[second].Site} have {Readable.Counted(same, "patient")} with the "
                        + "same id, values and outcome.");
            }
        }

        // A store keeps one scan of each glass, so a barcode that repeats within a hospital is a placeholder.
        var slides = cohorts.SelectMany(cohort => cohort.UsedSlides, (cohort, slide) => (cohort.Site, slide.Glass));
        var rescans = slides.Where(slide => slide.Glass.Length > 0).GroupBy(slide => slide.Glass, slide => slide.Site)
            .Count(sites => sites.Count() > 1 && sites.Distinct().Count() == sites.Count());
        if (rescans > 0)
            yield return Stop($"Several hospitals have a slide with the same barcode ({Readable.Counted(rescans, "barcode")}).");
    }

    /// <summary>Asks about the ids that several hospitals have in one table, unless their outcomes show different people.</summary>
    /// <returns>Null if no id repeats, or if each hospital numbers its own patients.</returns>
    public static InventoryDoubt? FindRepeatedIds(IEnumerable<Cohort> sharing)
    {
        const double SlipRate = 0.05, MinOdds = 100;
        var patients = sharing.SelectMany(cohort => cohort.Patients).ToList();
        var repeated = patients.GroupBy(patient => patient.Id, OutcomeOf).Where(same => same.Count() > 1).ToList();
        if (repeated.Count == 0)
            return null;

        // Two different people have the same outcome with the chance sum(p^2), and one person has it but for a slip.
        var byChance = patients.CountBy(OutcomeOf).Sum(same => Math.Pow((double)same.Value / patients.Count, 2));
        var ofOnePerson = 1 - (SlipRate * (1 - byChance));
        var pairs = repeated.SelectMany(same => same.Zip(same.Skip(1), (one, next) => one == next));
        var logOdds = pairs.Sum(agrees => Math.Log(agrees ? byChance / ofOnePerson : 1 / SlipRate));
        if (logOdds > Math.Log(MinOdds))
            return null;

        var examples = string.Join(", ", repeated.Take(3).Select(same => same.Key));
        return Stop($"The table has {Readable.Counted(repeated.Count, "id")} at several hospitals, such as {examples}.") with
        {
            ByOption = "If so, give each of them one hospital in the table.",
        };

        static (float, float) OutcomeOf(CohortPatient patient) => (patient.OutcomeValue, patient.OutcomeTime);
    }

    /// <summary>Two lists that are sorted by a class agree in it, so a class alone tells nothing.</summary>
    private static bool HasValues(CohortPatient patient) => patient.OutcomeTime > 0 || patient.Values.Any(double.IsFinite);

    private static string Describe(CohortPatient patient) =>
        $"{patient.OutcomeValue}|{patient.OutcomeTime}|{string.Join('|', patient.Values)}";

    /// <summary>Counts the ids that have the same row in both tables; 0 if chance can explain them.</summary>
    private static int CountSame(Dictionary<string, string> first, Dictionary<string, string> second)
    {
        var shared = first.Keys.Where(second.ContainsKey).ToList();
        var same = shared.Count(id => first[id] == second[id]);
        if (same == 0)
            return 0;

        // Any two rows are equal with the chance p. That k of n pairs are equal has at most the chance (n choose k) p^k.
        var counts = second.Values.CountBy(row => row).ToDictionary();
        var p = first.Values.Sum(row => (double)counts.GetValueOrDefault(row)) / first.Count / second.Count;
        var logChance = Enumerable.Range(0, same).Sum(k => Math.Log(p * (shared.Count - k) / (k + 1)));
        return logChance < Math.Log(MaxChance) ? same : 0;
    }

    private static InventoryDoubt Stop(string finding) =>
        new($"{finding} If these are the same people, a model is tested on those whom it has seen.", IsStop: true)
        {
            Check = DataChecks.PatientIds,
            ByOption = "If so, remove them from one hospital's rows. A store's slides.csv has its barcodes.",
            ForReport = "Some patients may be in the data of two hospitals. If so, the figures are too good.",
        };
}
