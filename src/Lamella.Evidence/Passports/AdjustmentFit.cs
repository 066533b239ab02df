using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>The result of fitting an adjustment of risks to a hospital's patients.</summary>
/// <param name="TrainedCount">The patients who were left out, because they trained the model.</param>
internal sealed record AdjustmentFit(RiskAdjustment Adjustment, int TrainedCount)
{
    /// <summary>Gets the adjustment if it shows a gain out of fold; otherwise null.</summary>
    [JsonIgnore]
    public RiskAdjustment? Accepted => Adjustment.AdjustedBrier < Adjustment.Brier ? Adjustment : null;

    public static string DescribeLeftOut(int trainedCount) =>
        $"The fit leaves out {Readable.Counted(trainedCount, "patient")} who trained the model.";

    public string Describe()
    {
        var verdict = Accepted is null ? "The adjustment was not put in force." : "The adjustment was put in force for later predictions.";
        var text = $"{Adjustment.Describe()} {verdict}";
        return TrainedCount == 0 ? text : $"{DescribeLeftOut(TrainedCount)} {text}";
    }
}
