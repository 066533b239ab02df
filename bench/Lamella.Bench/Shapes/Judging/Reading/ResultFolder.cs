using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The results of one model: its report, its tables and its predictions.</summary>
/// <param name="simulated">The folder with the predictions.</param>
internal sealed class ResultFolder(string folder, string simulated, StudyShape shape)
{
    public string FullName => folder;

    public ReportPage Report => field ??= new ReportPage(FindJudgedFile("report.html"));

    public List<TestedPatient> Tested => field ??= TestedPatient.ReadAll(simulated, "federated");

    /// <summary>Gets the hospitals that the protocol names, each with whether it trains.</summary>
    public Dictionary<string, bool> Trains => field ??= Regex.Matches(Protocol, @"\bid: ([\w-]+),.*?\brole: (\w+)")
        .ToDictionary(site => site.Groups[1].Value, site => site.Groups[2].Value == "train");

    /// <summary>Gets whether the figures over several hospitals come from totals, which cover the lowest seed.</summary>
    public bool HasTotals => File.Exists(Path.Combine(folder, "totals.csv")) && Protocol.Contains("secureAggregation:")
        && !Report.Text.Contains("This report has no totals");

    /// <summary>Gets whether the table's test patients are held out beside a cross-validation.</summary>
    public bool HasTestSet => Protocol.Contains("testSet: true");

    /// <summary>Gets whether the model is the private network, which tests only held-out patients.</summary>
    public bool TestsOnlyHeldOut => Protocol.Contains("head: linear-attention") && Protocol.Contains("privacy:");

    /// <summary>Gets the share of the training hospitals' patients that secret lots hold out; null if there are no such lots.</summary>
    public double? SecretShare => TestsOnlyHeldOut && Regex.Match(Protocol, @"testShare: ([\d.]+)") is { Success: true } stated
        ? double.Parse(stated.Groups[1].Value)
        : null;

    public bool IsCrossValidated => Protocol.Contains("kind: cross-validation");

    /// <summary>Gets the range of a numeric outcome in the totals; null if the report states none.</summary>
    public ClippedRange? Clipping => ClippedRange.Read(Report.Text, Protocol);

    private string OutsideTestSet => field ??= Regex.Match(Protocol, @"outsideTestSet: \[.*?\]").Value;

    private string Protocol => field ??= File.ReadAllText(Path.Combine(folder, "protocol.yaml"));

    /// <returns>Null if the folder has no report.</returns>
    public static ResultFolder? Read(string folder, string simulated, StudyShape shape) =>
        File.Exists(Path.Combine(folder, "report.html")) ? new ResultFolder(folder, simulated, shape) : null;

    /// <summary>Lists these results, and those of each model of a study with several.</summary>
    public IEnumerable<ResultFolder> ListModels()
    {
        yield return this;
        var models = new DirectoryInfo(Path.Combine(folder, "by-model"));
        foreach (var model in models.Exists ? models.GetDirectories() : [])
            yield return new ResultFolder(model.FullName, Path.Combine(simulated, models.Name, model.Name), shape);
    }

    /// <summary>Reads what each hospital's own model predicts for that hospital's patients.</summary>
    public List<TestedPatient> ReadOwnPredictions() =>
        [.. Trains.Keys.SelectMany(own => TestedPatient.ReadAll(simulated, $"local-{own}").Where(row => row.Hospital == own))];

    public IEnumerable<StatedFigure> ReadSummaryTable() =>
        from row in PlainCsv.Read(Path.Combine(folder, "summary.csv"))
        where row["arm"] == "federated" && row["metric"] is "auc" or "cindex" or "r2" && row["mean"].Length > 0
        select new StatedFigure("summary.csv", row["scope"], double.Parse(row["mean"])) { Patients = double.Parse(row["patients"]) };

    /// <summary>Reads findings.json; null for results without that file.</summary>
    public FindingsJson? ReadFindings()
    {
        var file = FindJudgedFile("findings.json");
        return File.Exists(file) ? new FindingsJson(file) : null;
    }

