using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Makes up the patients of a plan, and chooses those whom its ways lose.</summary>
internal sealed class TruePatients(UntidyPlan plan)
{
    private const int MaxLostByWay = 3, MaxSlides = 3;

    /// <summary>A day up to this one could also be a month.</summary>
    private const int MaxAmbiguousDay = 12;

    /// <summary>The ids of a second cohort begin behind those of the first.</summary>
    private const int FirstOfSecond = 201;

    /// <summary>One patient in so many has a time of 0. A few zeros could be true times.</summary>
    private const int ZeroTimeEvery = 8;

    /// <summary>With fewer events among them, the zeros are those of patients who never came back, and count as true.</summary>
    private const int MinEventsAtZero = 3;

    /// <summary>The standard deviations by which the outcome moves the features that depend on it.</summary>
    private const double Shift = 0.5;

    private static readonly UntidyWay[] RandomLosses =
    [
        RowsWithoutId, RowsWithoutOutcome, NegativeTime, UnreadableFormat, FilesInNoRow, PatientsWithoutFile, UnusableBags,
        ZerosForUnknownTime,
    ];

    private readonly UntidyChance chance = new(plan.Seed, "patients");
    private readonly TinyFiles content = new(plan.Kind, new UntidyChance(plan.Seed, "features"));

    public List<TruePatient> Make()
    {
        var format = ChooseIdFormat();
        var suffix = ChooseSuffixFormat();
        var first = plan.Kind.IsSecond ? FirstOfSecond : 1;

        // Two of five are positive, so that each class keeps enough patients after all losses.
        var outcomes = chance.Shuffle(Enumerable.Range(0, plan.Kind.PatientCount).Select(index => index % 5 < 2));
        var patients = outcomes.Select((isPositive, index) => Make(string.Format(format, first + index), suffix, isPositive)).ToList();
        foreach (var way in RandomLosses.Where(plan.Has))
        {
            var remaining = chance.Shuffle(patients.Where(patient => patient.Loss is null));
            var count = way == ZerosForUnknownTime ? patients.Count / ZeroTimeEvery : chance.Between(1, MaxLostByWay);
            var events = remaining.Where(patient => patient.IsPositive).Take(way == ZerosForUnknownTime ? MinEventsAtZero : 0);
            foreach (var patient in events.Union(remaining).Take(count).ToList())
                patient.Loss = way;
        }

        if (plan.Has(LivingWithoutContact))
            patients.FindAll(patient => !patient.IsPositive).ForEach(patient => patient.Loss ??= LivingWithoutContact);
        return patients;
    }

    private string ChooseIdFormat()
    {
        if (plan.Has(Barcodes))
            return "TCGA-A2-{0:0000}";
        if (plan.Has(UnpaddedIds))
            return chance.Pick("P{0}", "Case-{0}");
        if (plan.Has(LostLeadingZeros))
            return "07{0:000}";
        if (plan.Has(DecomposedAccents))
            return chance.Pick("Z\u00fcrich-{0:000}", "\u00c9vora{0:000}");
        return chance.Pick("P{0:000}", "BR-10{0:000}", "GC_{0:0000}", "48{0:000}", "S21-{0:0000}");
    }

    /// <summary>Chooses what follows the id in a slide's name, with places for the slide's number and for a random one.</summary>
    private string ChooseSuffixFormat()
    {
        if (plan.Has(Barcodes))
            return "-01Z-00-DX{0}.{1:X8}-4B1C-9E0F";
        if (plan.Has(IdsWithSuffixes))
            return chance.Pick("_A{0}", "-{0}", "_slide_{0}", " block {0}");
        return plan.Kind.HasSeveralSlides ? "_A{0}" : "";
    }

    /// <summary>Each predictor says a little about the outcome, so that a misread one changes the risks.</summary>
    private TruePatient Make(string id, string suffix, bool isPositive)
    {
        var effect = isPositive ? 1 : 0;
        var slideCount = plan.Kind.HasSeveralSlides ? chance.Between(1, MaxSlides) : 1;
        var isMale = chance.OneIn(3) != isPositive;
        var surgery = DrawDate(firstYear: 2012);
        var days = DrawDate(firstYear: surgery.Year + 1).DayNumber - surgery.DayNumber;
        var months = chance.Between(20, 700) / 10.0;
        return new TruePatient
        {
            Id = id,
            TableId = id.TrimStart('0'),
            IsPositive = isPositive,
            Time = plan.Kind.Task == CohortTask.SurvivalDates || plan.Kind.HasDays ? days : months,
            Surgery = surgery,
            Age = OrUnknown(chance.Between(35, 80) + (5 * effect)),
            Size = OrUnknown((chance.Between(50, 520) + (80 * effect)) / 10.0),
            IsMale = plan.Has(MissingMarks) && chance.OneIn(8) ? null : isMale,
            Hospital = chance.Pick("North", "South"),
            Slides = [.. Enumerable.Range(1, slideCount).Select(MakeSlide)],
        };

        TrueSlide MakeSlide(int number)
        {
            var features = content.DrawFeatures(shift: effect * Shift);
            return new TrueSlide(string.Format(suffix, number, chance.Between(1, 2_000_000_000)), features);
        }
    }

    /// <summary>Gives the clean cell of a measurement. A vague one says something, so the clean cohort has it too.</summary>
    private string OrUnknown(double value)
    {
        if (plan.HasAny(MissingMarks, ZerosForMissing) && chance.OneIn(8))
            return "";
        return plan.Has(OddNumbers) && chance.OneIn(25) ? chance.Pick("", "", "", "", "<5", "ca. 40") : $"{value}";
    }

    private DateOnly DrawDate(int firstYear)
    {
        var lastDay = plan.Has(AmbiguousDates) ? MaxAmbiguousDay : 28;
        return new DateOnly(firstYear + chance.Between(0, 4), chance.Between(1, 12), chance.Between(1, lastDay));
    }
}
