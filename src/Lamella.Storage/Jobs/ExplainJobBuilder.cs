namespace Lamella.Storage;

/// <summary>Builds the job of <c>predict</c>, <c>explain</c> and <c>site explain</c>. It opens no data of patients.</summary>
/// <param name="map">The location of the patients, with paths in full.</param>
/// <param name="mapFile">The file the map was read from, for messages.</param>
internal sealed class ExplainJobBuilder(ModelSource models, SiteMap map, string mapFile, string output)
{
    private ExplainJob job = new() { Models = models, Map = map, MapFile = mapFile, Output = Path.GetFullPath(output) };

    /// <summary>Starts from a <see cref="ModelJob"/> or an <see cref="ArmsJob"/>.</summary>
    /// <exception cref="ArgumentException">The job is of another type.</exception>
    public static ExplainJobBuilder From(CasesJob job)
    {
        (ModelSource Models, StudyUse? Study) given = job switch
        {
            ModelJob model => (new PassportModel(model.Passport, model.OwnModel), model.Study),
            ArmsJob arms => (arms.ToModels(), arms.Study),
            _ => throw new ArgumentException($"Unknown job: {job.GetType().Name}.", nameof(job)),
        };
        return new ExplainJobBuilder(given.Models, job.Map, job.MapFile, job.Output).ForTestPatients(given.Study)
            .WithPage(job.Cases, job.Regions, job.Choices).WithSlides(job.Slides);
    }

    /// <summary>Uses only the hospital's test patients of the models' study.</summary>
    /// <param name="study">The hospital's part in that study; null: all patients are used.</param>
    public ExplainJobBuilder ForTestPatients(StudyUse? study) => Set(job with { Study = study });

    /// <summary>Adds the page of cases.</summary>
    /// <param name="cases">The maximum number of patients on it.</param>
    /// <param name="regions">The folder of drawn regions, without which results are also given; null for none.</param>
    public ExplainJobBuilder WithPage(int cases, string? regions, PageChoices choices) =>
        Set(job with { Cases = cases, Regions = regions, Choices = choices });

    /// <summary>Adds the folders of the original slides, for their pictures.</summary>
    public ExplainJobBuilder WithSlides(ImmutableArray<string> folders) => Set(job with { Slides = folders });

    /// <summary>Marks the output, so that the purge of any of these studies deletes it.</summary>
    /// <param name="studies">The hashes of their protocols.</param>
    public ExplainJobBuilder PurgedWith(ImmutableArray<string> studies) => Set(job with { PurgedWith = studies });

    /// <summary>Gets the job. Without a page, its worker sees no slides.</summary>
    public ExplainJob Build() => job.Cases > 0 ? job : job with { Slides = [] };

    private ExplainJobBuilder Set(ExplainJob changed)
    {
        job = changed;
        return this;
    }
}