    /// <summary>Selects the predictions of the patients whom a figure names; empty if it does not say who they are.</summary>
    public List<TestedPatient> SelectPatients(StatedFigure figure)
    {
        if (figure.Scope.StartsWith(StatedFigure.HospitalPrefix, StringComparison.Ordinal))
            return SelectHospital(figure.Scope[StatedFigure.HospitalPrefix.Length..]);
        if (IsFromTotals(figure))
            return SelectGroup(figure.Group).FindAll(row => figure.Sites?.Contains(row.Hospital) is not false);
        var group = figure.Scope == StatedFigure.MeanOfHospitals ? StatedFigure.Overall : figure.Group;
        var all = Tested.FindAll(row => !HasTestSet || GetGroup(row) == group);
        if (figure.Sites is { } named)
            return all.FindAll(row => named.Contains(row.Hospital));
        var inside = all.FindAll(row => Trains[row.Hospital]);

        // "All patients" are those of the training hospitals or those of all hospitals; the stated number tells which.
        double GetDistance(List<TestedPatient> rows) => Math.Abs(rows.DistinctBy(row => row.Id).Count() - (figure.Patients ?? 0));
        return figure.Scope switch
        {
            StatedFigure.Overall => inside.Count > 0 && GetDistance(inside) <= GetDistance(all) ? inside : all,
            StatedFigure.Within => inside,
            StatedFigure.TestSet => all,
            StatedFigure.External => all.FindAll(row => !Trains[row.Hospital]),
            _ => [],
        };
    }

    public bool IsFromTotals(StatedFigure figure) => HasTotals && StatedFigure.Groups.Contains(figure.Group);

    /// <summary>Gets the scope of a patient's group. A later validation has one group, which is all its patients.</summary>
    public string GetGroup(TestedPatient row)
    {
        if (row.IsOutOfFold || !Trains.ContainsValue(true))
            return StatedFigure.Overall;
        if (HasTestSet && !OutsideTestSet.Contains(row.Hospital))
            return StatedFigure.TestSet;
        return Trains[row.Hospital] ? StatedFigure.Overall : StatedFigure.External;
    }

    /// <summary>Selects a group's predictions under the lowest seed.</summary>
    public List<TestedPatient> SelectGroup(string group)
    {
        var hospitals = SelectLowestSeed().Where(row => GetGroup(row) == group).GroupBy(row => row.Hospital).ToList();

        // Two hospitals cannot hide a tiny one. Its held-out patients may be left out, if the report says so.
        var minimum = ReportPage.FindNumber(Report.Text, "lack a hospital with fewer than # patients");
        if (group != StatedFigure.Overall && hospitals.Count <= 2)
            hospitals.RemoveAll(hospital => hospital.Count() < minimum);
        return [.. hospitals.SelectMany(hospital => hospital)];
    }

    public List<TestedPatient> SelectLowestSeed() => [.. Tested.GroupBy(row => row.Seed).MinBy(seed => seed.Key)?.ToList() ?? []];

    /// <summary>Counts those who decide a figure's precision: the rarest class, the events, or half of those with a number.</summary>
    public int CountInformative(List<TestedPatient> rows)
    {
        if (shape.Has(Trait.Number) || rows.Count == 0)
            return rows.Count / 2;
        if (shape.Has(Trait.Survival))
            return rows.Count(row => row.Outcome == 1);
        return Enumerable.Range(0, Math.Max(2, rows[0].Scores.Count)).Min(outcome => rows.Count(row => row.Outcome == outcome));
    }

    /// <summary>Computes the study's metric on some predictions.</summary>
    public double? Measure(IEnumerable<TestedPatient> rows, bool isWithinHospitals)
    {
        var strata = rows.GroupBy(row => isWithinHospitals ? row.Hospital : "").Select(stratum => stratum.ToList()).ToList();
        if (shape.Has(Trait.Number))
            return PlainMetrics.RSquared(strata, isWithinHospitals);
        return PlainMetrics.Concordance(strata, isWithinHospitals);
    }

    /// <summary>A study on one computer must be exact, and has its exact figures in the members' files.</summary>
    private string FindJudgedFile(string name)
    {
        var ofMembers = Path.Combine(folder, $"members-{name}");
        var isExact = File.Exists(ofMembers) && new FindingsJson(Path.Combine(folder, "findings.json")).IsLocal;
        return isExact ? ofMembers : Path.Combine(folder, name);
    }

    /// <summary>A hospital that has both folds and test patients gives its own figure for the folds.</summary>
    private List<TestedPatient> SelectHospital(string hospital)
    {
        var own = Tested.FindAll(row => row.Hospital == hospital);
        return own.Exists(row => row.IsOutOfFold) ? own.FindAll(row => row.IsOutOfFold) : own;
    }
}
