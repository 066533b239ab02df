using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Collects what a study's files say about numbers of patients. A count with noise is no equation, and is left out.</summary>
/// <param name="isRetraining">Whether the study also has the new patients.</param>
internal sealed class PublishedCounts(AuditedConsortium consortium, bool isRetraining)
{
    private readonly HashSet<string> exactGroups = [];
    private readonly HashSet<string> ownIntervals = [];

    public List<StatedCount> Counts { get; } = [];

    /// <summary>Gets the statements that give a hospital's outcomes away without any count.</summary>
    public List<string> Sentences { get; } = [];

    private string Positive => consortium.Outcomes[1];

    /// <summary>Reads the public files, passport.json and the card. The figures' files are copies from the report.</summary>
    public PublishedCounts ReadFolder(string folder)
    {
        var findings = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "findings.json")))!;
        foreach (var group in List(findings["groups"]))
            ReadGroup(group);
        foreach (var effects in List(findings["effects"]).Where(effects => effects["isExact"] is not null))
            ReadEffects(effects);
        foreach (var summary in List(findings["comparisons"]!["summaries"]))
            ReadFigure(summary, "mean");
        Add(Select(consortium.Hospitals), findings["patients"]);

        ReadPage(Path.Combine(folder, "report.html"));
        ReadPage(Path.Combine(folder, "passport", "card.html"));
        ReadPassport(JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "passport", "passport.json")))!);
        var subgroups = Path.Combine(folder, "subgroups.csv");
        foreach (var row in File.Exists(subgroups) ? PlainCsv.Read(subgroups) : [])
        {
            if (exactGroups.Contains(row["hospitals"].Replace("training", "development")))
                AddSize(SelectLevel(SelectGroup(row["hospitals"]), row["variable"], row["group"]), row["patients"], row["events"]);
        }

        foreach (var row in PlainCsv.Read(Path.Combine(folder, "patients.csv")))
        {
            foreach (var (head, cell) in row.Skip(1))
                AddTableRow(SelectColumn(head), row[""], cell);
        }

        if (consortium is { IsLocal: true, IsSurvival: true })
            ReadSurvival(Path.Combine(folder, "survival.csv"));
        return this;
    }

    /// <summary>Reads the tables and sentences of a report or a card.</summary>
    public PublishedCounts ReadPage(string file)
    {
        var page = new ReportPage(file);
        foreach (var (label, head, cell) in page.ListCells())
        {
            if (consortium.Hospitals.Contains(label))
                AddHospitalCell(Select([label]), head, cell);
            else if (label == "Total" && head == "Patients")
                Add(Select(consortium.Hospitals), cell);
            else if (head.Replace(" (external)", "") is var hospital && consortium.Hospitals.Contains(hospital))
                AddColumnCell(Select([hospital]), label, cell);
            else if (head is "All hospitals" or "All patients" or "Training patients" or "External hospitals")
                AddTableRow(SelectGroup(head), label, cell);
        }

        Add(Select(consortium.Hospitals), ReportPage.FindNumber(page.Text, "(included|\u00B7) # patients"));
        if (consortium.External.Length == 1)
            Add(SelectGroup("external"), ReportPage.FindNumber(page.Text, "With # patients, little"));
        var members = consortium.Patients.Where(patient => isRetraining || !patient.IsNew);
        var trained = members.Where(patient => !consortium.External.Contains(patient.Hospital)).ToLookup(patient => patient.Outcome);
        var rarest = consortium.IsSurvival ? Positive : consortium.Outcomes.MinBy(outcome => trained[outcome].Count());
        Add(SelectGroup("") with { Outcome = rarest }, ReportPage.FindNumber(page.Text, @"are few: #(\.| in the training)"));
        const string SharedOutcome = "no two patients have different outcomes|have the same (outcome|class|event)|few of them differ in";
        if (Regex.Match(page.Text, SharedOutcome) is { Success: true } said)
            Sentences.Add($"In words: {said}.");
        return this;
    }

    private static IEnumerable<JsonNode> List(JsonNode? array) => array?.AsArray().OfType<JsonNode>() ?? [];

    private static PatientCell SelectLevel(PatientCell all, string variable, string label)
    {
        if (variable == "grade" || label == "missing")
            return all with { Variable = variable, Level = label };
        var cut = Regex.Match(label, @"[\d.]+");
        return all with { Variable = $"{variable} {cut}", Level = label.Contains("below") ? "below" : "above" };
    }

    private PatientCell Select(string[] hospitals) => new(isRetraining ? null : false, hospitals);

    private PatientCell SelectGroup(string name)
    {
        var isExternal = name.StartsWith("external", StringComparison.OrdinalIgnoreCase);
        var hospitals = consortium.ListGroup(isExternal);
        if (!isExternal || hospitals.Length != 2 || consortium.IsLocal)
            return Select(hospitals);

        // The report says that the totals of two external hospitals leave out a tiny one.
        var analysed = consortium.Patients.Where(one => one.Outcome != AuditedPatient.Excluded && (isRetraining || !one.IsNew));
        return Select([.. hospitals.Where(hospital => analysed.Count(one => one.Hospital == hospital) >= 5)]);
    }

    /// <summary>A column of the table of patients has a group, or the patients with one outcome.</summary>
    private PatientCell SelectColumn(string head) =>
        head.Split(": ") is ["outcome", var outcome] ? SelectGroup("") with { Outcome = outcome } : SelectGroup(head);

    /// <summary>Adds a value that reads like "12", "12 (8 %)" or "1 to 4". Anything else states no count.</summary>
    private void Add(PatientCell cell, object? value)
    {
        var match = Regex.Match($"{value}", @"^(?<end>\d+)( to (?<end>\d+))?( \(.*%\))?$");
        var ends = match.Groups["end"].Captures;
        if (match.Success)
            Counts.Add(new StatedCount(cell, int.Parse(ends[0].Value), int.Parse(ends[^1].Value)));
    }

    private void AddSize(PatientCell cell, object? patients, object? events)
    {
        Add(cell, patients);
        Add(cell with { Outcome = Positive }, events);
    }

    private void AddHospitalCell(PatientCell hospital, string head, string cell)
    {
        if (consortium.Outcomes.Contains(head))
            Add(hospital with { Outcome = head }, cell);
        else if (head.StartsWith("Excluded", StringComparison.Ordinal))
            Add(hospital with { Outcome = AuditedPatient.Excluded }, cell);
        else if (head.EndsWith("patients", StringComparison.OrdinalIgnoreCase) && cell != "0")
            Add(hospital, cell);
    }

    private void AddColumnCell(PatientCell hospital, string label, string cell)
    {
        if (label == "Patients")
            Add(hospital, cell);
        else
            AddTableRow(hospital, label, cell);
    }

    private void AddTableRow(PatientCell all, string label, object? count)
    {
        if (label.Replace(", missing", ": missing").Split(": ") is [var variable, var level])
            Add(variable == "outcome" ? all with { Outcome = level } : SelectLevel(all, variable, level), count);
    }

    private void ReadGroup(JsonNode group)
    {
        var all = SelectGroup($"{group["group"]}");
        Add(all, group["flow"]?["analysed"]);
        var within = List(group["figures"]).FirstOrDefault(figure => $"{figure["kind"]}" == "within-hospitals");
        if ((int?)within?["hospitals"] < (int?)group["flow"]?["hospitals"])
            Sentences.Add("In words: the figure within hospitals lacks a hospital.");
        if (group["isExact"] is null)
            return;

        exactGroups.Add($"{group["group"]}");
        var hasNoise = group["totals"]!["hidesOutcomes"] is not null;
        if (!hasNoise && !$"{group["curves"]!["absence"]}".Contains("earlier study"))
            ownIntervals.Add($"{group["group"]}");
        var excluded = List(group["flow"]!["excluded"]).First(patients => $"{patients["reason"]}" == "no outcome");
        Add(all with { Outcome = AuditedPatient.Excluded }, excluded["patients"]);
        foreach (var (outcome, count) in consortium.Outcomes.Zip(List(group["outcomes"])))
            Add(all with { Outcome = outcome }, count);
        foreach (var row in List(group["countedCharacteristics"]))
            AddTableRow(all, $"{row["summary"]!["label"]}", $"{row["patients"]?["low"]} to {row["patients"]?["high"]}");

        var curves = group["curves"]!;
        if ((double?)curves["prevalence"] is { } prevalence)
            Add(all with { Outcome = Positive }, Math.Round(prevalence * (double)group["flow"]!["analysed"]!));
        foreach (var rates in List(curves["rates"]))
        {
            var outcome = consortium.Outcomes.Length > 2 ? $"{rates["name"]}" : Positive;
            Add(all with { Outcome = outcome }, (double?)rates["counts"]?["truePositives"] + (double?)rates["counts"]?["falseNegatives"]);
        }
    }

    private void ReadEffects(JsonNode effects)
    {
        var all = SelectGroup($"{effects["group"]}");
        var complete = all with { Variable = "marker", Level = "known" };
        foreach (var term in List(effects["alone"]))
            AddSize($"{term["name"]}" == "marker" ? complete : all, term["size"]?["patients"], term["size"]?["events"]);
        foreach (var term in List(effects["adjusted"]).Where(term => $"{term["name"]}" == "marker"))
            AddSize(complete, term["size"]?["patients"], term["size"]?["events"]);
        foreach (var term in List(effects["riskGroups"]))
            AddSize(all, term["size"]?["patients"], term["size"]?["events"]);

        var curves = List(effects["curves"]).ToList();
        if (effects["hasExactCurves"] is null || curves.Count == 0)
            return;
        Add(all with { Outcome = Positive }, curves.Select(curve => (int?)curve["size"]!["events"]).Aggregate((sum, one) => sum + one));
        var byTime = curves.SelectMany(curve => List(curve["points"]).Skip(1)).GroupBy(point => (double)point["time"]!);
        foreach (var points in byTime.Where(points => points.Count() == curves.Count))
            Add(SelectLevel(all, "months", $"{points.Key + 1e-4}"), points.Sum(point => (double)point["atRisk"]!));
    }

    /// <summary>Finds the steps of a curve at which only a few patients leave. Such a step dates their events.</summary>
    private void ReadSurvival(string file)
    {
        var rows = PlainCsv.Read(file).ToList();
        foreach (var (before, after) in rows.Zip(rows.Skip(1)).Where(pair => pair.First["group"] == pair.Second["group"]))
        {
            var leaving = double.Parse(before["atRisk"]) - double.Parse(after["atRisk"]);
            if (leaving is > 0 and < CellAudit.MinCell)
                Sentences.Add($"In survival.csv: {leaving} of {after["group"]} leave at {after["time"]}.");
        }
    }

    private void ReadPassport(JsonNode passport)
    {
        foreach (var result in List(passport["results"]).Where(result => $"{result["name"]}" is "auc" or "cindex"))
            ReadFigure(result, "value");
        foreach (var (hospital, patients) in List(passport["rounds"]).SelectMany(round => round["patients"]!.AsObject()))
            AddHospitalCell(Select([hospital]), "Patients", $"{patients}");
    }

    private void ReadFigure(JsonNode figure, string valueKey)
    {
        var scope = $"{figure["scope"]}";
        var isHospital = scope.StartsWith("site:", StringComparison.Ordinal);
        var patients = (int)figure["n"]!;
        if (patients == 0 || !(isHospital || scope is "pooled" or "external"))
            return;
        var cell = isHospital ? Select([scope["site:".Length..]]) : SelectGroup(scope);
        Add(cell, patients);
        if (Positive != "yes" || figure["low"] is null)
            return;

        // An interval that noise has widened, or that rests on other sizes, does not describe these patients.
        var isSimulatedArm = $"{figure["arm"]}" is "pooled" or "ensemble";
        if (!isHospital && !isSimulatedArm && !ownIntervals.Contains(scope.Replace("pooled", "development")))
            return;
        var auc = (double)figure[valueKey]!;
        var low = (double)figure["low"]!;
        var positives = InvertedInterval.ListPositives(auc, low, (double)figure["high"]!, patients, consortium.IsLocal);
        if (positives.Count > 0)
            Counts.Add(new StatedCount(cell with { Outcome = Positive }, positives[0], positives[^1]));
    }
}
