namespace Lamella.Bench;

/// <summary>The sections of a report count the same patients, and these are the eligible patients of the table.</summary>
internal sealed class CountRule : IShapeRule
{
    private const string ExternalChart = "external-flow.svg";

    public IEnumerable<string> Judge(StudyTrail trail) => trail.ReadAllResults().SelectMany(results => Judge(trail, results));

    /// <summary>A hospital that only belongs to the test set has no use for patients who are marked for training.</summary>
    private static bool TakesPart(KnownPatient patient, ResultFolder results)
    {
        if (!results.Trains.TryGetValue(patient.Hospital, out var trains))
            return false;
        return trains || !results.HasTestSet || patient.Mark is "test" or "";
    }

    private static IEnumerable<string> Judge(StudyTrail trail, ResultFolder results)
    {
        double? Find(string pattern) => ReportPage.FindNumber(results.Report.Text, pattern);
        var eligible = trail.Patients.Where(patient => patient.IsEligible && TakesPart(patient, results)).ToList();

        // The title of a single hospital's study counts only its patients.
        var hospitals = Find("# hospitals? \u00B7") ?? 1;
        if (hospitals != results.Trains.Count)
            yield return $"The title counts {hospitals} hospitals, but the protocol has {results.Trains.Count}.";
        foreach (var (section, pattern) in new[] { ("title", "\u00B7 # patients"), ("methods section", "study included # patients") })
        {
            if (Find(pattern) is { } stated && stated != eligible.Count)
                yield return $"The {section} counts {stated} patients, but {eligible.Count} are eligible.";
        }

        var slack = AllowedError.OfNoisyCount(trail.Shape);

        // A flow chart from totals says how many training hospitals it covers, but not which.
        var covered = (int?)Find(@"in the tables? of # (of \d+ )?training");
        var omitsTestSet = results.Report.Text.Contains("The test set is not counted here");
        var sizes = eligible.Where(patient => covered is null || results.Trains[patient.Hospital])
            .Where(patient => !omitsTestSet || patient.Mark != "test")
            .GroupBy(patient => patient.Hospital).Select(hospital => hospital.Count()).Order().ToList();
        var fewest = sizes.Take(covered ?? sizes.Count).Sum();
        var most = sizes.TakeLast(covered ?? sizes.Count).Sum();
        var analysed = Find("Analysed: (about )?#");

        // External hospitals can have a chart of their own, which leaves their patients out of the first.
        if (covered is null && File.Exists(Path.Combine(results.FullName, "figures", ExternalChart)))
            analysed += results.SelectGroup(StatedFigure.External).Count;
        if (analysed < fewest - slack || analysed > most + slack)
            yield return $"The flow chart counts {analysed} patients, but its hospitals have {fewest} to {most}.";

        if (Find("and # for testing") is not { } tested)
            yield break;
        // A hospital below the smallest cell signs no number, and the methods say how many did so.
        var silent = (int?)Find("# of them reported none") ?? 0;
        var predicted = results.SelectLowestSeed().CountBy(row => row.Hospital).Select(site => site.Value).Order().Skip(silent).Sum();
        if (predicted > 0 && tested != predicted)
            yield return $"The methods section counts {tested} test patients, but {predicted} have predictions.";
        if (results.Report.Figures is [var headline, ..] && headline.Patients > tested + slack)
            yield return $"The headline counts {headline.Patients} test patients, but the methods section {tested}.";
    }
}
