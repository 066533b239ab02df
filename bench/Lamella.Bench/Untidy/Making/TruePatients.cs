using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Makes up the patients of a plan, and chooses those whom its ways lose.</summary>
internal sealed class TruePatients(UntidyPlan plan)
{
    private const int MaxLostByWay = 3, MaxSlides = 3;

    /// <summary>A day up to this one could also be a month.</summary>
    private const int MaxAmbiguousDay = 12;

    private static readonly UntidyWay[] RandomLosses =
        [RowsWithoutId, RowsWithoutOutcome, NegativeTime, UnreadableFormat, FilesInNoRow, PatientsWithoutFile];

    private readonly UntidyChance chance = new(plan.Seed, "patients");

    public List<TruePatient> Make()
    {
        var format = ChooseIdFormat();

        // Two of five are positive, so that each class keeps enough patients after all losses.
        var outcomes = chance.Shuffle(Enumerable.Range(0, plan.Kind.PatientCount).Select(index => index % 5 < 2));
        var patients = outcomes.Select((isPositive, index) => Make(string.Format(format, index + 1), isPositive)).ToList();
        foreach (var way in RandomLosses.Where(plan.Has))
        {
            var remaining = chance.Shuffle(patients.Where(patient => patient.Loss is null));
            foreach (var patient in remaining.Take(chance.Between(1, MaxLostByWay)))
                patient.Loss = way;
        }

        if (plan.Has(LivingWithoutContact))
            patients.FindAll(patient => !patient.IsPositive).ForEach(patient => patient.Loss ??= LivingWithoutContact);
        return patients;
    }

    private string ChooseIdFormat()
    {
        if (plan.Has(UnpaddedIds))
            return chance.Pick("P{0}", "Case-{0}");
        if (plan.Has(LostLeadingZeros))
            return "07{0:000}";
        if (plan.Has(DecomposedAccents))
            return chance.Pick("Z\u00fcrich-{0:000}", "\u00c9vora{0:000}");
        return chance.Pick("P{0:000}", "BR-10{0:000}", "GC_{0:0000}", "48{0:000}", "S21-{0:0000}");
    }

    private TruePatient Make(string id, bool isPositive)
    {
        var surgery = DrawDate(firstYear: 2012);
        var days = DrawDate(firstYear: surgery.Year + 1).DayNumber - surgery.DayNumber;
        var months = chance.Between(20, 700) / 10.0;
        return new TruePatient
        {
            Id = id,
            TableId = id.TrimStart('0'),
            IsPositive = isPositive,
            Time = plan.Kind.Task == CohortTask.SurvivalDates || plan.Has(ThousandsMarks) ? days : months,
            Surgery = surgery,
            SlideCount = plan.Kind.HasSeveralSlides ? chance.Between(1, MaxSlides) : 1,
        };
    }

    private DateOnly DrawDate(int firstYear)
    {
        var lastDay = plan.Has(AmbiguousDates) ? MaxAmbiguousDay : 28;
        return new DateOnly(firstYear + chance.Between(0, 4), chance.Between(1, 12), chance.Between(1, lastDay));
    }
}
