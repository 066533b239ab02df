namespace Lamella.Federation;

/// <summary>The scale of an own model's scores in an ensemble. Only survival scores lack a common one.</summary>
internal sealed record ScoreScale(double Mean, double Deviation)
{
    /// <param name="scoreTraining">Scores the patients who trained the model.</param>
    public static ScoreScale Of(TaskSpec task, Func<float[]> scoreTraining)
    {
        if (task is not SurvivalTask)
            return new ScoreScale(Mean: 0, Deviation: 1);

        var scores = scoreTraining();
        var mean = scores.Average(score => (double)score);
        var deviation = Math.Sqrt(scores.Average(score => (score - mean) * (score - mean)));
        return new ScoreScale(mean, deviation > 0 ? deviation : 1);
    }

    /// <summary>Gets the ensemble's score from that of each member.</summary>
    public static float Average(IReadOnlyList<ScoreScale> members, Func<int, float> getScore) =>
        (float)members.Select((scale, member) => (getScore(member) - scale.Mean) / scale.Deviation / members.Count).Sum();
}
