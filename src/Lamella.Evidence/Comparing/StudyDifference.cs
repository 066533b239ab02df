using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>The difference between the figures of like models in two studies, and what it means.</summary>
/// <param name="Range">Its interval; null if a figure has none, or the two measure different things.</param>
internal sealed record StudyDifference(DifferenceMeaning Meaning, double Value, Interval? Range)
{
    public const string Method = "The intervals of all differences together have a level of 95 %. A difference is paired where both "
        + "studies have predictions for the same patients, by the first seed of each. Otherwise the studies count as independent, which is "
        + "cautious. A difference within chance does not show that two models are equally good.";

    /// <summary>By how many patients two counts with noise can differ, if they are about the same patients.</summary>
    private const int CountTolerance = 8;

    /// <summary>Gets the number of patients on whom it is paired; null if the studies count as independent.</summary>
    public int? PairedPatients { get; init; }

    /// <summary>Gets whether the figures also have other patients, so that it is not their difference.</summary>
    public bool IsOfPart { get; init; }

    public bool ExceedsChance => Range?.Low > 0 || Range?.High < 0;

    /// <summary>Subtracts the first figure from the second; null if one is withheld.</summary>
    /// <param name="count">The number of differences that the reader is shown.</param>
    public static StudyDifference? Between(ComparedFigure first, ComparedFigure second, int count)
    {
        if (second.Figure.Value - first.Figure.Value is not { } value)
            return null;
        if (first.Study.Metric != second.Study.Metric)
            return new StudyDifference(DifferenceMeaning.OtherMetric, value, Range: null);
        if (DescribeOutcome(first.Study.Protocol) != DescribeOutcome(second.Study.Protocol))
            return new StudyDifference(DifferenceMeaning.OtherOutcome, value, Range: null);
        if (Pair(first, second, count) is { } paired)
            return paired;

        var meaning = HaveSamePatients(first, second) ? DifferenceMeaning.Comparable : DifferenceMeaning.OtherPatients;
        return new StudyDifference(meaning, value, GetInterval(value, first.Figure, second.Figure, count));
    }

    /// <param name="first">The name of what was subtracted.</param>
    public string Describe(string first) => Meaning switch
    {
        DifferenceMeaning.OtherMetric => $"It has another metric than {first}, so the difference means nothing.",
        DifferenceMeaning.OtherOutcome => $"It predicts another outcome than {first}, so the difference means nothing.",
        DifferenceMeaning.OtherPatients => $"{DescribeSize(first)} The patients differ, so this does not show which model is better.",
        _ => DescribeSize(first),
    };

    /// <summary>Says how large the difference is, and whether chance explains it.</summary>
    public string DescribeSize(string first)
    {
        var size = ReportFormat.Difference(Value);
        if (Range is not { } range)
            return $"The difference from {first} is {size}. An interval is missing, so it may be chance.";
        size += $" ({ReportFormat.Range(range.Low, range.High, signed: true)})";
        if (PairedPatients is { } patients)
            size += $", paired on {ReportFormat.Count(patients, "patient")}";
        if (IsOfPart)
            size += " whom both have tested";
        if (!ExceedsChance)
            return $"The difference from {first} is within chance: {size}.";
        return $"It is {(Value > 0 ? "higher" : "lower")} than {first} by more than chance: {size}.";
    }

    /// <summary>Subtracts the figures patient by patient; null without predictions for the same patients.</summary>
    private static StudyDifference? Pair(ComparedFigure first, ComparedFigure second, int count)
    {
        if (PairedPredictions.Find(first, second) is not { } pairs)
            return null;

        var factor = Math.Max(GetVarianceFactor(first), GetVarianceFactor(second));
        if (pairs.Subtract(first.Study.Protocol.Task, factor) is not { } difference)
            return null;

        var range = difference.GetInterval(GetCorrectedQuantile(count));
        return new StudyDifference(DifferenceMeaning.Comparable, difference.Value, range)
        {
            PairedPatients = pairs.First.Count,
            IsOfPart = pairs.IsPart,
        };
    }

    /// <summary>The patients of a stand-in may have been cross-validated in its own study.</summary>
    private static double GetVarianceFactor(ComparedFigure compared)
    {
        var isDevelopment = compared.IsStandIn || compared.Figure.Kind == FigureKind.Overall;
        return Estimate.GetVarianceFactor(compared.Study.Protocol, isDevelopment ? PatientGroup.Development : PatientGroup.External);
    }

    /// <summary>Applies Bonferroni's correction, because one of many differences would stand out by chance.</summary>
    private static double GetCorrectedQuantile(int count) => GetQuantile(1 - ((1 - ReportFormat.UsualLevel) / count));

    /// <summary>
    /// Uses the method of variance estimates recovery (Zou and Donner 2008), which keeps the skew of an AUC's interval: the lower margin
    /// of the difference is the root sum of squares of the second figure's lower margin and the first one's upper margin.
    /// </summary>
    private static Interval? GetInterval(double difference, ReportedFigure first, ReportedFigure second, int count)
    {
        // A bootstrap of a few perfectly ordered patients gives an interval without width, which says nothing about chance.
        var haveIntervals = first.Low < first.High && second.Low < second.High;
        if (!haveIntervals)
            return null;

        var z = GetCorrectedQuantile(count);
        var below = double.Hypot(GetStandardError(second, second.Low), GetStandardError(first, first.High));
        var above = double.Hypot(GetStandardError(second, second.High), GetStandardError(first, first.Low));
        return new Interval(difference - (z * below), difference + (z * above));
    }

    private static double GetStandardError(ReportedFigure figure, double? end) =>
        Math.Abs(end!.Value - figure.Value!.Value) / GetQuantile(figure.Level ?? ReportFormat.UsualLevel);

    private static double GetQuantile(double twoSidedLevel) => Normal.InvCDF(0, 1, (1 + twoSidedLevel) / 2);

    /// <summary>Leaves out the loss of a survival model, which is a way to train.</summary>
    public static string DescribeOutcome(StudyProtocol study) =>
        ProtocolEncoding.EncodeText(study.Task is SurvivalTask task ? new SurvivalTask(task.Time, task.Event) : study.Task);

    /// <summary>Results name no patient, so this goes by the hospitals, the criteria and the numbers.</summary>
    private static bool HaveSamePatients(ComparedFigure first, ComparedFigure second)
    {
        var tolerance = HasNoisyCount(first.Study.Protocol) || HasNoisyCount(second.Study.Protocol) ? CountTolerance : 0;
        return DescribePatients(first) == DescribePatients(second) && Math.Abs(first.Figure.Patients - second.Figure.Patients) <= tolerance;
    }

    private static bool HasNoisyCount(StudyProtocol study) =>
        !study.TestsEveryPatient;

    private static string DescribePatients(ComparedFigure row)
    {
        var study = row.Study.Protocol;
        var sites = row.Figure.Sites ?? [.. study.MainSites.Select(site => site.Value)];
        return ProtocolEncoding.EncodeText(new { sites, row.Figure.Hospitals, study.Include, study.IsEvaluation, study.Updates });
    }
}

internal enum DifferenceMeaning
{
    Comparable,
    OtherPatients,
    OtherOutcome,
    OtherMetric,
}
