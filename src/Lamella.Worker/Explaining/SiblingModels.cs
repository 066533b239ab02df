namespace Lamella.Worker;

/// <summary>Puts all models of a study on one page. Each gets the same tiles, with its own scale and the patient's fold.</summary>
internal static class SiblingModels
{
    /// <param name="models">The main model, and then the hospitals' own, which the siblings replace.</param>
    public static List<ExplainedModel> AddTo(List<ExplainedModel> models, PatientsJob job, StudyUse study, ulong seed)
    {
        if (job.Siblings is not { Count: > 0 } siblings)
            return models;

        var main = models[0] with { Name = ReportFormat.Capital(study.Model!) };
        return [main, .. siblings.Select(sibling => Open(sibling, job, study with { Model = sibling.Name }, seed))];
    }

    private static ExplainedModel Open(SiblingModel sibling, PatientsJob job, StudyUse study, ulong seed)
    {
        var protocol = study.ReadModelProtocol();
        using var file = sibling.Totals is null ? null : File.OpenRead(sibling.Totals);
        var totals = file is null ? null : ColumnSums.Read(file, protocol, "The totals");
        var own = StudyPatients.Read(job, study, protocol, seed, totals, cautions: []).All.ToDictionary(patient => patient.PatientId);
        var weights = ModelFile.Read(UpdateLayout.ShapeOf(protocol), sibling.Weights);
        return new ExplainedModel(ReportFormat.Capital(sibling.Name), weights) { Protocol = protocol, IsSibling = true, Prepare = Prepare };

        Example Prepare(Example patient)
        {
            var prepared = own[patient.PatientId];
            var bag = ((PatientBag)prepared.Bag!).Of(((PatientBag)patient.Bag!).Tiles);
            return patient with { Covariates = prepared.Covariates, Bag = bag };
        }
    }
}
