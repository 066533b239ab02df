using System.Diagnostics;

namespace Lamella.Worker;

/// <summary>Checks a study against a hospital's cohort: reads all data for each seed and takes a few training steps.</summary>
internal static class StudyTrial
{
    private const int Warm = 2, Timed = 3;

    /// <summary>Checks the study; the result contains any error.</summary>
    public static CohortCheck Run(CheckJob job)
    {
        var protocol = job.ReadProtocol();
        var spec = protocol.Sites.First(s => s.Id == job.Site);
        var splits = ImmutableArray.CreateBuilder<SplitCount>();
        var faults = ImmutableArray.CreateBuilder<JobRefusal>();
        var source = new SiteSource(job.Map, job.MapFile, "/") { Trained = job.Trained }.Shared();
        var (steps, trained) = (new List<(TimeSpan Time, double Count)>(), new List<long?>());
        var loader = new SiteDataLoader(protocol, spec, source);
        var (patients, leak, membership) = ((Cohort?)null, (UpdateLeak?)null, (MembershipRisk?)null);
        Try(() =>
        {
            foreach (var seed in protocol.Seeds)
            {
                var read = loader.ReadCohort(seed);
                patients ??= read;
                trained.Add(loader.GetReportedCounts(read).Train);
                var tested = protocol.Split is CrossValidation { TestSet: true } && !read.Train.IsEmpty ? read.HeldOut : read.Test;
                splits.Add(
                    new SplitCount(seed, Count(protocol, read.Train), Count(protocol, tested), read.Drawn.Length, read.Notes));
            }
        });
        var slides = new SlideReview(protocol, patients is null ? [] : [patients]);
        var inventory = patients is null ? null : new StudyInventory(protocol, [(source, patients)]).Take(readsBags: true);
        ImmutableArray<DataDoubt> doubts = [.. (inventory?.Doubts ?? []).Select(doubt => doubt.OfColumn).OfType<DataDoubt>()];
        if (!doubts.IsEmpty)
            faults.Add(JobRefusal.Of(DataDoubt.ToException(doubts)));
        if (inventory is not null)
        {
            var summary = new InventorySummary(inventory, withNames: false).ListLines(file: null);
            var copies = new SharedSlides(protocol, [patients!]).ListWarnings();
            splits[0] = splits[0] with { Notes = [.. summary, .. slides.ListNotes(), .. splits[0].Notes, .. copies] };
        }

        Try(() =>
        {
            if (patients is not null)
                loader.OpenBags(patients);
            loader.RequireContract();
        });

        // The doubts about columns are among the faults already.
        Try(() => inventory?.WithoutColumnDoubts().RequireNoStop(hasMap: true));
        if (faults.Count == 0 && spec.Role == SiteRole.Train)
        {
            Try(() => steps.AddRange(protocol.EachModel().Select(model =>
                (TimeStep(model, new SiteDataLoader(model, spec, source).Load(model.Seeds[0])),
                    StepsOf(model, splits.Max(s => s.Drawn))))));
            Try(() => leak = UpdateAttack.TryMeasure(protocol, spec, source));
            if (faults.Count == 0)
                Try(() => membership = PrivacyAudit.MeasureMembership(protocol, [(spec, source)]));
        }

        double? duration = steps.Count == 0 ? null : steps.Sum(s => s.Time.TotalSeconds * s.Count);
        return new CohortCheck(splits.ToImmutable(), loader.Contract?.Dimension, loader.Contract?.Hash(),
            steps.Max(s => (double?)s.Time.TotalSeconds), duration, leak, StudyDisk.GetMaxBytes(protocol), faults.ToImmutable())
        {
            MinTrained = trained.Min(),
            Membership = membership,
            Doubts = doubts,
            SlideWarnings = [.. inventory?.ListWarnings(hasMap: true) ?? [], .. slides.ListWarnings()],
            Confirmable = [.. (inventory?.Doubts ?? []).Where(IsConfirmable)],
            HeldOutWarning = patients is null ? null : FigureShortage.OfHeldOut(protocol, [patients]).FirstOrDefault(),
        };

        bool IsConfirmable(InventoryDoubt doubt) => doubt.Check is { } check && (doubt.IsStop || job.Map.Confirmed.Contains(check));

        void Try(Action look)
        {
            try
            {
                look();
            }
            catch (LamellaException found)
            {
                faults.Add(JobRefusal.Of(found));
            }
        }
    }

    private static ImmutableSortedDictionary<string, long> Count(StudyProtocol protocol, IEnumerable<CohortPatient> patients)
    {
        var negative = protocol.Task is BinaryTask ? new StudyWords(protocol).NegativeClass : "";
        return patients.GroupBy(NameClass).ToImmutableSortedDictionary(g => g.Key, g => g.LongCount(), StringComparer.Ordinal);

        string NameClass(CohortPatient patient) => protocol.Task switch
        {
            RegressionTask => "all",
            BinaryTask when patient.OutcomeValue != 1 => negative,
            _ => CohortInventory.NameOutcome(protocol.Task, patient.OutcomeValue),
        };
    }

    /// <summary>Estimates the training steps of all rounds and runs.</summary>
    private static double StepsOf(StudyProtocol protocol, long patients)
    {
        var schedule = new BatchSchedule(protocol.Seeds[0], "", (int)patients, protocol.Training.Batch);
        var steps = protocol.Training.RoundSteps > 0 ? protocol.Training.RoundSteps
            : protocol.Training.StepsOf(protocol.Training.RoundEpochs, schedule);
        return (double)steps * protocol.Strategies.Sum(s => RunLength.RoundsOfSite(protocol, s)) * protocol.Seeds.Length;
    }

    private static TimeSpan TimeStep(StudyProtocol protocol, SiteData data)
    {
        var (training, shape) = (protocol.Training, UpdateLayout.ShapeOf(protocol));
        var patients = data.WithOwnSums();
        using var trainer = new LocalTrainer(shape, protocol.Task, training, training.Optimiser, LearningOptions.Default);
        var start = 0L;
        trainer.Train(
            new TrainingJob
            {
                Weights = shape.Manifest.InitialWeights(protocol.Seeds[0]),
                Examples = patients.Train,
                Schedule = new BatchSchedule(protocol.Seeds[0], data.Site.Id.Value, patients.Train.Count, training.Batch),
                FirstStep = 0,
                Steps = Warm + Timed,
                TotalSteps = Warm + Timed,
                Seed = protocol.Seeds[0],
                Draws = data.Draws,
            },
            done => start = done.Done == Warm ? Stopwatch.GetTimestamp() : start);
        return Stopwatch.GetElapsedTime(start) / Timed;
    }
}
