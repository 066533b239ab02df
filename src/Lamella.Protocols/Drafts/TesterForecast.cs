namespace Lamella.Protocols;

/// <summary>Says what the guarantee costs the hospitals that only test a model.</summary>
internal static class TesterForecast
{
    /// <param name="study">It has <see cref="StudyProtocol.ExternalPrivacy"/>.</param>
    public static string Describe(StudyProtocol study)
    {
        const int Rarest = 50;
        var noise = study.Plan.Methods[0].Tally!.FindPrivate(PatientGroup.External)!.GetNoiseInPatients() / Rarest;
        var (metric, counted) = study.Task switch
        {
            SurvivalTask => ("C-index", "events"),
            RegressionTask => ("R\u00b2", "patients"),
            BinaryTask or MulticlassTask => ("AUC", "patients of the rarest class"),
        };
        return $"The hospitals that only test have differential privacy, and need no agreement. Each of their patients spends epsilon "
            + $"{study.ExternalPrivacy!.Epsilon} of a budget that starts at {StartingPolicy.Value.Budget}. With {Rarest} {counted} in all, "
            + $"the noise on the {metric} has a standard deviation of about {noise:0.000}; twice as many halve it.";
    }
}
