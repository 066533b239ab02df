namespace Lamella.Worker;

/// <summary>Applies a trained model to a hospital's patients.</summary>
internal static class ModelHandler
{
    /// <exception cref="LamellaException">The model or the patients' data are invalid.</exception>
    public static ModelApplied Run(ModelJob job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        CaseBook.RequireFolder(job.Output);
        var passport = PassportFolder.Open(job.Passport);
        var model = TrainedModel.Open(passport);
        var protocol = model.Protocol;
        List<string> without = [], cautions = passport.ProvesIdentity ? [] : [ModelPassport.SimulationNotice];
        var archive = job.Study is { } use ? StudyPatients.Read(job, use, protocol, model.Seed, model.Totals)
            : new SiteExamples([], []) { Test = model.Read(job.Map, job.MapFile, without, cautions) };
        var patients = archive.Test;
        var shape = UpdateLayout.ShapeOf(protocol);
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training, bags: bags);
        var scores = OutputScores.Of(protocol.Task, trainer.Predict(model.Weights, patients, cancellation));
        var unlike = patients.Select(p => TrainedModel.IsUnlike(protocol, p)).ToArray();
        DurableFile.ReplaceText(Path.Combine(job.Output, ModelJob.Predictions),
            string.Concat(Lines(protocol.Task, patients, scores, unlike).Select(line => line + "\n")));
        var hasPage = job.Cases > 0 && protocol.Inputs.Bags is { Kind: BagKind.Tiles };
        if (hasPage)
        {
            List<ExplainedModel> models = [new("Federated", model.Weights)];
            if (job.OwnModel is { } own)
                models.Add(new("This hospital alone", ModelFile.Read(shape, own, isShared: false, model.Seed)));
            cautions.AddRange(CasesHandler.WritePage(job, protocol, models, archive, job.Study?.Site, progress, cancellation));
        }

        return new ModelApplied(patients.Count, unlike.Contains(null) ? null : unlike.Count(u => u is true), hasPage)
        {
            WithoutSlides = without.Count,
            ExampleWithoutSlides = without.FirstOrDefault(),
            Cautions = [.. cautions],
        };
    }

    private static IEnumerable<string> Lines(TaskSpec task, IReadOnlyList<Example> patients, float[] scores, bool?[] unlike)
    {
        IEnumerable<string> columns = task switch
        {
            MulticlassTask several => several.Classes.Select(c => $"probability of {c}"),
            BinaryTask binary => [$"probability of {binary.PositiveName}"],
            SurvivalTask => ["risk score"],
            _ => [task.OutcomeVariables[0]],
        };
        yield return Line(["patient", .. columns, "slides unlike the study's"]);
        for (var i = 0; i < patients.Count; i++)
            yield return Line([patients[i].PatientId,
                .. scores[(i * task.Outputs)..((i + 1) * task.Outputs)].Select(s => s.ToString("0.######")),
                unlike[i] switch { true => "yes", false => "no", null => "not checked" }]);

        static string Line(IEnumerable<string> cells) => string.Join(',', cells.Select(CsvCell.Write));
    }
}
