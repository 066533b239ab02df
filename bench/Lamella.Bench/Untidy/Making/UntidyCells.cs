using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Writes a patient's cells as people type them.</summary>
internal sealed class UntidyCells
{
    public const string PlainDate = "yyyy-MM-dd";

    /// <summary>Stands for a spreadsheet's serial numbers among the formats of dates.</summary>
    private const string Serial = "serial";

    private const double DaysOfYear = 365.25;

    private static readonly string[] DateFormats = ["dd/MM/yyyy", "M/d/yyyy", "dd.MM.yyyy", "yyyy/MM/dd", "d MMM yyyy", Serial];
    private static readonly string[] Marks = ["", "NA", "n/a", "#N/A", "unknown", "[Not Available]", "--", "?", "k.A.", "NaN"];
    private static readonly string[] OddCells = ["999", "-99", "not measured", "#DIV/0!"];
    private static readonly string[] OpenOutcomes = ["", "NA", "unknown", "#N/A", "pending", "not evaluable", "?"];
    private static readonly string[] PlainRemarks = ["slide re-cut", "see report; \"urgent\"", "moved, no address", "two\nlines", "a\ttab"];
    private static readonly string[] ForeignRemarks = ["\u518d\u691c\u67fb", "\u0441\u043c. \u0432\u044b\u0448\u0435", "34 \u00b5m \u2705"];

    private readonly UntidyPlan plan;
    private readonly UntidyChance chance;
    private readonly string dateFormat = PlainDate;
    private readonly string noDeath = "";
    private readonly char thousandsMark;

    public UntidyCells(UntidyPlan plan)
    {
        this.plan = plan;
        chance = new UntidyChance(plan.Seed, "cells");
        Words = OutcomeWords.Choose(plan);
        thousandsMark = plan.Has(DecimalCommas) ? chance.Pick('.', '\u00a0') : ',';
        if (plan.Has(DateFormat))
            dateFormat = chance.Pick(DateFormats);
        if (plan.Has(AmbiguousDates))
            dateFormat = chance.Pick("dd/MM/yyyy", "MM/dd/yyyy");
        if (plan.Has(ZerosForNoDeath))
            noDeath = chance.Pick("0", "0000-00-00");
    }

    public OutcomeWords Words { get; }

    /// <summary>Writes the cells that all rows of a patient share.</summary>
    public Dictionary<TableField, string> Write(TruePatient patient)
    {
        var outcome = WriteOutcome(patient);
        var cells = new Dictionary<TableField, string>
        {
            [TableField.PatientId] = patient.Loss == RowsWithoutId ? "" : patient.TableId,
            [TableField.Age] = WriteMeasurement(patient.Age, age => WriteWhole((int)age)),
            [TableField.Size] = WriteMeasurement(patient.Size, WriteSize),
            [TableField.Sex] = patient.IsMale is { } isMale ? WriteSex(isMale) : WriteMissing(),
            [TableField.Response] = outcome,
            [TableField.Status] = outcome,
            [TableField.Hospital] = plan.IsClean || !chance.OneIn(4) ? patient.Hospital : patient.Hospital.ToLowerInvariant(),
            [TableField.CauseOfDeath] = patient.IsPositive ? chance.Pick("tumour", "tumour", "cardiac", "infection") : "",
            [TableField.Remark] = WriteRemark(),
        };
        AddTimes(patient, cells);
        return cells;
    }

    private void AddTimes(TruePatient patient, Dictionary<TableField, string> cells)
    {
        var time = patient.Loss == NegativeTime ? -patient.Time : patient.Time;
        var end = WriteDate(patient.Surgery.AddDays((int)time));
        var hasContact = !patient.IsPositive && !plan.Has(LivingWithoutContact);
        cells[TableField.Time] = patient.Loss == ZerosForUnknownTime ? "0" : WriteTime(time);
        cells[TableField.Surgery] = WriteDate(patient.Surgery);
        cells[TableField.Death] = patient.IsPositive ? end : noDeath;
        cells[TableField.Contact] = hasContact ? end : "";
    }

    private string WriteTime(double time)
    {
        if (plan.Has(OtherTimeUnit))
            return WriteNumber(plan.Kind.HasDays ? Math.Round(time / DaysOfYear, 2) : Math.Round(time * DaysOfYear / 12));
        return plan.Has(ThousandsMarks) ? WriteThousands(time) : WriteNumber(time);
    }

    private string WriteSize(double millimetres)
    {
        var centimetres = WriteNumber(Math.Round(millimetres / 10, 2));
        if (plan.Has(OtherUnit))
            return centimetres;
        if (plan.Has(TwoUnitsInCells) && chance.OneIn(3))
            return $"{centimetres} cm";
        return WriteNumber(millimetres) + (plan.HasAny(UnitsInCells, TwoUnitsInCells) ? " mm" : "");
    }

    private string WriteSex(bool isMale)
    {
        if (!plan.Kind.HasSexCodes)
            return isMale ? "male" : "female";

        var code = isMale == plan.Has(ReversedSex) ? 0 : 1;
        return WriteWhole(plan.Has(ShiftedSex) ? code + 1 : code);
    }

    /// <param name="value">The clean cohort's cell.</param>
    private string WriteMeasurement(string value, Func<double, string> write)
    {
        if (value.Length > 0)
            return double.TryParse(value, out var number) ? write(number) : value;
        if (plan.Has(ZerosForMissing))
            return "0";

        var isOdd = plan.Has(OddNumbers) && (!plan.Has(MissingMarks) || chance.OneIn(5));
        return isOdd ? chance.Pick(OddCells) : WriteMissing();
    }

    private string WriteOutcome(TruePatient patient)
    {
        if (patient.Loss == RowsWithoutOutcome)
            return plan.IsClean ? "" : chance.Pick(OpenOutcomes);

        var word = chance.Pick(patient.IsPositive ? Words.Positive : Words.Negative);
        return int.TryParse(word, out var number) ? WriteWhole(number) : word;
    }

    private string WriteRemark()
    {
        if (!chance.OneIn(4))
            return "";
        return chance.Pick(plan.Has(RemarksInOtherScripts) ? ForeignRemarks : PlainRemarks);
    }

    private string WriteMissing() => plan.Has(MissingMarks) ? chance.Pick(Marks) : "";

    private string WriteThousands(double number) => $"{number:N0}".Replace(',', thousandsMark);

    private string WriteWhole(int number) => WithMark(plan.Has(WholeNumbersWithPoint) ? $"{number}.0" : $"{number}");

    private string WriteNumber(double number) => WithMark(plan.Has(Exponents) ? $"{number:0.00#E+00}" : $"{number}");

    private string WithMark(string number) => plan.Has(DecimalCommas) ? number.Replace('.', ',') : number;

    private string WriteDate(DateOnly date) =>
        dateFormat == Serial ? $"{date.ToDateTime(TimeOnly.MinValue).ToOADate()}" : date.ToString(dateFormat);
}
