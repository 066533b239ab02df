namespace Lamella.Cli;

/// <summary>Creates the jobs that show the heatmaps of a finished study or validation on this computer.</summary>
/// <param name="findData">Finds the folder at which the paths of its maps start.</param>
internal sealed class ExplainedResults(StudyProtocol protocol, string results, Func<string> findData)
{
    public string Results => results;

    /// <summary>Gets the classes of which a heatmap explains one; empty for other tasks.</summary>
    public ImmutableArray<string> Classes => (protocol.Task as MulticlassTask)?.Classes ?? [];

    /// <summary>Gets the class that is explained unless another is chosen: the one that the report calls clearest.</summary>
    public string? UsualClass =>
        Classes.IsEmpty ? null : ReportFindings.Read(results, protocol).AllFigures.SlideEffect?.Class ?? Classes[^1];

    /// <summary>Writes a page with the heatmaps of all models, and their files for QuPath, unless the folder exists.</summary>
    public async Task WriteAsync(SiteId site, string folder, bool isUnconfined, CancellationToken cancellation)
    {
        if (Directory.Exists(folder))
            return;

        var unfinished = folder + DurableFile.TemporaryExtension;
        DurableFile.Delete(unfinished);
        var arms = CreateJob(site, unfinished);
        var choices = new PageChoices { Class = UsualClass };
        var job = ExplainJobBuilder.From(arms).WithPage(PageArguments.UsualCases, regions: null, choices).Build();
        await ConfinedWorker.ApplyAsync(job with { Siblings = ListSiblings(arms) }, isUnconfined, cancellation);
        DurableFile.PlaceFolder(unfinished, folder);
    }

    /// <summary>Creates the job that writes only the files for QuPath.</summary>
    /// <param name="patients">The ids of some of the hospital's patients.</param>
    public ExplainJob CreateQuPathJob(SiteId site, ImmutableArray<string> patients, string output)
    {
        var choices = new PageChoices { Class = UsualClass, Patients = patients, IsForQuPath = true };
        var job = ExplainJobBuilder.From(CreateJob(site, output)).WithPage(patients.Length, regions: null, choices).Build();
        return job with { Slides = SlideFolders.Find(job) };
    }

    /// <summary>Creates the job that serves the heatmaps.</summary>
    /// <param name="explained">One of the <see cref="Classes"/>; null for the usual one.</param>
    public ViewerJob CreateViewerJob(SiteId site, string output, string? explained)
    {
        var arms = CreateJob(site, output);
        return new ViewerJob
        {
            Study = arms.Study,
            Map = arms.Map,
            MapFile = arms.MapFile,
            Slides = SlideFolders.Find(arms),
            Output = arms.Output,
            Seed = arms.Seed,
            Model = arms.Models[0].File,
            Totals = FindScaling(results),
            Results = arms.Results,
            Siblings = ListSiblings(arms),
            Class = explained ?? UsualClass,
        };
    }

    private static string? FindScaling(string folder)
    {
        var file = ResultsModels.ScalingOf(folder);
        return File.Exists(file) ? file : null;
    }

    private ArmsJob CreateJob(SiteId site, string output) =>
        StudyExplainer.CreateJob(Study.LoadResults(results, findData()), results, site, seed: null, output);

    private List<SiblingModel> ListSiblings(ArmsJob main)
    {
        var siblings = new List<SiblingModel>();
        foreach (var name in (protocol.Models ?? []).Select(model => model.Name))
        {
            var folder = Path.Combine(results, StudyFiles.ByModelName, name);
            if (name != main.Study.Model && TissueQuestion.ReadsTiles(protocol.ForModel(name)))
                siblings.Add(new(name, ResultsModels.FileOf(folder, ArmNames.Federated, name, main.Seed), FindScaling(folder)));
        }

        return siblings;
    }
}
