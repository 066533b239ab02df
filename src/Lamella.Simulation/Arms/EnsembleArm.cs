namespace Lamella.Simulation;

/// <summary>
/// Averages the local models' probabilities or values. Survival scores have no common scale, so they are first standardised with mean and
/// standard deviation over each site's training patients.
/// </summary>
internal static class EnsembleArm
{
    /// <summary>Writes the ensemble's predictions and record under a seed, unless they exist.</summary>
    public static void Score(StudyProtocol protocol, ulong seed, StudyData data, OutputFolder folder)
    {
        var key = new ArmKey(ArmNames.Ensemble, null, seed);
        if (!data.Trains(key) || File.Exists(folder.PathOf(ArmRunner.RecordFile(key))))
            return;
        var locals = data.Training.Select(s => new ArmKey(ArmNames.Local(s.Site.Id), null, seed)).Where(data.Trains)
            .Select(folder.ReadPredictions).ToList();
        var scales = locals.ConvertAll(local => ScoreScale.Of(protocol.Task,
            () => [.. local.TrainingRows(local.ArmId.Site!.Value).Select(row => row.Scores[0])]));
        var rows = locals[0].Rows.Select((row, i) => row with
        {
            Scores = [.. row.Scores.Select((_, output) => ScoreScale.Average(scales, member => locals[member].Rows[i].Scores[output]))],
        });
        PredictionsCsv.Write(Path.Combine(folder.FullName, PredictionsCsv.FolderName), new PredictionTable(key.Arm, null, seed, [.. rows]),
            protocol.Task);
        folder.Write(ArmRunner.RecordFile(key), new ArmRecord(key, 0, 0, null, [], RunStatus.Completed, [], []).Write);
    }
}
