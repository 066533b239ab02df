using System.Runtime.InteropServices;

namespace Lamella.Simulation;

/// <summary>Writes results, report and further files from finished arms.</summary>
internal sealed class StudyWriter(Study study, SimulationOptions options, OutputFolder folder, IReadOnlyDictionary<ulong, StudyData> data)
{
    /// <summary>Reads the files of an earlier run; null if one is missing or damaged, or if a run is missing.</summary>
    public StudyOutcome? ReadFinished()
    {
        try
        {
            if (StudyFiles.Read(folder.FullName) is not { } finished || !StudyFiles.HasLaterFiles(folder.FullName))
                return null;

            // This throws if the findings are damaged.
            _ = ReportFindings.Read(folder.FullName, study.Protocol);
            var written = finished.Results.Runs.Select(run => new ArmKey(run.Arm, run.Strategy, run.Seed)).ToHashSet();
            var planned = data.Keys.SelectMany(seed => Keys(study.Protocol, seed));
            return written.SetEquals(planned) ? finished : null;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.ResultsUnreadable)
        {
            return null;
        }
    }

    /// <summary>Scores and compares the finished arms.</summary>
    /// <param name="readClinical">Reads the predictions of the model on clinical variables; null without one.</param>
    public ReportModel Describe(string dataSha256, Func<ulong, PredictionTable>? readClinical)
    {
        var protocol = study.Protocol with { Seeds = [.. data.Keys] };
        var keys = data.Keys.SelectMany(seed => Keys(protocol, seed)).ToList();
        var records = keys.ConvertAll(key => ArmRecord.Read(folder.PathOf(ArmRunner.RecordFile(key)))!);
        var predictions = keys.Select(folder.ReadPredictions).ToImmutableArray();

        // A local study withholds nothing. That of one hospital takes its folds together in every figure.
        if (folder.IsLocal)
            protocol = protocol.WithoutWithholding();
        if (folder.IsLocal && !protocol.IsPooled)
            predictions = [.. predictions.Select(table => table.WithoutFolds())];

        var counted = RunScorer.CountedSites(protocol, predictions);
        var runs = new RunResult[predictions.Length];
        Parallel.For(0, runs.Length, new ParallelOptions { MaxDegreeOfParallelism = options.Parallel }, i =>
            runs[i] = Run(protocol, records[i], predictions[i], counted));

        var results = new StudyResults(protocol.Study, study.ProtocolSha256, [.. runs]);
        ImmutableArray<SiteSummary> sites = [.. data.Values.First().Sites.Select(s => Summary(protocol, s))];
        var unfinished = records.Where(r => !folder.IsLocal && !IsFinished(r) && !protocol.Plan.HasNetwork)
            .Select(r => RowNames.ReadArm(r.Key.Arm, r.Key.Strategy)).ToHashSet();
        var tally = ReadTally(protocol, predictions, readClinical);
        var figures = new ArmComparer(protocol, predictions).Measure(unfinished) with
        {
            ProtocolSha256 = study.ProtocolSha256,
            Shortcuts = new ShortcutModels(protocol, data).Summarise(),
        };
        if (new LeftOutHospitals(protocol, data[data.Keys.Min()], folder, data.Keys.Min()).Read() is { } leftOut)
            figures = leftOut.AddTo(figures);

        var first = data.Values.First();
        return new ReportModel
        {
            Protocol = protocol,
            DeclaredProtocol = study.Protocol,
            Results = results,
            Runs = [.. records.Where(r => r.Key.Strategy is not null && !folder.IsLocal)
                .Select(r => new FederatedRun(r.Key.Strategy!, r.Key.Seed, r.Outcomes, r.Status))],
            Figures = figures,
            Sites = sites,
            Scales = first.Scale is not { } scale ? []
                : CovariateLayout.Numbers(protocol).Select((name, i) => (name, (scale.Mean[i], scale.Deviation[i])))
                    .ToImmutableDictionary(s => s.name, s => s.Item2),
            Patients = [.. first.Sites.SelectMany(s => s.Cohort.Patients.Select(p =>
                new StudyPatient(s.Site.Id, p.Values, p.OutcomeValue, p.OutcomeTime)))],
            Tally = tally,
            Course = DescribeCourse(protocol, records) with { DataSha256 = dataSha256 },
        };
    }

