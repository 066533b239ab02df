namespace Lamella.Worker;

/// <summary>Runs jobs and caches data for the next job of the same study.</summary>
internal sealed class JobRunner : IDisposable
{
    private StudySession? session;
    private ViewerSession? viewer;

    /// <summary>Runs the job in a folder and writes the result there.</summary>
    /// <returns>The job's name, SHA-256 of its <c>job.json</c>.</returns>
    public string Run(JobFolder folder, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var job = folder.GetJobId();
        var spec = folder.ReadJob();
        JobResult result;
        try
        {
            result = spec switch
            {
                RunJob run => SessionFor(folder, run).Run(job, run, progress, cancellation),
                DescribeJob describe => new JobResult(job) { Cohort = CohortDescriber.Describe(describe) },
                CheckJob check => new JobResult(job) { Check = StudyTrial.Run(check) },
                CountJob count => JobAnswers.Count.Write(job, PatientCounter.Count(count)),
                RosterJob roster => RosterJob.Answer.Write(job, RosterLister.List(roster)),
                SlidesJob slides => SlidesHandler.Run(job, slides, progress, cancellation),
                InspectJob slide =>
                    WorkerAnswers.Inspection.Write(job, SlideInspection.Of(slide.Slide, slide.MicronsPerPixel, cancellation)),
                BagsJob bags => WorkerAnswers.Bags.Write(job, BagsHandler.Run(bags, progress, cancellation)),
                EncoderJob encoder => WorkerAnswers.Encoder.Write(job, WeightsHandler.Import(encoder, progress)),
                WeightsJob weights => WeightsJob.Answer.Write(job, WeightsHandler.Run(weights, progress)),
                CasesJob cases => new JobResult(job)
                {
                    Applied = ExplainHandler.Run(cases as ExplainJob ?? ExplainJobBuilder.From(cases).Build(), progress, cancellation),
                },
                TilesJob tiles => new JobResult(job) { Tiles = TilesHandler.Run(tiles, progress, cancellation) },
                SlideReportJob report => SlideReportJob.Answer.Write(job, SlideReport.Run(report)),
                LinksJob links => LinksJob.Answer.Write(job, ExtractionInventory.Take(links, cancellation)),
                MasksJob masks => MasksJob.Answer.Write(job, MaskLister.List(masks)),
                PlacementJob placement => PlacementJob.Answer.Write(job, new SlidePlacer(placement).Run(progress, cancellation)),
                CorrectionJob correction => CorrectionJob.Answer.Write(job, CorrectionHandler.Save(correction)),
                TableJob table => JobAnswers.Table.Write(job, TableOutliner.Outline(table)),
                ViewerJob { Question: SaveLists save } asked =>
                    PredictionCounts.Answer.Write(job, ViewerFor(asked).Save(save.Folder, progress, cancellation)),

                // No program reads these answers: the viewer passes them on to the browser.
                ViewerJob asked => new JobResult(job) { Slides = ViewerFor(asked).Answer(asked.Question, progress, cancellation) },
                GpuTrialJob trial => GpuTrialJob.Answer.Write(job, TryGpu(trial)),
                SelfTestJob test => new JobResult(job) { SelfTest = Test(test) },
            };
        }
        catch (Exception e) when (FindUserError(e, spec) is { } fault)
        {
            result = new JobResult(job) { Refusal = JobRefusal.Of(fault) };
        }

        folder.WriteResult(result);
        return job;
    }

    public void Dispose()
    {
        session?.Dispose();
        viewer?.Dispose();
    }

    /// <summary>Gets the error that a person can fix; null if the worker must end.</summary>
    private static LamellaException? FindUserError(Exception e, JobSpec spec)
    {
        if ((e as LamellaException ?? LoaderFault.Find(e)) is { } known)
            return known;

        // A site repeats a round whose worker has ended, which outlasts a short failure of a disk.
        if (spec is RunJob)
            return null;

        var roles = spec.Reads.Select(path => new FileRole("the input", path));
        if (spec.Writes is { } output)
            roles = roles.Prepend(new FileRole("the output folder", output));
        return FileFaults.Find(e, roles);
    }

    private StudySession SessionFor(JobFolder folder, RunJob spec)
    {
        if (session?.CanRun(folder, spec) == true)
            return session;
        session?.Dispose();
        session = null;
        TorchEngine.UseCard(spec.CudaRuntime);
        return session = new StudySession(folder, spec);
    }

    private ViewerSession ViewerFor(ViewerJob job)
    {
        if (viewer?.Name == job.Session)
            return viewer;
        viewer?.Dispose();
        viewer = null;
        return viewer = new ViewerSession(job);
    }

    private static GpuTrialPassed TryGpu(GpuTrialJob job)
    {
        ProbeEncoder.RequireCard(job.CudaRuntime!);
        return new GpuTrialPassed(CudaDriver.NameFirstCard());
    }

    private static SelfTest Test(SelfTestJob job)
    {
        var libraries = new SelfTest(EngineFault(job), OpenSlideLibrary.Version?.ToString())
        {
            OpenSlideFault = OpenSlideLibrary.Fault,
            LibraryFaults = PackagedLibraries.ListFaults(),
        };
        if (!job.TriesCard)
            return libraries;
        if (CudaDriver.FindFault() is { } fault)
            return libraries with { CardFault = fault };
        return libraries with { Cards = [.. CudaDriver.ListCards()] };
    }

    private static string? EngineFault(JobSpec spec)
    {
        try
        {
            TorchEngine.UseCard(spec.CudaRuntime);
            TorchEngine.Load();
            return null;
        }
        catch (LamellaException fault)
        {
            return $"{fault.Fault} {fault.Remedy}";
        }
    }
}
