namespace Lamella.Worker;

/// <summary>Answers the viewer's questions about one study. Patients and slides are opened when a question needs them.</summary>
internal sealed class ViewerSession : IDisposable
{
    private readonly ServedSlides slides;
    private readonly Lazy<ServedCases> cases;
    private readonly Lazy<NewPatients> others;

    public ViewerSession(ViewerJob job)
    {
        using var store = job.Store is { } place ? SlideStore.OpenForReading(place) : null;
        var files = SlideFiles.Of(store, job.Map.Placed, new SlideLocator(job.Scratch));
        (Name, slides) = (job.Session, new ServedSlides(files));
        others = new(() => new NewPatients(job), LazyThreadSafetyMode.PublicationOnly);
        cases = new(() => new ServedCases(job, job.Passport is null ? null : others.Value, files, slides),
            LazyThreadSafetyMode.PublicationOnly);
    }

    /// <summary>Gets the <see cref="JobSpec.Session"/> of the jobs that it can answer.</summary>
    public string Name { get; }

    /// <exception cref="LamellaException">The patient or picture does not exist, or the data are invalid.</exception>
    public JsonElement Answer(ViewerQuestion question, Action<JobProgress> progress, CancellationToken cancellation) =>
        JsonSerializer.SerializeToElement<object>((object?)(question switch
        {
            ListCases => cases.Value.List(progress, cancellation),
            ListPredictions => others.Value.Predict(cancellation),
            ShowCase shown => cases.Value.Show(shown.Patient, cancellation),
            ScoreRegion region => cases.Value.Score(region),
            RenderSlide image => slides.Render(image, image.Slide, slide => slide.Render(image.Level, image.Column, image.Row)),
            RenderTile tile => slides.Render(tile, tile.Slide, slide => slide.RenderSquare(tile.X, tile.Y, tile.Side, tile.Pixels)),
            _ => throw new ArgumentException($"Unknown question: {question.GetType().Name}.", nameof(question)),
        }) ?? false, CaseBookFolder.Format);

    public void Dispose()
    {
        slides.Dispose();
        if (cases.IsValueCreated)
            cases.Value.Dispose();
    }

    /// <summary>Answers <see cref="SaveLists"/>.</summary>
    public PredictionCounts Save(string folder, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var predictions = others.Value.Predict(cancellation);
        DurableFile.ReplaceText(Path.Combine(folder, ModelJob.Predictions), predictions.ToCsv());
        Write(SaveLists.Predictions, predictions);
        if (predictions.HasMaps)
            Write(SaveLists.Cases, cases.Value.List(progress, cancellation));
        return predictions.CountPatients();

        void Write(string name, object list) =>
            DurableFile.Replace(Path.Combine(folder, name), stream => JsonSerializer.Serialize(stream, list, CaseBookFolder.Format));
    }
}