    /// <summary>Writes what is needed to use the model and to run the study again.</summary>
    public void WriteModel(ReportModel model)
    {
        var protocol = study.Protocol;

        WriteMaps();
        if (data.Values.First().Totals is { } totals)
            folder.Write(Path.Combine("models", StartSpec.ScalingName), totals.Write);
        foreach (var file in study.ModelFiles.Concat(TrainedSlidesFile.List(study.File, protocol)))
            folder.Write(Path.Combine(protocol.Study, Path.GetFileName(file)), stream => stream.Write(File.ReadAllBytes(file)));
        new SimulatedPassport(study, folder, data).Write(model);
    }

    /// <summary>Keeps the maps beside the protocol, where later commands find the data by them.</summary>
    public void WriteMaps()
    {
        foreach (var (site, source) in study.Sites)
        {
            var file = folder.PathOf(SiteMapLocator.Beside(study.Protocol.Study, site));
            var map = File.ReadAllBytes(source.MapFile);
            if (!File.Exists(file) || !File.ReadAllBytes(file).SequenceEqual(map))
                DurableFile.Replace(file, stream => stream.Write(map));
        }
    }

    private StudyCourse DescribeCourse(StudyProtocol protocol, List<ArmRecord> records)
    {
        var first = data.Values.First();
        var cohorts = first.Sites.Select(site => site.Cohort).ToList();

        // The report judges the number of tiles from its totals, as it does between hospitals.
        var shortcuts = new SlideReview(protocol, cohorts).FindShortcuts().Where(shortcut => shortcut.Trait != SlideTrait.TileCount);
        var namesSeeds = options.Command.Length > 0 && !data.Keys.SequenceEqual(study.Protocol.Seeds.Order());
        return new StudyCourse
        {
            Doubts = [.. first.TakeInventory(study).ReportWarnings, .. SiteDoubts.ListForReport(cohorts), .. options.Doubts],
            Artefacts = [.. shortcuts.Select(shortcut => new SlideArtefact(shortcut.Trait, shortcut.Hospital))],
            Features = first.Features,
            Curves = [.. records.SelectMany(r =>
                r.Curve.Select(p => new LearningCurvePoint(r.Key.Arm, r.Key.Strategy, r.Key.Seed, p.Unit, Finite(p.Loss), p.HoldoutLoss)))],
            RerunCommand = namesSeeds ? $"{options.Command} --seed {string.Join(' ', data.Keys)}" : options.Command,
            Environment = Machine(),
            DroppedColumns = [.. records.SelectMany(r => r.Outcomes.LastOrDefault()?.Dropped ?? []).Distinct()],
            SyntheticData = options.SyntheticData,
            Seen = options.Seen,
            TriedStudies = options.TriedStudies,
            IsOfPilot = options.IsOfPilot,
            IsOverlapChecked = study.Sites.Values.All(site => site.Trained is not null),
            Written = options.Time.GetUtcNow().ToString("d MMMM yyyy"),
        };
    }

    private StudyTally? ReadTally(StudyProtocol protocol, ImmutableArray<PredictionTable> all, Func<ulong, PredictionTable>? readClinical)
    {
        var seed = data.Keys.Min();
        var tables = all.Where(table => table.Seed == seed).ToList();
        var main = tables.Find(table => table.ArmId == ArmId.Federated(protocol.Strategies[0].Name))!;
        if (!folder.IsLocal)
        {
            var summed = JsonFile.Read<StudyTally>(folder.PathOf(ArmTrainer.TallyFile));
            return summed is null ? null : summed with { ExternalFigure = MeasureExternal(protocol, main) };
        }

        var own = tables.FindAll(table => protocol.IsPooled && table.ArmId.Kind == ArmKind.OwnModel);
        return LocalStudy.TakeTally(protocol, data[seed], main, readClinical?.Invoke(seed), own);
    }

