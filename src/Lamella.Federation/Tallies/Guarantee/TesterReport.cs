namespace Lamella.Federation;

/// <summary>
/// The private sums of hospitals that only test a model which was trained without the guarantee, or elsewhere. Nothing is known about its
/// scores, so the first rounds locate them. The usual sums of a held-out group follow, on patients whose scores are then standardised.
/// </summary>
internal sealed class TesterReport
{
    private const double LocatingShare = 0.08, SlideScoreShare = 0.04;

    /// <summary>What the outcomes and the model's figure cost together. The figure is why these hospitals take part.</summary>
    private const double HeadlineShare = 0.8;

    private readonly StudyProtocol model;
    private readonly ScoreLocator scores;
    private readonly ScoreLocator unexplained;

    public TesterReport(StudyProtocol model)
    {
        this.model = model;
        var outputs = model.Task.Outputs;
        scores = new ScoreLocator("located", outputs, "the centre and the spread of the model's scores", _ => patient => patient.Predicted);
        unexplained = new ScoreLocator("slides-located", outputs, PrivateSlideTest.Words, OpenUnexplained);
    }

    /// <summary>Gets whether the study can know what the clinical data predict of the slides' score, and has residuals.</summary>
    private bool TestsSlides => SlideGain.AppliesTo(model)
        && (!model.IsEvaluation || model.Analyses!.SlideMirror is not null)
        && model.Task is not SurvivalTask { TypicalTime: null };

    /// <summary>
    /// Finds the <see cref="ClinicalMirror"/> of the model, [outputs, columns]; null if the training totals are withheld.
    /// </summary>
    /// <param name="all">The totals of all groups.</param>
    public static ImmutableArray<double>? FindMirror(StudyProtocol model, TallyTotals all)
    {
        if (model.IsEvaluation)
            return model.Analyses!.SlideMirror;
        return ExactVote.HasPassed(all) ? model.Plan.Methods[0].Tally!.ReadMirror(all) : null;
    }

    /// <param name="firstRound">The first round in which the training patients' totals are complete enough.</param>
    public PrivateTally Create(int firstRound)
    {
        var details = new HeldOutDetails(model, TestsSlides);
        var headline = PrivateReports.DeclareFigures(model, hasClinical: false).Select(sum =>
            sum with { Share = HeadlineShare * sum.Share });
        List<ReportSum> sums = [.. scores.Declare(LocatingShare), .. TestsSlides ? unexplained.Declare(SlideScoreShare) : []];
        sums.AddRange(headline.Concat(details.Declare()).Select(sum => sum.Name == PrivateTally.OutcomesName ? sum : AfterLocating(sum)));
        return new PrivateTally(model, PatientGroup.External, PrivateReports.Normalise(sums), share: 1)
        {
            Details = details,
            FirstRound = firstRound,
            Use = TallyUse.Primary,
        };
    }

    private ReportSum AfterLocating(ReportSum sum) => sum with
    {
        Round = sum.Round + ScoreLocator.Rounds,
        Open = totals =>
        {
            var standardise = OpenStandardised(totals);
            var add = sum.Open(totals);
            return patient => add(standardise(patient));
        },
    };

    private Func<ReportPatient, ReportPatient> OpenStandardised(TallyTotals totals)
    {
        var ofScores = scores.Read(totals);
        var ofSlides = TestsSlides ? unexplained.Read(totals) : null;
        var getUnexplained = OpenUnexplained(totals);
        return patient =>
        {
            // R² needs more than ranks.
            var standardised = patient.Predicted.Zip(ofScores, (score, scale) => (score - scale.Mean) / scale.Deviation);
            patient = patient with { Model = model.Task is RegressionTask ? patient.Predicted : [.. standardised] };
            if (ofSlides is null)
                return patient;

            // Without the part of the slides' score that the clinical data do not predict, the model is a clinical one.
            double[] rest = [.. getUnexplained(patient).Zip(ofSlides, (score, scale) => score - scale.Mean)];
            var clinical = patient with { Predicted = Vectors.Add(patient.Predicted, Vectors.Multiply(rest, -1)) };
            return patient with
            {
                ClinicalResiduals = HeldOutDetails.GetResiduals(model, clinical),
                Unexplained = [.. rest.Zip(ofSlides, (score, scale) => score / scale.Deviation)],
            };
        };
    }

    private Func<ReportPatient, double[]> OpenUnexplained(TallyTotals totals)
    {
        if (!TestsSlides || FindMirror(model, totals.Development!) is not { } mirror)
            return _ => new double[model.Task.Outputs];

        var byOutput = mirror.Chunk(mirror.Length / model.Task.Outputs).ToList();
        return patient => [.. patient.OfSlides.Zip(byOutput, (score, weights) => score - NewtonStep.Dot(weights, patient.Columns))];
    }
}
