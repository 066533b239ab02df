namespace Lamella.Evidence;

/// <summary>Gives the points of a group's curves, from its totals by range of score.</summary>
internal interface ICurvePoints
{
    /// <summary>Groups that are closed when they reach a seventh of the patients end with about a fifth.</summary>
    const int MaxGroups = 7;

    /// <summary>Gets the ROC curve of an output, with a point at each border between two ranges.</summary>
    ImmutableArray<PlotPoint> GetRoc(int output);

    /// <summary>Gets the share of the patients who have an output's class, and their mean predicted probability.</summary>
    (double Observed, double Predicted) ReadShares(int output);

    IEnumerable<PlotPoint> ReadDecisionCurve();

    /// <summary>Gets the observed share of positive patients, and their mean predicted probability, in each group.</summary>
    IEnumerable<CalibrationGroup> ReadCalibration(int output);

    /// <summary>Gets the mean outcome against the mean prediction of each group, both in the declared scale.</summary>
    IEnumerable<MeanGroup> ReadMeans();
}

/// <summary>The mean prediction and the mean measured number of some patients.</summary>
internal readonly record struct MeanGroup(double Predicted, double Measured, double Patients);
