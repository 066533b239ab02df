using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>
/// Leads a data steward to slides that are extracted as a question or study sets it: accept the encoder, read the time, and extract.
/// All of this belongs to the contract, so a study continues where its question stopped.
/// </summary>
internal sealed class StudySlidesService(SiteHost host, QuestionService questions, StudyEncoders encoders, ExtractionService extractions,
    StudyStores stores, SiteJobs jobs, ILogger<SiteAdministration> log)
{
    /// <exception cref="LamellaException">The question or study does not exist.</exception>
    public async Task<StudySlides> ShowAsync(SlidesSubject subject)
    {
        var (extraction, _, isUpdate) = await ReadAsync(subject);
        if (extraction is null || ExtractionSchema.FindFault(extraction) is not null)
            return new StudySlides(null, stores.ListAll());
        var finished = stores.ListFinished(extraction);
        var slides = new StudySlides(extraction, [.. finished, .. stores.ListPlainFolders()])
        {
            Store = finished.FirstOrDefault(),
            Late = isUpdate && finished is [var newest, ..] ? stores.DescribeLate(newest) : null,
            Misfits = [.. stores.DescribeOthers(extraction)],
            LacksEncoder = !encoders.Has(extraction),
            Wanted = encoders.ListWanted(extraction),
            Job = stores.FindLastJob(extraction),
        };
        if (FindEstimate(extraction) is not { } estimate || slides.Job?.Started >= estimate.Job.Started)
            return slides;
        return slides with { Job = estimate.Job, Estimate = estimate.Result?.Trial };
    }

    /// <inheritdoc cref="StudyEncoders.ReceiveAsync"/>
    public async Task ReceiveAsync(SlidesSubject subject, string name, Stream content, CancellationToken cancellation) =>
        await encoders.ReceiveAsync(await RequireAsync(subject), name, content, cancellation);

    /// <summary>Starts to get the encoder, and to measure it on a few of the hospital's slides.</summary>
    /// <exception cref="LamellaException">The encoder is not accepted or lacks files, or a choice is not in the data folder.</exception>
    public async Task<SiteJob> EstimateAsync(SlidesSubject subject, EstimateRequest request, string account)
    {
        var extraction = await RequireAsync(subject);
        var source = extractions.Plan(request.Source);
        if (!encoders.Has(extraction))
        {
            RequireAccepted(extraction, request);
            log.EncoderAccepted(account, extraction.Encoder, extraction.EncoderSha256, extraction.Licence!);
        }

        if (FindEstimate(extraction) is { Job.State: not SiteJobState.Running } earlier)
            await jobs.RemoveAsync(earlier.Job.Id);
        var job = jobs.Create($"Try the encoder {extraction.Encoder} on '{request.Source.Slides}'", account);
        return jobs.Add(SubjectOf(extraction), job, TryAsync, save: _ => { });

        async Task<(string, object?)> TryAsync(Action<JobProgress> progress, CancellationToken stop)
        {
            await encoders.InstallAsync(extraction, extractions.CreateWorkers(), stage => jobs.Begin(job.Id, stage), progress, stop);
            jobs.Begin(job.Id, "Measuring the speed on a few slides");
            var slides = stores.Plan(extraction, source);
            var trial = await extractions.TryAsync(slides, stop);
            return (trial.Describe(), new TriedExtraction(slides, trial));
        }
    }

    /// <summary>Starts the extraction whose time a person has read.</summary>
    /// <param name="estimate">The id of the job that has estimated it.</param>
    /// <exception cref="LamellaException">That is not the last estimate, or the extraction is running.</exception>
    public async Task<SiteJob> ExtractAsync(SlidesSubject subject, string estimate, string account)
    {
        if (FindEstimate(await RequireAsync(subject)) is not { Result: { } tried } last || last.Job.Id != estimate)
            throw new LamellaException(ErrorCodes.RequestRefused, "This estimate is out of date.", "Estimate the time again.");
        var started = extractions.Start(tried.Slides, account, isTried: true);
        await jobs.RemoveAsync(estimate);
        return started;
    }

    private static string SubjectOf(StudyExtraction extraction) => $"estimate {extraction.ContractSha256}";

    private (SiteJob Job, TriedExtraction? Result)? FindEstimate(StudyExtraction extraction) =>
        jobs.Find<TriedExtraction>(SubjectOf(extraction));

    private void RequireAccepted(StudyExtraction extraction, EstimateRequest request)
    {
        if (extraction.Weights is null)
            throw new LamellaException(ErrorCodes.EncoderUnknown, $"The study comes without the weights of {extraction.Encoder}.",
                "Ask the researcher for the encoder's file. The administrator adds it: ./lamella encoder add FILE --license TEXT");
        if (encoders.ListWanted(extraction) is [var missing, ..])
            throw new LamellaException(ErrorCodes.RequestRefused, $"The encoder's file '{missing.Name}' is missing.", "Add it first.");
        if (request.AcceptedEncoder != extraction.EncoderSha256)
            throw new LamellaException(ErrorCodes.RequestRefused, "The encoder's weights and licence need your acceptance.",
                "Tick the box below, if the hospital may use them.");
    }

    private async Task<StudyExtraction> RequireAsync(SlidesSubject subject)
    {
        var (extraction, against, _) = await ReadAsync(subject);
        if (extraction is null)
            throw new LamellaException(ErrorCodes.RequestRefused, "The researcher has set no extraction.",
                "Extract the slides under 'Slides and jobs'.");

        // A site does not rely on the checks of the coordinator.
        if (ExtractionSchema.FindFault(extraction) is { } fault)
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The study's extraction is invalid. {fault}", "Tell the researcher.");
        if (against is not null)
            throw new LamellaException(ErrorCodes.RequestRefused, $"This hospital's policy forbids the study: {against}",
                "Ask the administrator about the policy.");
        return extraction;
    }

    private async Task<(StudyExtraction? Extraction, string? Against, bool IsUpdate)> ReadAsync(SlidesSubject subject)
    {
        if (subject.Kind == SlidesSubject.Questions)
        {
            var asked = await questions.FindAsync(subject.Name);
            return (asked.Question.Extraction, asked.Against, asked.Question.Updates is not null);
        }

        var study = await host.GetStudyAsync(subject.Name);
        var protocol = study.ReadProtocol();
        return (protocol.Inputs.Bags?.Extraction, study.Against, protocol.Updates is not null);
    }

    private sealed record TriedExtraction(SlidesJob Slides, ExtractionTrial Trial);
}
