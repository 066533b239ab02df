namespace Lamella.Evidence;

/// <summary>Makes the members' record from a model's evidence. The totals are read alike in a simulation and between hospitals.</summary>
internal sealed class FindingsReader(ReportModel model)
{
    private readonly StudyProtocol protocol = model.Protocol;
    private readonly List<IEvaluator> evaluators = model.ListGroups();

    private List<GroupEstimates> Tallied => evaluators.ConvertAll(group => group.Estimates);

    /// <summary>Reads the record of a model, after <see cref="ModelComparer"/> has compared it with the others.</summary>
    public static ReportView Read(ReportModel model)
    {
        var facts = new FindingsReader(model).ReadFacts();
        return Conclusions.Draw(model.Study, facts);
    }

    private ReportFindings ReadFacts()
    {
        var record = new ReportFindings
        {
            Model = model.Name,
            IsLocal = model.IsLocal,
            Course = ReadCourse(),
            AllFigures = model.Figures with { LeakWarning = model.Figures.LeakWarning ?? LeakWarning.Of(model) },
            Figures = [],
            Accuracy = null,
            Together = VerdictText.Decline(),
            Slides = null,
            Warnings = [],
        };
        record = Tallied is [var main, ..] ? AddTotals(record, main) : StatusFindings.Add(record, model);
        return record with { ByHospital = new HospitalPatientsReader(model, record.Groups).Read() };
    }

    private ReportFindings AddTotals(ReportFindings record, GroupEstimates main)
    {
        var figures = new FigureList(model, Tallied).Read();
        if (TileCountWarning.Read(main, protocol.Setting) is { } tiles)
            figures = figures.Add(tiles);

        var readers = evaluators.ConvertAll(evaluator => new GroupReader(model, evaluator));
        var groups = readers.ConvertAll(reader => reader.Read(figures));
        var asksSampleSize = model.IsOneCohort && !protocol.IsEvaluation;
        return record with
        {
            Figures = figures.AddRange(ListSingleInputs(groups[0])),
            Groups = [.. groups],
            Effects = [.. readers.Select(reader => reader.ReadEffects()).OfType<EffectFindings>()],
            Patients = CountAllPatients(),
            SampleSize = asksSampleSize && main.Overall is { } overall
                ? SampleSizeAnswer.Read(overall, main.Patients, ReportFormat.Metric(model.Figures.Metric))
                : null,
            Tissue = TissueAnswer.Read(model.Tissue, protocol, TotalsLimits.IsAtChance(model.Figures, model.Name)),

            // A simulation cannot tell who is new.
            Update = model.Course.Deployment is null ? null : UpdateAnswer.Read(model),
        };
    }

    /// <summary>Lists the main group's figures of each input alone, where it has that of the slides.</summary>
    private static IEnumerable<ReportedFigure> ListSingleInputs(GroupFindings main)
    {
        if (main.Figures.Find(FigureKind.SlidesAlone) is null)
            return [];
        return main.Figures.Where(figure => figure.Kind is FigureKind.ClinicalModel or FigureKind.SlidesAlone);
    }

    private static TrainedRun ReadRun(RunResult run) => new(run.Arm, run.Strategy, run.Seed, run.Rounds, run.ModelSha256,
        IsTested: !run.Metrics.IsEmpty,
        IsDegraded: run.Status == StatusText.ToCode(RunStatus.CompletedDegraded));

    private StudyCourse ReadCourse()
    {
        var course = model.Course with
        {
            Runs = [.. model.Results.Runs.Select(ReadRun)],
            IsOverfitted = TrainingAdvice.IsOverfitted(model, model.Name),
            AbsentHospitals = [.. ListUntallied().Where(site => !HasWorked(site))],
            MissingHospitals = [.. ListUntallied().Where(HasWorked)],
            HasAllValues = !model.Patients.IsEmpty && !model.Patients.Any(patient => patient.Values.Any(double.IsNaN)),
            RerunCommand = FullPaths.RemoveFromCommand(model.Course.RerunCommand, workingFolder: null),
            Version = typeof(FindingsReader).Assembly.GetName().Version!.ToString(3),
        };

        // The ledger calls every run degraded that lacks a hospital, even one that never took part. A dropout takes a new attempt.
        if (course is not { AbsentHospitals.IsEmpty: false, MissingHospitals.IsEmpty: true, Attempts: 1 })
            return course;

        var degraded = StatusText.ToCode(RunStatus.CompletedDegraded);
        var completed = StatusText.ToCode(RunStatus.Completed);
        return course with
        {
            Runs = [.. course.Runs.Select(run => run with { IsDegraded = false })],
            Endings = [.. course.Endings.Select(run => run.Status == degraded ? new(run.Strategy, run.Seed, completed) : run)],
        };
    }

    private IEnumerable<SiteId> ListTalliedSites() =>
        Tallied.SelectMany(group => group.Tally.Hospitals).Select(hospital => hospital.Site).Distinct();

    private IEnumerable<SiteId> ListUntallied() =>
        Tallied.Count == 0 ? [] : protocol.Sites.Select(site => site.Id).Except(ListTalliedSites());

    private bool HasWorked(SiteId site) => model.Course.Deployment is not { } ledger
        || ledger.ScoringStatuses.Any(status => status.Site == site && status.ReportedModels > 0)
        || model.Course.Participation.Any(part => part.Site == site && part.Contributed + part.Late > 0);

    private int? CountAllPatients()
    {
        if (!Tallied.TrueForAll(group => group.IsCountExact) || ListUntallied().Any(HasWorked))
            return null;
        return Tallied.Sum(group => group.Patients + group.UnhiddenPatients);
    }
}
