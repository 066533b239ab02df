namespace Lamella.Evidence;

/// <summary>Reads what a study found. There is one reader for each <see cref="FigureSource"/>, and nothing changes its result.</summary>
internal abstract class FindingsReader(ResultIndex results)
{
    /// <summary>The sentences that belong to the answer about training together; further ones are remarks.</summary>
    private const int AnswerSentences = 2;

    protected ResultIndex Results => results;

    protected StudyProtocol Protocol => results.Protocol;

    /// <summary>Gets whether the model may tell the outcomes apart no better than chance.</summary>
    protected virtual bool IsAtChance =>
        results.Main is not null && ChanceCheck.IsAtChance(Protocol, results.Model.Results, results.Figures, results.Main);

    /// <summary>Reads the findings about a model, after <see cref="ModelComparer"/> has compared it with the others.</summary>
    public static ReportFindings Read(ReportModel model)
    {
        var results = new ResultIndex(model);
        var totals = model.ReadTotals();
        FindingsReader reader = model.Source switch
        {
            FigureSource.Totals => new TotalsReader(results, totals!),
            FigureSource.SignedScores => new SignedScoresReader(results),
            FigureSource.Predictions => new PredictionsReader(results),
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
        return reader.Read(totals);
    }

    /// <summary>Reads the figures and the answers' headlines from a study's stored figures alone.</summary>
    public static ReportFindings ReadMain(StudyProtocol study, ModelFigures all)
    {
        var source = all.InferSource();
        var list = new FigureList(study, all, source, study.Setting);
        var figures = list.Read();
        return new ReportFindings
        {
            Model = list.Model,
            Source = source,
            Figures = figures,
            Accuracy = new AccuracyAnswer(study, figures).Read(source, groups: []),
            Together = VerdictText.Answer(study, all.OverOwn, sentences: []),
            Slides = new SlidesAnswer(study, all, figures).Read(),
            Warnings = [.. StudyWarnings.ListStored(study, all)],
            AllFigures = all,
        };
    }

    protected virtual IHospitalAnswers GetHospitalAnswers(ImmutableArray<ReportedFigure> figures) =>
        new HospitalMeanVerdict(results, figures);

    /// <summary>Lists the limits that only this source has.</summary>
    protected abstract IEnumerable<string> ListLimits();

    /// <summary>Describes the main comparison, and then the figures.</summary>
    protected abstract IEnumerable<string> DescribeMethods();

    /// <param name="totals">The totals, which two hospitals also have, but without masks; null if there are none.</param>
    private ReportFindings Read(TalliedFigures? totals)
    {
        var model = results.Model;
        var study = model.DeclaredProtocol ?? Protocol;
        var list = new FigureList(study, model.Figures, model.Source, results.Setting) { Tally = totals?.Tally };
        var figures = list.Read();
        if (totals is not null && TileCountWarning.Read(totals, Protocol.Setting) is { } tiles)
            figures = figures.Add(tiles);
        var together = results.Setting.AnswerTogether(GetHospitalAnswers(figures), Protocol);
        var tallied = model.ListGroups();
        var counted = tallied.ConvertAll(group => ReadGroup(group, figures));
        ImmutableArray<EffectFindings> effects = [.. tallied.Zip(counted, ListEffects).SelectMany(ofGroup => ofGroup)];
        ImmutableArray<GroupFindings> groups = [.. tallied.Zip(counted, (sums, group) => SurvivalSummary.Add(group, sums, effects))];
        figures = figures.AddRange(ListSingleInputs(groups));
        var hardestFirst = groups.Skip(1).Concat(groups.Take(1));
        var calibrations = hardestFirst.Select(group => new CalibrationText(Protocol, group)).ToList();
        return new ReportFindings
        {
            Model = list.Model,
            Source = model.Source,
            IsLocal = results.Setting is OneComputerSetting,
            SampleSize = results.Setting.AnswerSampleSize(results),
            Figures = figures,
            OverallInterval95 = totals?.Overall?.GetMetricInterval(),
            Accuracy = CohortText.AddTo(new AccuracyAnswer(Protocol, figures).Read(model.Source, groups), model),
            Together = together with { Sentences = [.. together.Sentences.Take(AnswerSentences)] },
            Slides = Protocol.Texts.Findings.AnswerSlides(new SlidesAnswer(study, model.Figures, figures)
            {
                Groups = groups,
                Effects = effects,
                Dropped = model.DroppedColumns,
                Shortcuts = model.SlideShortcuts,
            }),
            Tissue = TissueAnswer.Read(model, IsAtChance),
            Update = results.Basis.AnswerUpdate(model),
            Remarks = [.. together.Sentences.Skip(AnswerSentences)],
            Warnings = [.. StudyWarnings.List(results, figures), .. calibrations.SelectMany(text => text.ListWarnings())],
            Limits =
            [
                .. StudyLimits.OfEveryStudy(results, IsAtChance),
                .. StudyLimits.ListUntried(model, figures),
                .. ListLimits(),
                .. calibrations.SelectMany(text => text.ListLimits()),
                .. ListPooledCalibration(tallied, groups),
                StudyLimits.Research,
            ],
            Methods = [.. DescribeMethods(), .. TissueSection.DescribeMethod(model)],
            Patients = model.Withheld?.UncountedPatients > 0 ? null : CountAllPatients(tallied),
            Groups = groups,
            Effects = effects,
            AllFigures = model.Figures,
        };
    }

    private static IEnumerable<string> ListPooledCalibration(List<TalliedFigures> tallied, ImmutableArray<GroupFindings> groups)
    {
        if (tallied.Zip(groups).Any(group => group.First.Hospitals > 1 && !group.Second.Curves.ObservedExpected.IsEmpty))
            yield return "Predictions and outcomes are compared over several hospitals, whose errors can cancel. Check them at your own.";
    }

    /// <summary>Lists the main group's figures of each input alone, where it has that of the slides.</summary>
    private static IEnumerable<ReportedFigure> ListSingleInputs(ImmutableArray<GroupFindings> groups)
    {
        if (groups is not [var main, ..] || main.Figures.Find(FigureKind.SlidesAlone) is null)
            return [];
        return main.Figures.Where(figure => figure.Kind is FigureKind.ClinicalModel or FigureKind.SlidesAlone);
    }

    private GroupFindings ReadGroup(TalliedFigures totals, ImmutableArray<ReportedFigure> figures)
    {
        var group = new GroupReader(results.Model, totals).Read(figures);
        return results.Model.Withheld is { } withheld ? new PublicFindings(Protocol, withheld, totals.Group).Hide(group) : group;
    }

    private IEnumerable<EffectFindings> ListEffects(TalliedFigures totals, GroupFindings group)
    {
        var all = TalliedEffects.List(Protocol, totals);
        if (results.Model.Withheld is not { } withheld)
            return all;
        var findings = new PublicFindings(Protocol, withheld, totals.Group);
        return all.Select(effects => effects.Group == totals.Group ? findings.Hide(effects, group.Outcomes, totals.Patients) : effects);
    }

    private int? CountAllPatients(List<TalliedFigures> groups)
    {
        if (groups is not [{ IsCountExact: true } main, ..])
            return null;
        var counted = groups.SelectMany(group => group.Tally.Hospitals).Concat(main.Tally.External).DistinctBy(hospital => hospital.Site);
        if (counted.Count() < Protocol.Sites.Length)
            return null;
        return groups.Sum(group => group.Patients + group.UnhiddenPatients) + main.ExternalPatients;
    }
}
