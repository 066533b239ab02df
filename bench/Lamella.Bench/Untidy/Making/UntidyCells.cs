using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Writes a patient's cells as people type them.</summary>
internal sealed class UntidyCells
{
    public const string PlainDate = "yyyy-MM-dd";

    /// <summary>Stands for a spreadsheet's serial numbers among the formats of dates.</summary>
    private const string Serial = "serial";

    private static readonly string[] DateFormats = ["dd/MM/yyyy", "M/d/yyyy", "dd.MM.yyyy", "yyyy/MM/dd", "d MMM yyyy", Serial];
    private static readonly string[] Marks = ["", "NA", "n/a", "#N/A", "unknown", "[Not Available]", "--", "?", "k.A.", "NaN"];
    private static readonly string[] OddCells = ["<5", "999", "-99", "not measured", "ca. 40", "#DIV/0!"];
    private static readonly string[] OpenOutcomes = ["", "NA", "unknown", "#N/A", "pending", "not evaluable", "?"];
    private static readonly string[] PlainRemarks = ["slide re-cut", "see report; \"urgent\"", "moved, no address", "two\nlines", "a\ttab"];
    private static readonly string[] ForeignRemarks = ["\u518d\u691c\u67fb", "\u0441\u043c. \u0432\u044b\u0448\u0435", "34 \u00b5m \u2705"];

    private readonly UntidyPlan plan;
    private readonly UntidyChance chance;
    private readonly string dateFormat = PlainDate;
    private readonly char thousandsMark;

    public UntidyCells(UntidyPlan plan)
    {
        this.plan = plan;
        chance = new UntidyChance(plan.Seed, "cells");
        Words = OutcomeWords.Choose(plan, chance);
        thousandsMark = plan.Has(DecimalCommas) ? chance.Pick('.', '\u00a0') : ',';
        if (plan.Has(DateFormat))
            dateFormat = chance.Pick(DateFormats);
        if (plan.Has(AmbiguousDates))
            dateFormat = chance.Pick("dd/MM/yyyy", "MM/dd/yyyy");
    }

    public OutcomeWords Words { get; }

    /// <summary>Writes the cells that all rows of a patient share.</summary>
    public Dictionary<TableField, string> Write(TruePatient patient)
    {
        var outcome = WriteOutcome(patient);
        var unit = plan.Has(UnitsInCells) ? " mm" : "";
        var cells = new Dictionary<TableField, string>
        {
            [TableField.PatientId] = patient.Loss == RowsWithoutId ? "" : patient.TableId,
            [TableField.Age] = OrMissing(OrOdd(WriteWhole(chance.Between(35, 85)))),
            [TableField.Size] = OrMissing(OrOdd(WriteNumber(chance.Between(50, 600) / 10.0) + unit)),
            [TableField.Sex] = OrMissing(chance.Pick("female", "male")),
            [TableField.Response] = outcome,
            [TableField.Status] = outcome,
            [TableField.Hospital] = chance.Pick("North", "north", "South", "South"),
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
        cells[TableField.Time] = plan.Has(ThousandsMarks) ? WriteThousands(time) : WriteNumber(time);
        cells[TableField.Surgery] = WriteDate(patient.Surgery);
        cells[TableField.Death] = patient.IsPositive ? end : "";
        cells[TableField.Contact] = hasContact ? end : "";
    }

    private string WriteOutcome(TruePatient patient)
    {
        if (patient.Loss == RowsWithoutOutcome)
            return chance.Pick(OpenOutcomes);

        var word = chance.Pick(patient.IsPositive ? Words.Positive : Words.Negative);
        return int.TryParse(word, out var number) ? WriteWhole(number) : word;
    }

    private string WriteRemark()
    {
        if (!chance.OneIn(4))
            return "";
        return chance.Pick(plan.Has(RemarksInOtherScripts) ? ForeignRemarks : PlainRemarks);
    }

    private string OrMissing(string cell) => plan.Has(MissingMarks) && chance.OneIn(8) ? chance.Pick(Marks) : cell;

    private string OrOdd(string cell) => plan.Has(OddNumbers) && chance.OneIn(25) ? chance.Pick(OddCells) : cell;

    private string WriteThousands(double number) => $"{number:N0}".Replace(',', thousandsMark);

    private string WriteWhole(int number) => WithMark(plan.Has(WholeNumbersWithPoint) ? $"{number}.0" : $"{number}");

    private string WriteNumber(double number) => WithMark(plan.Has(Exponents) ? $"{number:0.00E+00}" : $"{number}");

    private string WithMark(string number) => plan.Has(DecimalCommas) ? number.Replace('.', ',') : number;

    private string WriteDate(DateOnly date) =>
        dateFormat == Serial ? $"{date.ToDateTime(TimeOnly.MinValue).ToOADate()}" : date.ToString(dateFormat);
}
