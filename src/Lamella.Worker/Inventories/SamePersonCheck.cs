using System.Text.RegularExpressions;

namespace Lamella.Worker;

/// <summary>
/// Asks whether each id is one person. If another column, or a part of the names, joins the ids in small groups, the ids may number
/// cases or slides. The form of the names shows that, or outcomes, ages or features that agree within the groups. A model is then
/// tested on people whom it has seen.
/// </summary>
internal sealed partial class SamePersonCheck
{
    /// <summary>So many further columns are compared within the groups.</summary>
    private const int MaxTraits = 50;

    /// <summary>Without an outcome, fewer groups tell too little.</summary>
    private const int MinGroups = 3;

    /// <summary>Where only a common part joins more ids than this on average, they are a project's and not a person's.</summary>
    private const int MaxMeanIds = 4;

    /// <summary>Slides of one hospital resemble each other too, but keep far more of the variance than this.</summary>
    private const double MaxSpreadOfPerson = 0.4;

    /// <summary>The evidence of chances of 1 in 20, 1 in 100 and 1 in 10,000 (<see cref="Grouping.MeasureAgreement"/>).</summary>
    private static readonly double Some = Math.Log(20), Good = Math.Log(100), Strong = Math.Log(10_000);

    private readonly List<(string Column, string?[] Values, int Distinct)> traits = [];
    private readonly List<Grouping> groupings = [];

    /// <summary>Null where the outcome is unknown.</summary>
    private readonly string?[]? outcomes;

    private readonly float[]?[] features;

    private SamePersonCheck(IReadOnlyList<CheckedPatient> patients, IEnumerable<string> columns)
    {
        features = [.. patients.Select(patient => patient.Features)];
        outcomes = patients.Any(patient => patient.Outcome is not null) ? [.. patients.Select(patient => patient.Outcome)] : null;
        foreach (var column in columns)
        {
            var values = Groupings.Read(patients, column);
            var distinct = values.OfType<string>().Distinct().Count();
            if (distinct < 2 || distinct == values.Count(value => value is not null))
                continue;

            // Groups never span hospitals, so a hospital's name agrees within each of them.
            var ofHospitals = values.Index().GroupBy(cell => patients[cell.Index].Hospital, cell => cell.Item);
            if (traits.Count < MaxTraits && ofHospitals.Any(own => own.Distinct().Count() > 1))
                traits.Add((column, values, distinct));
            if (Groupings.OfColumn(patients, column, values) is { HasSmallGroups: true } grouping)
                groupings.Add(grouping);
        }

        groupings.AddRange(Groupings.OfNamesAndIds(patients).Where(grouping => grouping.HasSmallGroups));
    }

    private enum Sign
    {
        None,
        Weak,
        Clear,
    }

    /// <param name="columns">The columns besides those of the id and the outcome.</param>
    /// <returns>Null if nothing suggests that several ids are one person.</returns>
    public static InventoryDoubt? Find(string idColumn, IReadOnlyList<CheckedPatient> patients, IEnumerable<string> columns)
    {
        var check = new SamePersonCheck(patients, columns);
        var judged = check.groupings.Select(grouping => (Grouping: grouping, Sign: check.Judge(grouping)));

        // Of equal signs, the most likely kind is named, and then the one with most groups.
        var (best, sign) = judged.OrderByDescending(found => found.Sign).ThenBy(found => found.Grouping.Kind)
            .ThenByDescending(found => found.Grouping.Groups.Count).FirstOrDefault();

        // An extraction has no outcome and gives no figure, so it leaves a weak sign to the study.
        var isStop = sign == Sign.Clear || check.outcomes is not null;
        return sign == Sign.None ? null : check.Describe(idColumn, best, isStop);
    }

    private Sign Judge(Grouping grouping)
    {
        var sign = outcomes is null ? JudgeWithoutOutcome(grouping) : JudgeByOutcome(grouping, outcomes);
        if (sign == Sign.Clear)
            return sign;

        // A person's outcomes may differ between her slides, but not her sex or age.
        var personal = traits.Where(trait => Personal().IsMatch(ColumnName.ToWords(trait.Column)) && trait.Column != grouping.Source)
            .Select(trait => grouping.MeasureAgreement(trait.Values)).Where(found => found is not null).Select(found => found!.Value)
            .ToList();
        var agrees = personal.TrueForAll(found => found.Share >= Grouping.MinAgreeing);
        if (grouping.Kind is GroupingKind.Counted or GroupingKind.Named && agrees)
            return Sign.Clear;

        var isOfNames = grouping.Kind is GroupingKind.Counted or GroupingKind.Name;
        if (isOfNames && agrees && personal.Exists(found => found.Evidence - Math.Log(groupings.Count) >= Strong))
            return Sign.Clear;

        var isSuspect = isOfNames || sign == Sign.Weak;
        return isSuspect && grouping.MeasureSpread(features) <= MaxSpreadOfPerson ? Sign.Clear : sign;
    }