    /// <summary>A study of an earlier release keeps its figure. With the sites' own draws, it has that of their federation.</summary>
    private PredictedFigure? MeasureExternal(StudyProtocol protocol, PredictionTable main)
    {
        var external = protocol.Plan.Groups.ListSites(PatientGroup.External);
        var rows = main.TestRows(ScopeNames.Pooled).Where(row => external.Contains(row.Site)).ToList();
        if (rows.Count == 0 || protocol.HasRetiredTotals || study.Sites.Values.Any(site => site.Secret is not null))
            return null;

        // More decimals would give away the number of pairs, and so the numbers of outcomes.
        var value = MetricSet.For(protocol.Task).Primary.Compute(PredictionTable.Score(rows));
        return value is null ? null : new PredictedFigure(rows.Count, Math.Round(value.Value, 3));
    }

    private bool IsFinished(ArmRecord arm) => arm.Key.Arm != ArmNames.Federated ? CurvePoint.IsFinished(arm.Curve)
        : study.Protocol.Plan.Recipe.HasConverged(study.Protocol.Plan[arm.Key.Strategy!].Spec, arm.Outcomes) is not false;

    private IEnumerable<ArmKey> Keys(StudyProtocol protocol, ulong seed)
    {
        var keys = ArmRunner.TrainedArms(protocol, seed).Select(a => a.Key);
        if (!protocol.Baselines.Local)
            keys = keys.Where(k => ArmNames.SiteOf(k.Arm) is null);
        if (protocol.Baselines.Ensemble)
            keys = keys.Append(new ArmKey(ArmNames.Ensemble, null, seed));
        return keys.Where(data[seed].Trains);
    }

    /// <summary>Summarises an arm under a seed.</summary>
    private RunResult Run(StudyProtocol protocol, ArmRecord record, PredictionTable predictions, ImmutableArray<SiteId> counted)
    {
        var draws = data.Values.First().Sites.ToDictionary(s => ScopeNames.Site(s.Site.Id), s => s.Data.Draws);
        return new RunResult
        {
            Arm = predictions.Arm,
            Strategy = predictions.Strategy,
            Seed = predictions.Seed,
            Rounds = record.Rounds,
            Seconds = record.Seconds,
            ModelSha256 = record.ModelSha256,
            Status = record.Status == RunStatus.Completed ? null : StatusText.ToCode(record.Status),
            Metrics = [.. RunScorer.Evaluate(protocol, predictions, counted, draws), .. record.TileMetrics],
        };
    }

    private static SiteSummary Summary(StudyProtocol protocol, StudySite site)
    {
        IEnumerable<(string Label, float Value)> labels = protocol.Task switch
        {
            BinaryTask binary => [(binary.PositiveName, 1), (new StudyWords(protocol).NegativeClass, 0)],
            MulticlassTask several => several.Classes.Select((c, i) => (c, (float)i)),
            SurvivalTask => [("event", 1), ("censored", 0)],
            _ => [],
        };
        var training = site.Train.Concat(site.Validation).ToList();
        var counts = labels.Select(l =>
            new OutcomeCount(l.Label, training.Count(e => e.Outcome.Value == l.Value), site.Test.Count(e => e.Outcome.Value == l.Value)));
        return new SiteSummary(site.Site.Id, training.Count, site.Test.Count, [.. counts])
        {
            Notes = [.. site.Notes.Except(site.Cohort.Gaps)],
            HeldOutPatients = site.Patients.HeldOut.Count,
            ValidationPatients = site.Validation.Count,
            Excluded = site.Cohort.Excluded,
        };
    }

    private static double? Finite(double value) => double.IsFinite(value) ? value : null;

    private ImmutableArray<EnvironmentFact> Machine() =>
    [
        new("Lamella", typeof(Study).Assembly.GetName().Version?.ToString(3) ?? ""),
        new(".NET", System.Environment.Version.ToString()),
        new("System", RuntimeInformation.OSDescription),
        new("Architecture", RuntimeInformation.ProcessArchitecture.ToString()),
        new("Threads per training", "1"),
        new("Trainings at once", options.Parallel.ToString()),
    ];
}
