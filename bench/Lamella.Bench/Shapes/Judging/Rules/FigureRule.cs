namespace Lamella.Bench;

/// <summary>Each figure agrees with the predictions of exactly the patients that it names.</summary>
internal sealed class FigureRule : IShapeRule
{
    public IEnumerable<string> Judge(StudyTrail trail) =>
        from results in trail.ReadAllResults().SelectMany(study => study.ListModels())
        from figure in results.Report.Figures.Concat(results.ReadSummaryTable()).Concat(results.ReadFindings()?.ListFigures() ?? [])
        from difference in Compare(figure, results, trail.Shape)
        select $"{figure} {difference}";

    private static IEnumerable<string> Compare(StatedFigure figure, ResultFolder results, StudyShape shape)
    {
        var rows = results.SelectPatients(figure);
        if (rows.Count == 0 && results.Tested.Count > 0 && results.IsFromTotals(figure))
            yield return "is about patients who have no predictions.";
        if (rows.Count == 0)
            yield break;
        var isWithin = figure.Scope == StatedFigure.Within;
        var isNoisy = results.IsFromTotals(figure);
        var parts = rows.GroupBy(row => figure.Scope == StatedFigure.MeanOfHospitals ? row.Hospital : "").ToList();

        // A figure is a mean over seeds. It takes the folds of a seed together.
        var overSeeds = parts.Average(part => part.GroupBy(row => row.Seed).Average(seed => results.Measure(seed, isWithin)));
        var allowed = isNoisy ? AllowedError.OfNoisyFigure(results.CountInformative(rows), figure.Group) : AllowedError.Rounding;
        if (isNoisy && shape.Has(Trait.Privacy))
            allowed = AllowedError.OfPrivateFigure(results.CountInformative(rows), shape, figure.Group, overSeeds ?? 0);
        bool Agrees(double? value) => value is not null && Math.Abs(value.Value - figure.Value) <= allowed;
        var isOpenlyUncertain = isNoisy && AdmitsError(figure, overSeeds, results, shape);
        if (!Agrees(overSeeds) && !isOpenlyUncertain)
            yield return $"is {figure.Value:0.000}, but the predictions give {overSeeds:0.000} (allowed: {allowed:0.000}).";

        // Within hospitals, those without two patients to compare may be left out.
        var comparable = rows.GroupBy(row => row.Hospital).Where(own => !isWithin || results.Measure(own, true) is not null).ToList();

        // Where seeds test different patients, a count is that of one seed, or that of all together.
        var fewest = comparable.Sum(own => own.CountBy(row => row.Seed).Min(seed => seed.Value));
        var most = rows.DistinctBy(row => row.Id).Count();
        var slack = isNoisy ? AllowedError.OfNoisyCount(shape, figure.Group) : 0;
        if (figure.Patients < fewest - slack || figure.Patients > most + slack)
            yield return $"names {figure.Patients} patients, but {most} have predictions.";
        if (!isWithin && (figure.Hospitals < comparable.Count || figure.Hospitals > results.Trains.Count))
            yield return $"names {figure.Hospitals} hospitals, but {comparable.Count} have predictions.";
    }

    /// <summary>
    /// In a small private study, the counts that a figure is divided by can be mostly noise, and so can the figure. Its interval must then
    /// cover that of the predictions, or chance if the patients have only one class.
    /// </summary>
    private static bool AdmitsError(StatedFigure figure, double? exact, ResultFolder results, StudyShape shape)
    {
        if (!shape.Has(Trait.Privacy) || !shape.Has(Trait.SmallStudy))
            return false;
        var target = exact ?? (shape.Has(Trait.Number) ? 0 : 0.5);
        var found = results.ReadFindings()?.ListFigures() ?? [];
        var same = found.Where(one => one.Scope == figure.Scope && Math.Abs(one.Value - figure.Value) <= AllowedError.Rounding);
        return same.Any(one => one.Low <= target && target <= one.High);
    }
}
