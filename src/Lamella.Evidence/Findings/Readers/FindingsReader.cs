namespace Lamella.Evidence;

/// <summary>Reads what a study found from its totals, which are the same in a simulation and between hospitals.</summary>
internal sealed class FindingsReader(ResultIndex results, TalliedFigures totals)
{
    private StudyProtocol Protocol => results.Protocol;

    /// <summary>Reads the findings about a model, after <see cref="ModelComparer"/> has compared it with the others.</summary>
    public static ReportFindings Read(ReportModel model)
    {
        var results = new ResultIndex(model);
        return model.ReadTotals() is { } totals ? new FindingsReader(results, totals).Read() : StatusFindings.Read(results);
    }

    private ReportFindings Read()
    {
        var model = results.Model;
        var study = model.DeclaredProtocol ?? Protocol;
        var figures = new FigureList(study, model.Figures, totals.Tally, results.Setting).Read();
        if (TileCountWarning.Read(totals, Protocol.Setting) is { } tiles)
            figures = figures.Add(tiles);

        var limits = new TotalsLimits(results);
        var tallied = model.ListGroups();
        var counted = tallied.ConvertAll(group => ReadGroup(group, figures));
        ImmutableArray<EffectFindings> effects = [.. tallied.Zip(counted, ReadEffects).OfType<EffectFindings>()];
        ImmutableArray<GroupFindings> groups = [.. tallied.Zip(counted, (sums, group) => SurvivalSummary.Add(group, sums, effects))];
        figures = figures.AddRange(ListSingleInputs(groups));
        var hardestFirst = groups.Skip(1).Concat(groups.Take(1));
        var calibrations = hardestFirst.Select(group => new CalibrationText(Protocol, group)).ToList();
        return new ReportFindings
        {
            Model = results.Main,
            IsLocal = results.Setting is OneComputerSetting,
            SampleSize = results.Setting.AnswerSampleSize(results),
            Figures = figures,
            OverallInterval95 = totals.Overall?.GetMetricInterval(),
            Accuracy = CohortText.AddTo(new TalliedAccuracy(Protocol, figures, groups).Read(), model),
            Together = results.Setting.AnswerTogether(new TalliedHospitals(results, totals, figures), Protocol),
            Slides = Protocol.Texts.Findings.AnswerSlides(new SlidesAnswer(study, model.Figures, figures)
            {
                Groups = groups,
                Effects = effects,
                Dropped = model.DroppedColumns,
                Shortcuts = model.SlideShortcuts,
            }),
            Tissue = TissueAnswer.Read(model, limits.IsAtChance),
            Update = results.Basis.AnswerUpdate(model),
            Warnings = [.. StudyWarnings.List(results, figures), .. calibrations.SelectMany(text => text.ListWarnings())],
            Limits =
            [
                .. StudyLimits.OfEveryStudy(results, limits.IsAtChance),
                .. StudyLimits.ListUntried(model, figures),
                .. limits.List(),
                .. calibrations.SelectMany(text => text.ListLimits()),
                .. ListPooledCalibration(tallied, groups),
                StudyLimits.Research,
            ],
            Methods = [.. model.Texts.DescribeStatistics(results.MetricName, totals), .. TissueSection.DescribeMethod(model)],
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

    private GroupFindings ReadGroup(TalliedFigures sums, ImmutableArray<ReportedFigure> figures)
    {
        var group = new GroupReader(results.Model, sums).Read(figures);
        return results.Model.Withheld is { } withheld ? new PublicFindings(Protocol, withheld, sums.Group).Hide(group) : group;
    }

    private EffectFindings? ReadEffects(TalliedFigures sums, GroupFindings group)
    {
        var effects = TalliedEffects.Read(Protocol, sums);
        if (effects is null || results.Model.Withheld is not { } withheld)
            return effects;
        return new PublicFindings(Protocol, withheld, sums.Group).Hide(effects, group.Outcomes, sums.Patients);
    }

    private int? CountAllPatients(List<TalliedFigures> groups)
    {
        if (groups is not [{ IsCountExact: true }, ..])
            return null;
        var counted = groups.SelectMany(group => group.Tally.Hospitals).DistinctBy(hospital => hospital.Site);
        if (counted.Count() < Protocol.Sites.Length)
            return null;
        return groups.Sum(group => group.Patients + group.UnhiddenPatients);
    }
}
