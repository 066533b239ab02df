namespace Lamella.Federation;

/// <summary>Measures what a hospital signs about the own models that it has received, and about their ensemble.</summary>
/// <param name="model">The protocol of the tested model.</param>
/// <param name="federated">The hospital's test patients, with the federated model's scores.</param>
/// <param name="draws">The hospital's secret draws.</param>
internal sealed class RivalFigures(StudyProtocol model, SiteId site, ScoredPatients federated, DrawSource draws)
{
    /// <summary>Measures at a hospital that trains. The federated model has trained here, so it is not compared with another's.</summary>
    public ImmutableArray<RivalFigure> MeasureAtTrainer(IReadOnlyList<RivalScores> rivals)
    {
        if (IsSmall())
            return [];

        var figures = new List<RivalFigure>();
        foreach (var rival in rivals)
        {
            var isOwn = rival.Arm == ArmNames.Local(site);
            var gain = isOwn || rival.Arm == ArmNames.Ensemble ? Compare([rival], PatientGroup.Development) : null;
            figures.Add(new RivalFigure(rival.Arm, isOwn ? null : Measure(rival.Scores), gain));
        }

        return [.. figures];
    }

    /// <summary>Measures at a hospital that only tests: each rival, and the mean of the own models.</summary>
    public ImmutableArray<RivalFigure> MeasureAtTester(IReadOnlyList<RivalScores> rivals)
    {
        const PatientGroup Group = PatientGroup.External;
        if (IsSmall() || Compare(rivals.Where(rival => rival.Arm != ArmNames.Ensemble), Group) is not { } overMean)
            return [];

        var figures = rivals.Select(rival => new RivalFigure(rival.Arm, Measure(rival.Scores), Compare([rival], Group)));
        return [.. figures, new RivalFigure(ArmNames.OwnModels, Metric: null, overMean)];
    }

    private static PairedGain Round(double gain, double error) =>
        new(Math.Round(gain, ScoredMetric.Decimals), Math.Round(error, ScoredMetric.Decimals));

    private bool IsSmall() => MinimumCell.GetSuppressionReason(model.Task, federated, model.Reporting.MinimumCell) is not null;

    private ScoredMetric? Measure(float[] scores)
    {
        var patients = new ScoredPatients(federated.Outcome, scores, federated.Outputs, federated.Time)
        {
            Groups = ScopeScores.JoinsFolds(model) ? [] : federated.Groups,
        };
        var seed = draws.GetBootstrapSeed(model.Seeds.Min());
        return patients.AllFinite ? ScopeScores.MeasureUnsuppressed(model, patients, seed, ScopeNames.Site(site)).Round() : null;
    }

    /// <summary>Measures the federated model's figure minus the mean figure of some rivals.</summary>
    private PairedGain? Compare(IEnumerable<RivalScores> rivals, PatientGroup group)
    {
        if (PatientMetric.Compare(model.Task, federated, [.. rivals.Select(rival => rival.Scores)]) is not { } gain)
            return null;

        var widened = (gain with { VarianceFactor = Estimate.GetVarianceFactor(model, group) }).WidenForFewPatients();
        return Round(gain.Value, widened.StandardError);
    }
}

/// <summary>A rival's scores of a hospital's test patients, [patients, outputs].</summary>
internal sealed record RivalScores(string Arm, float[] Scores)
{
    /// <summary>Gets the ensemble of some own models.</summary>
    public static RivalScores Average(List<RivalScores> members, List<ScoreScale> scales) =>
        new(ArmNames.Ensemble, [.. members[0].Scores.Select((_, i) => ScoreScale.Average(scales, member => members[member].Scores[i]))]);
}
