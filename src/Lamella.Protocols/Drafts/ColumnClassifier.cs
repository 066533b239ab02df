using System.Text.RegularExpressions;

namespace Lamella.Protocols;

/// <summary>Decides which columns of a draft predict.</summary>
internal sealed partial class ColumnClassifier
{
    /// <summary>Share of wrong guesses that one column must avoid to determine another.</summary>
    private const double Determined = 0.9;

    /// <summary>Fewer wrong guesses tell nothing about two columns.</summary>
    private const int MinErrors = 10;

    private readonly DraftPlan plan;
    private readonly TaskSpec task;

    /// <summary>The first row of each included patient who has an outcome.</summary>
    private readonly List<(int Row, string Hospital, float Outcome, float Time)> patients;

    public ColumnClassifier(DraftPlan plan)
    {
        this.plan = plan;
        var outcome = plan.Outcome ?? plan.Event!;
        var (type, codes) = DraftGuess.TypeOf(outcome);
        task = plan.Time is { } time ? new SurvivalTask(time.Name, outcome.Name)
            : type == "number" ? new RegressionTask(outcome.Name) : new MulticlassTask(outcome.Name, [.. codes]);
        var outcomes = DraftGuess.ValuesOf(outcome, codes);
        if ((plan.Outcome is null ? DraftGuess.Positives(codes) : plan.Task.Positives) is { Length: > 0 } positives)
            outcomes = Array.ConvertAll(outcomes, o => double.IsNaN(o) ? o : positives.Contains(codes[(int)o]) ? 1 : 0);
        var times = plan.Time is null ? new double[outcomes.Length] : DraftGuess.ValuesOf(plan.Time, []);
        patients = [.. plan.Rows.Index().Where(r => r.Item.IsIncluded && !double.IsNaN(outcomes[r.Index] + times[r.Index]))
            .DistinctBy(r => r.Item)
            .Select(r => (r.Index, r.Item.Hospital, (float)outcomes[r.Index], (float)times[r.Index]))];
    }

    /// <summary>Judges columns. If nothing else is left to predict from, doubtful ones stay predictors, unless they are remarks.</summary>
    public Dictionary<DraftColumn, ColumnUse> Judge(IReadOnlyList<DraftColumn> columns, bool hasBags)
    {
        var judged = columns.Where(c => !plan.IsOutcome(c) && DraftGuess.TypeOf(c).Type != "text").ToList();
        var leaks = judged.Zip(OutcomeLeak.FindAll(task, judged.ConvertAll(c => (VariableOf(c), ValuesOf(c))),
            [.. patients.Select(p => p.Outcome)], [.. patients.Select(p => p.Time)], [.. patients.Select(p => p.Hospital)])).ToDictionary();
        var uses = columns.ToDictionary(c => c, c => Judge(c, leaks.GetValueOrDefault(c)) is var use && use.Role == ColumnRole.LeftOut
            && plan.Criteria.Reads(c)
            ? new(ColumnRole.Criterion, "it only selects the patients") : use);
        if (hasBags || uses.Values.Any(use => use.Role == ColumnRole.Predictor))
            return uses;

        foreach (var column in columns.Where(column => uses[column] is { IsDoubtful: true, Role: not ColumnRole.Remarks }))
            uses[column] = uses[column] with { Role = ColumnRole.Predictor };
        return uses;
    }

    private static Variable VariableOf(DraftColumn column) => new()
    {
        Name = column.Name,
        Type = DraftGuess.TypeOf(column).Type == "code" ? VariableType.Code : VariableType.Number,
        KnownAt = KnownAt.Diagnosis,
    };

    /// <summary>A spreadsheet's serial numbers look like a measurement.</summary>
    private static bool IsStartOfTime(DraftTable table, DraftColumn column) =>
        table.Decisions.Times.Values.Any(time => time.From == CommonColumns.OwnName(table, column));

    /// <summary>Says why a column is neither a number nor a code.</summary>
    private static string DescribeText(DraftColumn column) => DraftGuess.HoldsDates(column) ? "it holds dates"
        : column.Unit.Length > 0 && column.Cells.Select(UnitCell.Split).FirstOrDefault(cell => cell is not null) is var (_, other)
            ? $"some cells are in {other}, which cannot be converted to {column.Unit}; write all in one unit"
        : DraftGuess.Spellings(column).Count < 2 ? "it is the same for all patients" : "it holds neither numbers nor a short list of codes";

    private double[] ValuesOf(DraftColumn column)
    {
        var values = DraftGuess.ValuesOf(column, DraftGuess.TypeOf(column).Codes);
        return [.. patients.Select(p => values[p.Row])];
    }

