namespace Lamella.Bench;

/// <summary>Prints each study's result as it ends, and sums up the run.</summary>
internal sealed class ShapesLog(TextWriter output)
{
    private readonly List<string> courses = [];
    private readonly List<StudyShape> shapes = [];
    private readonly List<double> seconds = [];
    private readonly List<ulong> failed = [];
    private readonly List<ulong> warned = [];
    private readonly List<NullAnswer> answers = [];
    private readonly List<SlideClaim> slideClaims = [];
    private readonly List<FigureError> errors = [];
    private readonly List<ExactError> exactErrors = [];
    private readonly List<PrivateCoverage> intervals = [];
    private readonly WarningRates warnings = new();

    public static string DescribeCoverage(IReadOnlyList<StudyShape> shapes)
    {
        var pairs = ShapeChoices.ListPairs().ToList();
        var covered = pairs.Count(pair => shapes.Any(shape => pair.All(shape.Has)));
        return $"{shapes.Count} seeds cover {covered} of {pairs.Count} pairs of traits.";
    }

    /// <summary>Judges a study.</summary>
    /// <returns>Whether its folder is worth keeping: it breaks a rule or makes a false claim.</returns>
    public bool Add(StudyTrail trail, double elapsedSeconds)
    {
        var shape = trail.Shape;
        shapes.Add(shape);
        seconds.Add(elapsedSeconds);
        var breaches = ShapeRules.Judge(trail);
        if (!breaches.Exists(breach => breach.Message.StartsWith(ShapeRules.Unreadable, StringComparison.Ordinal)))
        {
            errors.AddRange(FigureError.Read(trail));
            exactErrors.AddRange(ExactRule.Measure(trail));
            warnings.Add(trail);
            intervals.AddRange(PrivateCoverage.Read(trail));
        }

        courses.AddRange(MethodsRule.ListCourses(trail).Select(course => Path.GetFileName(course.Folder)));
        var nullAnswers = NullAnswer.Read(trail).ToList();
        answers.AddRange(nullAnswers);
        var claims = nullAnswers.Where(answer => answer.IsYes).Select(answer => answer.Claim).ToList();
        if (SlideClaim.Read(trail) is { } slideClaim)
            slideClaims.Add(slideClaim);

        if (InventoryRule.HasWarning(trail))
            warned.Add(shape.Seed);

        var hasFailed = breaches.Count > 0;
        output.WriteLine($"{shape.Seed} {(hasFailed ? "FAILED" : "ok")} {elapsedSeconds:0.0} s: {shape}");
        foreach (var breach in breaches)
            output.WriteLine($"  {breach}");
        foreach (var claim in claims)
            output.WriteLine($"  false claim: {claim}");
        if (hasFailed)
            failed.Add(shape.Seed);
        return hasFailed || claims.Count > 0;
    }

    public List<BenchmarkRow> Summarise(double processorSeconds)
    {
        output.WriteLine();
        output.WriteLine(DescribeCoverage(shapes));
        output.WriteLine($"Methods judged: {string.Join(", ", courses.CountBy(name => name).Select(one => $"{one.Value} {one.Key}"))}");
        foreach (var claim in answers.GroupBy(answer => answer.Claim))
            output.WriteLine($"False claims that {claim.Key}: {claim.Count(answer => answer.IsYes)} of {claim.Count()}");
        output.WriteLine($"False warnings of the inventory: {warned.Count} of {shapes.Count} {string.Join(' ', warned)}");
        foreach (var missed in intervals.Where(interval => !interval.IsCovered))
            output.WriteLine($"Seed {missed.Shape.Seed}: {missed.Low:0.000} to {missed.High:0.000} misses {missed.Truth:0.000}.");
        var ofWarnings = warnings.Summarise().ToList();
        foreach (var (row, seeds) in ofWarnings)
            output.WriteLine($"{row.Name}: {row.Value} {row.Unit} {string.Join(' ', seeds)}");
        var rates = new SlideClaimRates(slideClaims);
        foreach (var line in rates.Describe())
            output.WriteLine(line);
        var means = MeanError.List(errors);
        foreach (var mean in means.Where(mean => mean.IsJudged))
            output.WriteLine(mean.IsBiased ? $"FAILED {mean}" : $"{mean}");
        output.WriteLine($"Not judged, because too few studies have them: {means.Count(mean => !mean.IsJudged)} mean errors.");
        var excesses = FalseClaims.Judge(answers).ToList();
        foreach (var excess in excesses)
            output.WriteLine($"FAILED {excess}");
        if (failed.Count > 0)
            output.WriteLine($"Replay the failures: ./lamella bench shapes {string.Join(' ', failed)}");
        List<BenchmarkRow> rows =
        [
            BenchmarkRow.AtMost("shapes/failed", failed.Count, "studies", 0),
            BenchmarkRow.AtMost("shapes/too many false claims", excesses.Count, "groups", 0),
            BenchmarkRow.AtMost("shapes/biased figures", means.Count(mean => mean.IsBiased), "figures", 0),
            BenchmarkRow.AtMost("shapes/false warnings", warned.Count, "studies", WarningRates.GetMaxFalse(shapes.Count)),
            .. ofWarnings.Select(count => count.Row),
            .. answers.GroupBy(answer => answer.Claim).SelectMany(CountClaims),
            .. rates.ToRows(),
            .. PrivateCoverage.Summarise(intervals),
            .. ErrorPercentiles.Summarise(ShapesCommand.Name, exactErrors),
            BenchmarkRow.Plain("shapes/median time", seconds.Order().ElementAtOrDefault(seconds.Count / 2), "s"),
            BenchmarkRow.Plain("shapes/total processor time", processorSeconds, "s"),
        ];
        output.Write(RowWriter.Table(rows));
        return rows;
    }

    private static IEnumerable<BenchmarkRow> CountClaims(IGrouping<string, NullAnswer> claim)
    {
        yield return BenchmarkRow.Plain($"shapes/{claim.Key}/falsely said", claim.Count(answer => answer.IsYes), "studies");
        yield return BenchmarkRow.Plain($"shapes/{claim.Key}/untrue", claim.Count(), "studies");
    }
}