    private Sign JudgeByOutcome(Grouping grouping, string?[] known)
    {
        var (share, evidence) = grouping.MeasureAgreement(known) ?? (0, 0);
        var agrees = share >= Grouping.MinAgreeing;
        if (grouping.Kind == GroupingKind.Named)
        {
            var ofTraits = MeasureTraits(grouping);
            if (agrees && evidence + ofTraits >= Some)
                return Sign.Clear;
            return agrees || ofTraits >= Good ? Sign.Weak : Sign.None;
        }

        // The more groupings are tried, the more evidence one of them finds by chance.
        var tries = Math.Log(groupings.Count);
        if (!agrees || evidence < Good)
            return Sign.None;

        // People who share a date and an outcome are only suspected if something else agrees too.
        var support = MeasureTraits(grouping);
        if (grouping.Kind == GroupingKind.Date)
            return support >= Strong ? Sign.Weak : Sign.None;

        // The patients of one project, or those with one number in two sorted lists, share their outcome but not their age.
        if (grouping.Kind == GroupingKind.Common && grouping.Groups.Average(group => group.Count) > MaxMeanIds)
            return Sign.None;
        if (grouping.Kind == GroupingKind.Common && support < Good)
            return evidence - tries >= Strong && !ListTraits(grouping).Any() ? Sign.Weak : Sign.None;
        if (evidence + support - tries >= Strong)
            return Sign.Clear;
        return evidence - tries >= Good ? Sign.Weak : Sign.None;
    }

    /// <summary>Other columns, such as the age, stand in for the outcome. Slides of one day share much, so a date tells nothing.</summary>
    private Sign JudgeWithoutOutcome(Grouping grouping)
    {
        if (grouping.Groups.Count < MinGroups || grouping.Kind is GroupingKind.Date or GroupingKind.Common)
            return Sign.None;

        var evidence = MeasureTraits(grouping);
        var canCompare = ListTraits(grouping).Any();
        if (grouping.Kind == GroupingKind.Named)
            return evidence >= Some || !canCompare ? Sign.Clear : Sign.Weak;
        if (evidence - Math.Log(groupings.Count) >= Strong)
            return Sign.Clear;

        var isWrittenLikeId = grouping.Kind != GroupingKind.Number && grouping.Values.OfType<string>().All(id => id.Any(char.IsDigit));
        return isWrittenLikeId && !canCompare ? Sign.Weak : Sign.None;
    }

    /// <summary>Gets the evidence of the other column that agrees best within the groups; 0 if none does.</summary>
    private double MeasureTraits(Grouping grouping)
    {
        var compared = ListTraits(grouping).ToList();
        var agreeing = compared.Select(grouping.MeasureAgreement).Where(found => found?.Share >= Grouping.MinAgreeing);
        return agreeing.Select(found => found!.Value.Evidence - Math.Log(compared.Count)).Append(0).Max();
    }

    /// <summary>A number with as many values as another may be the same in another unit, as age and year of birth are.</summary>
    private IEnumerable<string?[]> ListTraits(Grouping grouping)
    {
        var maxDistinct = grouping.IsOrdered ? 0.9 * grouping.CountValues() : double.MaxValue;
        return traits.Where(trait => trait.Column != grouping.Source && trait.Distinct <= maxDistinct).Select(trait => trait.Values);
    }

    private InventoryDoubt Describe(string idColumn, Grouping grouping, bool isStop)
    {
        var column = grouping.Kind is GroupingKind.Counted or GroupingKind.Name or GroupingKind.Common ? null : grouping.Source;
        var source = column is null ? grouping.Source : $"column '{column}'";
        var ids = grouping.Groups.Sum(group => group.Count);
        var agrees = outcomes is not null && grouping.MeasureAgreement(outcomes)?.Share >= Grouping.MinAgreeing;
        var words = $"Several ids of column '{idColumn}' may be one person: {source} joins {ids:N0} of them in "
            + $"{Readable.Counted(grouping.Groups.Count, "group")}{(agrees ? ", within which the outcome agrees" : "")}. "
            + "A model would then be tested on people whom it has seen, and its result would be too good.";
        var doubt = new InventoryDoubt(words, isStop)
        {
            Check = DataChecks.PatientIds,
            ForReport = "Several of the patients' ids may be of one person. If so, the model was tested on people whom it has seen, and "
                + "its figures are too good.",
            ByOption = "If so, add a column with each person's id to the table, and name it with --id COLUMN.",
            ByMap = "If so, add a column with each person's id to the table, and choose it as the patient's column.",
        };
        if (column is null || grouping.Kind == GroupingKind.Date)
            return doubt;

        return doubt with
        {
            PatientColumn = column,
            ByOption = $"If '{column}' names the people, use: --id {ShellWord.Quote(column)}",
            ByMap = $"If '{column}' names the people, choose it as the patient's column in the site's map, and in the slides' extraction.",
        };
    }

    [GeneratedRegex(@"\b(age|sex|gender|birth\w*|born|dob|alter|geschlecht|geburts\w*)\b")]
    private static partial Regex Personal();
}