    private ColumnUse Judge(DraftColumn column, OutcomeLeak? leak)
    {
        if (plan.IsOutcome(column))
            return new(ColumnRole.Outcome, "outcome");
        if (plan.Tables.Any(t => t.Selection.Columns.Contains(CommonColumns.OwnName(t, column))))
            return new(ColumnRole.LeftOut, "it describes single slides");
        var type = DraftGuess.TypeOf(column).Type;
        if (plan.Tables.Any(t => t.Decisions.Times.Values.Any(time => time.To.Contains(CommonColumns.OwnName(t, column)))))
            return new(ColumnRole.Later, "it is part of the outcome");
        if (OutcomeLeak.Find(task, VariableOf(column), []) is { } named)
            return new(ColumnRole.Later, named.Reason);
        if (type == "text")
            return new(ColumnRole.Text, DescribeText(column));
        if (plan.Tables.Any(table => IsStartOfTime(table, column)))
            return new(ColumnRole.LeftOut, "it holds the dates from which the time counts");
        if (plan.Tables.Any(t => t.Decisions.OfVisits.Contains(CommonColumns.OwnName(t, column))))
            return new(ColumnRole.LeftOut, "it differs between the rows of a patient");
        var isOfForms = RedcapNames.IsOwn(column.Name) || RedcapNames.IsStatus(column.Name);
        if (isOfForms && plan.Tables[0].Columns.Any(c => RedcapNames.IsOfExport(c.Name)))
            return new(ColumnRole.LeftOut, "it describes REDCap's forms");

        if (RemarksGuess.HasRemarks(column, plan.Codes.Count(column)))
            return new(ColumnRole.Remarks, "it seems to contain remarks", IsDoubtful: true);
        if (Fold().IsMatch(ColumnName.ToWords(column.Name)) || SplitMarks.AreIn(column))
            return new(ColumnRole.LeftOut, "it assigns patients to folds or sets");
        if (leak is { IsLikely: true } or { IsOfTime: true })
            return new(ColumnRole.Later, leak.Reason, IsDoubtful: true);

        // Models read single precision, so values that differ only beyond it are the same.
        var known = patients.Zip(ValuesOf(column), (p, value) => (p.Hospital, Value: (float)value)).Where(p => !float.IsNaN(p.Value))
            .ToList();
        var words = ColumnName.ToWords(column.Name);
        var tellsHospital = type == "code" ? AvoidedErrors(known.ConvertAll(p => (p.Value, p.Hospital))) : 0;
        if (GetExclusionReason(words, known, tellsHospital) is { } reason)
            return new(ColumnRole.LeftOut, reason);

        if (type == "number" && 2 * known.Count < patients.Count)
            return new(ColumnRole.LeftOut, "it is missing for most patients");
        var doubt = leak?.Reason ?? GetDoubt(words, known.Count, tellsHospital);
        return doubt is null ? new(ColumnRole.Predictor) : new(ColumnRole.Predictor, doubt, IsDoubtful: true);
    }

    private string? GetExclusionReason(string words, List<(string Hospital, float Value)> known, double tellsHospital) =>
        5 * known.Count < patients.Count ? "it is missing for more than 80 % of the patients"
        : known.TrueForAll(p => p.Value == known[0].Value) ? "it is the same for all patients who have a value"
        : Hospital().IsMatch(words) || (Place().IsMatch(words) && tellsHospital > 0.5) || AvoidedErrors(known) >= Determined
            ? "it only tells the hospital or cohort"
        : Equipment().IsMatch(words) ? "it describes how images were made"
        : null;

    private string? GetDoubt(string words, int known, double tellsHospital) =>
        Treatment().IsMatch(words) ? "a treatment may predict only if it is decided at diagnosis"
        : Place().IsMatch(words) ? "it may name the hospital"
        : tellsHospital >= Determined ? "each hospital has codes of its own"
        : 2 * known < patients.Count ? "it is missing for most patients"
        : null;

    /// <summary>Gets the share of wrong guesses that knowing another column avoids (Goodman and Kruskal's lambda).</summary>
    private static double AvoidedErrors<TKnown, TGuessed>(List<(TKnown Known, TGuessed Guessed)> rows)
        where TGuessed : notnull
    {
        static int Errors(List<TGuessed> values) => values.Count - values.CountBy(v => v).Select(v => v.Value).DefaultIfEmpty().Max();
        var errors = Errors(rows.ConvertAll(r => r.Guessed));
        return errors < MinErrors ? 0 : 1 - ((double)rows.GroupBy(r => r.Known, r => r.Guessed).Sum(g => Errors([.. g])) / errors);
    }

    [GeneratedRegex(@"^((study |treating )?(hospital|clinic|cent(er|re)|institut(e|ion)|cohort)|data ?set|study|trial|lab(oratory)?"
        + @"|(study|trial|(tissue )?source) site|klinik|zentrum|krankenhaus|ziekenhuis)( (id|name|code))?\z")]
    private static partial Regex Hospital();

    [GeneratedRegex(@"^((cv|k|outer|inner) ?)?(fold|split|partition)( ?(id|index|number|[0-9]+))?\z|^(is|in) (train|test|val)\w*\z")]
    private static partial Regex Fold();

    // A hospital, or a place in the body.
    [GeneratedRegex(@"^(site|source)( (id|name|code))?\z")]
    private static partial Regex Place();

    [GeneratedRegex(@"\b(scanner|manufacturer|vendor|magnification|mpp|batch|acquisition|pixel (size|spacing)|(slice|section) thickness"
        + @"|(num|number of|n) (slices|phases|frames)|field strength|(echo|repetition|inversion) time|flip angle|kvp|fat suppress\w*"
        + @"|window (cent(er|re)|width)|image (rows|columns|width|height)|high bit|bit depth|bilateral mri)\b|^view\z")]
    private static partial Regex Equipment();

    [GeneratedRegex(@"^(?!.*\b(pre|prior|previous|before|age)\b)(?!pret).*(therap|treatment|adjuvant|regimen|ectomy|surgery"
        + @"|\b(chemo|nact?|radiation)\b)")]
    private static partial Regex Treatment();
}
