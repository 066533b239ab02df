namespace Lamella.Evidence;

/// <summary>Words the differential privacy of a simulation, whose noise is public.</summary>
internal sealed class ImitatedEpsilonWords(TrainingPlan plan) : EpsilonWords(plan)
{
    private readonly PrivacySpec imitated = plan.Guarantee!;

    public override string DescribeTraining(ReportModel report) =>
        $"Training imitated differential privacy with epsilon {imitated.Epsilon}, with public noise and so without a guarantee.";

    public override IEnumerable<string> ListLimits(ReportModel report) => [Simulated];

    public override string DescribeModel(ReportModel report) =>
        $"Differential privacy: none. {Simulated} The model may reveal information about single patients.";
}
