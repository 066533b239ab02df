namespace Lamella.Simulation;

/// <summary>Gives a new local study the finished models of results that differ from it only in how the predictions are analysed.</summary>
/// <param name="cohorts">The new study's patients.</param>
internal sealed class KeptModels(Study study, IEnumerable<Cohort> cohorts)
{
    /// <summary>An arm's record comes last, because it says that the arm is finished.</summary>
    private static readonly string[] Parts =
        [PredictionsCsv.FolderName, ResultsModels.FolderName, SlidesAlone.Name, LeftOutHospitals.Name, Path.Combine("state", "arms")];

    /// <param name="earlier">Folders of results; the first that fits is taken.</param>
    public void Take(IEnumerable<string> earlier, OutputFolder folder, ISimulationProgress progress)
    {
        if (!folder.IsLocal || earlier.FirstOrDefault(HasSameModels) is not { } source)
            return;

        progress.WriteNote("Only the analyses differ from earlier results, so nothing is trained again.");
        var places = study.EachModel().Select(model => SimulatedReports.PlaceOf(study.Protocol, model.Protocol)).Prepend("").Distinct();
        foreach (var part in places.SelectMany(place => Parts.Select(part => Path.Combine(place, part))))
        {
            var from = new DirectoryInfo(Path.Combine(source, part));
            foreach (var file in from.Exists ? from.GetFiles("*-seed*") : [])
                folder.Write(Path.Combine(part, file.Name), stream => stream.Write(File.ReadAllBytes(file.FullName)));
        }
    }

    private static bool NeedsSlideScores(StudyProtocol model) => model.Plan.Methods[0].Tally!.NeedsSlideScores;

    private bool HasSameModels(string results)
    {
        // The predictions of an earlier release can lack what a report reads.
        var begun = OutputFolder.ReadIdentity(results);
        if (begun is not { IsLocal: true, ContentSha256: not null } || !File.Exists(Path.Combine(results, ResultsFile.ResultsName)))
            return false;

        try
        {
            return HasSameTraining(results, ResultsProtocol.Read(results));
        }
        catch (LamellaException)
        {
            // The present maps and table cannot be read under the earlier protocol.
            return false;
        }
    }

    /// <summary>With the earlier analyses, the study must be the earlier one, on the same content.</summary>
    private bool HasSameTraining(string results, StudyProtocol earlier)
    {
        var now = study.Protocol;
        var known = earlier.Dictionary.Select(variable => variable.Name).ToList();
        var analysedAsBefore = now with
        {
            Title = earlier.Title,
            Question = earlier.Question,
            Dictionary = now.Dictionary.RemoveAll(variable => !known.Contains(variable.Name)),
            Analyses = earlier.Analyses,
            Reporting = now.Reporting with { Verdict = earlier.Reporting.Verdict },
        };
        if (!StudyContent.IsIn(results, study.With(analysedAsBefore)))
            return false;

        var patients = cohorts.SelectMany(cohort => cohort.Patients).Select(patient => patient.Id).ToHashSet();
        return patients.SetEquals(SimulatedRosters.ListPatients(results).Select(patient => patient.Id))
            && now.EachModel().Select(NeedsSlideScores).SequenceEqual(earlier.EachModel().Select(NeedsSlideScores));
    }
}
