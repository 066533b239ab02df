using System.Text.RegularExpressions;

namespace Lamella.Worker;

/// <summary>
/// Asks whether each id is one person. If another column, or a part of the names, joins the ids in small groups, the ids may number
/// cases or slides, and a model is tested on people whom it has seen. TCGA's barcodes settle that. Otherwise the names' form shows it, or
/// ages or features that agree within the groups. An outcome that agrees does not, because a hospital may send only one subtype.
/// </summary>
internal sealed partial class SamePersonCheck
{
    /// <summary>Slides of one hospital resemble each other too, but keep far more of the variance than this.</summary>
    private const double MaxSpreadOfPerson = 0.4;

    /// <summary>The evidence of a chance of 1 in 10,000 (<see cref="Grouping.MeasureAgreement"/>).</summary>
    private static readonly double Strong = Math.Log(10_000);

    private readonly IReadOnlyList<CheckedPatient> patients;
    private readonly List<Grouping> groupings;
    private readonly List<string?[]> ages;
    private readonly List<string?[]> sexes;
    private readonly string?[] outcomes;

    private SamePersonCheck(IReadOnlyList<CheckedPatient> patients, List<string> columns)
    {
        this.patients = patients;
        outcomes = [.. patients.Select(patient => patient.Outcome)];

        var ofAge = columns.FindAll(column => Age().IsMatch(ColumnName.ToWords(column)));
        var ofSex = columns.FindAll(column => Sex().IsMatch(ColumnName.ToWords(column)));
        ages = ofAge.ConvertAll(column => Groupings.Read(patients, column));
        sexes = ofSex.ConvertAll(column => Groupings.Read(patients, column));

        var ofColumns = columns.Except(ofAge).Select(column => Groupings.OfColumn(patients, column)).OfType<Grouping>();
        groupings = [.. ofColumns.Concat(Groupings.OfNames(patients)).Where(grouping => grouping.HasSmallGroups)];
    }

    /// <param name="columns">The columns besides those of the id and the outcome.</param>
    /// <returns>Null if nothing suggests that several ids are one person.</returns>
    public static InventoryDoubt? Find(string idColumn, IReadOnlyList<CheckedPatient> patients, IEnumerable<string> columns)
    {
        List<string> others = [.. columns];
        var byBarcode = patients.ToLookup(FindBarcode);
        var repeated = byBarcode.Where(same => same.Key.Length > 0 && same.Count() > 1).Select(same => same.ToList()).ToList();
        if (repeated.Count > 0)
        {
            var ofBarcodes = others.Find(name => repeated.SelectMany(same => same).All(own => own.ReadCell(name) == FindBarcode(own)));
            return Describe(idColumn, "TCGA's barcode", ofBarcodes, repeated);
        }

        var check = new SamePersonCheck([.. byBarcode[""]], others);

        // The most likely kind is named, and then the one with most groups.
        var ordered = check.groupings.OrderBy(found => found.Kind).ThenByDescending(found => found.Groups.Count);
        if (ordered.FirstOrDefault(check.IsOfPeople) is not { } best)
            return null;

        var column = best.Kind is GroupingKind.Named or GroupingKind.Column ? best.Source : null;
        var groups = best.Groups.ConvertAll(group => group.ConvertAll(i => check.patients[i]));
        return Describe(idColumn, column is null ? best.Source : $"column '{column}'", column, groups);
    }

    /// <summary>Finds the part of a barcode that names the person, in her id or her file's name; empty for none.</summary>
    private static string FindBarcode(CheckedPatient patient) => SampleCodes.FindPerson($"{patient.Id} {Path.GetFileName(patient.File)}");

    private bool IsOfPeople(Grouping grouping)
    {
        // A person's outcomes may differ between her slides, but not her sex or age.
        var isContradicted = ages.Concat(sexes).Any(trait => grouping.MeasureAgreement(trait)?.Share < Grouping.MinAgreeing);
        var byOutcome = grouping.MeasureAgreement(outcomes);
        if (grouping.Kind is GroupingKind.Named or GroupingKind.Counted)
            return !isContradicted || IsStrong(byOutcome) || HasAlikeFeatures(grouping);
        if (isContradicted)
            return false;

        // No hospital explains why ids that differ only in their spelling have one outcome.
        if (grouping.Kind == GroupingKind.Spelling && IsStrong(byOutcome))
            return true;

        // A column also joins a case with her control of the same age.
        if (grouping.Kind == GroupingKind.Column && byOutcome?.Share < Grouping.MinAgreeing)
            return false;

        return ages.Exists(age => IsStrong(grouping.MeasureAgreement(age))) || HasAlikeFeatures(grouping);
    }

    /// <summary>The more groupings are tried, the more evidence one of them finds by chance.</summary>
    private bool IsStrong((double Share, double Evidence)? agreement) =>
        agreement is { Share: >= Grouping.MinAgreeing } found && found.Evidence - Math.Log(groupings.Count) >= Strong;

    private bool HasAlikeFeatures(Grouping grouping) => grouping.MeasureSpread(patients) <= MaxSpreadOfPerson;

    /// <param name="source">What joins the ids.</param>
    /// <param name="column">The column that would name the people; null for none.</param>
    private static InventoryDoubt Describe(string idColumn, string source, string? column, List<List<CheckedPatient>> groups)
    {
        var first = groups[0][0];
        var second = groups[0][1];
        var words = $"Several ids of column '{idColumn}' may be one person: {source} joins {groups.Sum(group => group.Count):N0} of them "
            + $"in {Readable.Counted(groups.Count, "group")}, such as those in lines {first.Line} and {second.Line}. "
            + "A model would then be tested on people whom it has seen, and its result would be too good.";

        // A hospital's messages name lines, and no patient.
        var shared = column is null ? "" : $", who both have {PrintableText.Of(first.ReadCell(column))}";
        var example = $"These two are {PrintableText.Of(first.Id)} and {PrintableText.Of(second.Id)}{shared}.";
        var doubt = new InventoryDoubt(words, IsStop: true)
        {
            Check = DataChecks.PatientIds,
            ForReport = "Several of the patients' ids may be of one person. If so, the model was tested on people whom it has seen, and "
                + "its figures are too good.",
            ByOption = $"{example}\nIf they are one person, add a column with each person's id to the table, and name it with --id COLUMN.",
            ByMap = "If so, add a column with each person's id to the table, and choose it as the patient's column.",
        };
        if (column is null)
            return doubt;

        return doubt with
        {
            PatientColumn = column,
            ByOption = $"{example}\nIf '{column}' names the people, use: --id {ShellWord.Quote(column)}",
            ByMap = $"If '{column}' names the people, choose it as the patient's column in the site's map, and in the slides' extraction.",
        };
    }

    [GeneratedRegex(@"\b([a\u00e2]ge|birth\w*|born|dob|alter|geburts\w*|edad|idade|et\u00e0|leeftijd)\b|\u5e74[\u9f84\u9f62]")]
    private static partial Regex Age();

    [GeneratedRegex(@"\b(sex[eo]?|gender|geschlecht)\b")]
    private static partial Regex Sex();
}
