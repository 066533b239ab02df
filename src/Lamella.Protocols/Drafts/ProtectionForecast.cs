namespace Lamella.Protocols;

/// <summary>
/// Says from numbers of patients and inputs what each of a draft's two protections is likely to cost and to reveal.
/// </summary>
/// <remarks>
/// The loss in AUC or C-index is estimated as 0.35 * noise * sqrt(columns) / patients, where the patients are those of the rarest
/// class times half the number of classes. The factor was fitted to simulations of a prototype on seven real tasks with 200 to
/// 1,491 patients, against a pooled ridge regression. The loss stayed within the estimate in 67 of these 69 settings, and was often
/// far below it.
/// </remarks>
internal sealed class ProtectionForecast
{
    /// <summary>About the highest loss of AUC on real cohorts, over the noise that each patient of the rarest class bears.</summary>
    private const double LossPerNoise = 0.35;

    /// <summary>The loss from which a draft warns, and that beyond which nothing was measured.</summary>
    private const double GraveLoss = 0.1, MaxLoss = 0.2;

    /// <summary>The columns per patient from which the trial attack on masked sums recognises some patients, and most.</summary>
    private const double SomeRecognised = 0.1, MaxRecognised = 0.4;

    private readonly StudyProtocol study;
    private readonly PrivateTraining method;
    private readonly IReadOnlyDictionary<SiteId, ImmutableArray<long>> outcomes;

    /// <param name="drafted">A draft with either protection, for which <see cref="GuaranteeSettings.Suits"/> holds.</param>
    /// <param name="outcomes">Each hospital's patients, in the order of <see cref="StudyQuestion.Outcomes"/>; without a test set.
    /// Empty if they are unknown.</param>
    public ProtectionForecast(StudyProtocol drafted, IReadOnlyDictionary<SiteId, ImmutableArray<long>> outcomes)
    {
        this.outcomes = outcomes;
        HasGuarantee = drafted.Plan.Recipe is GuaranteeRecipe;
        study = drafted with { Privacy = drafted.Privacy ?? new() { Epsilon = PrivacySpec.UsualEpsilon } };
        if (!HasGuarantee && drafted.Plan.HasNetwork && HasCounts)
        {
            var external = drafted.Sites.Select(site => site.Id).Except(drafted.MainSites);
            study = GuaranteeSettings.ChooseNetwork(study, CountOutcomes(drafted.MainSites).Sum(), CountOutcomes(external).Sum());
        }

        study = GuaranteeSettings.Apply(DefaultSettings.Apply(study));
        method = (PrivateTraining)study.Plan.Methods[0];
    }

    /// <summary>Gets whether the draft has the guarantee, and not masked sums alone.</summary>
    public bool HasGuarantee { get; }

    public ProtectionChoice Masks =>
        new("The consortium's agreement", DescribeModels(), Costs: "The models lose next to nothing. Every hospital must have recorded "
            + "the agreement, unless it only tests with differential privacy.", DescribeLeak(), Warnings: [])
        {
            IsChosen = !HasGuarantee,
        };

    public ProtectionChoice Guarantee => new(
        $"Differential privacy with epsilon {study.Privacy!.Epsilon}",
        Gives: DescribeGiven(),
        Costs: $"{DescribeLoss()} {DescribeInterval()}".TrimEnd(),
        Reveals: $"No attacker recognises more than {100 * PrivacyAccountant.GetMembersFound(method.Cost):0} % of the patients, where "
            + $"guessing finds {100 * PrivacyAccountant.FalseAlarms:0} %, if half of the hospitals are honest. This also covers the "
            + "report, and limits what is learned about outcomes.",
        [.. ListWarnings()])
    {
        IsChosen = HasGuarantee,
    };

    private bool HasCounts => outcomes.Count > 0;

    private string ModelName => method.IsNetwork ? "one attention network" : "one regression";

    /// <summary>Gets the share of the training hospitals' patients that secret lots hold out.</summary>
    private double SecretShare => (study.Split as CrossValidation)?.TestShare ?? 0;

    /// <summary>Gets the patients of the rarest outcome that the training hospitals need for a figure with little noise.</summary>
    private int Needed => method.IsNetwork
        ? (int)(HeldOutDetails.MinEvents / (SecretShare > 0 ? SecretShare : 1))
        : GetSums(PatientGroup.Development).CountNeeded();

    private string MetricName => study.Task switch
    {
        SurvivalTask => "C-index",
        RegressionTask => "R\u00b2",
        _ => "AUC",
    };

    private string RarestWords => study.Task switch
    {
        SurvivalTask => "patients with the event",
        RegressionTask => "patients",
        BinaryTask => "patients of the rarer class",
        _ => "patients of the rarest class",
    };

    /// <summary>Gets the forecast for a draft from answers; null if differential privacy does not suit it.</summary>
    public static ProtectionForecast? Of(Feasibility found, StudyProtocol drafted)
    {
        if (!GuaranteeSettings.Suits(drafted))
            return null;
        return new ProtectionForecast(drafted, found.Usable.ToDictionary(h => h.Site.Id, h => h.Counts.Outcomes));
    }

    /// <summary>Describes the draft's protection for a terminal, and the option that gives the other one.</summary>
    public IEnumerable<string> ListLines()
    {
        if (HasGuarantee)
            return Guarantee.ListLines();

        var offer = Guarantee.Warnings.IsEmpty ? Guarantee.Costs : "These patients may be too few for it.";
        return [$"Protection: secure aggregation. {Masks.Reveals}", $"  {PrivacyLimits.AgreementNeeded}",
            $"  --epsilon {PrivacySpec.UsualEpsilon} drafts {ModelName} with differential privacy instead. {offer}"];
    }

    /// <summary>Tells a data steward whether the guarantee could replace masked sums.</summary>
    public string AdviseSteward()
    {
        const string Otherwise = "approve only if you trust the members, or reject the study.";
        if (!HasCounts)
        {
            return $"Ask for differential privacy only if all hospitals together have about {Needed:N0} {RarestWords}, or more. "
                + $"Otherwise {Otherwise}";
        }

        var rarest = CountRarest(study.MainSites);
        if (rarest < Needed || EstimateLoss() > GraveLoss)
        {
            return $"All hospitals together have about {rarest:N0} {RarestWords}, too few for differential privacy to give a useful "
                + $"result. So {Otherwise}";
        }

        return "The study has enough patients for differential privacy, which would limit this risk. You can ask the researcher for it.";
    }

    private string DescribeGiven()
    {
        var model = method.IsNetwork ? "One attention network with heatmaps" : "One regression";
        var hasDetails = PrivateReports.HasDetails(method.Model);
        var details = hasDetails ? " Held-out patients give coarse curves and the calibration." : "";
        var lacking = hasDetails ? "ratios" : "curves, ratios";
        return $"{model}, and its accuracy with an interval.{details} No {lacking}, subgroups or figures of single hospitals.";
    }

    private string DescribeModels()
    {
        var models = study.Inputs.Bags is null ? "A regression" : "Regressions and, on tiles, a network";
        return $"{models}. The report has all analyses, and the figures of single hospitals.";
    }

    private string DescribeLeak()
    {
        const string Start = "There is no differential privacy. The coordinator and all hospitals are members, and see the sums.";
        if (study.Inputs.Bags is not null)
        {
            return $"{Start} In trials with up to 900 patients, a member who held their slides recognised nearly all of them, and read "
                + "most outcomes. The finished model is not anonymous either.";
        }

        var columns = CovariateLayout.Columns(study).Length;
        if (!HasCounts)
        {
            return $"{Start} With {Readable.Counted(columns, "column")} and fewer than about {columns / SomeRecognised:N0} patients in "
                + "all, a member who holds their data is likely to recognise some of them, and to read some outcomes.";
        }

        var patients = Math.Max(1, CountOutcomes(study.MainSites).Sum());
        var found = ((double)columns / patients) switch
        {
            < SomeRecognised => "hardly more of them than by guessing",
            < MaxRecognised => "some of them, and to read some outcomes",
            _ => "most of them, and to read most outcomes",
        };
        return $"{Start} With {Readable.Counted(columns, "column")} and about {Readable.Counted(patients, "patient")}, a member who "
            + $"holds their data is likely to recognise {found}.";
    }

    private string DescribeLoss()
    {
        var smallAreas = study.Inputs.Bags is null || method.IsNetwork
            ? ""
            : " It reads the mean of the tiles, and so misses a signal in a small area.";
        if (!HasCounts)
            return $"It loses accuracy, and is very uncertain below about {Needed:N0} {RarestWords} over all hospitals.{smallAreas}";
        if (study.Task is RegressionTask)
            return $"The loss of accuracy was not measured for numeric outcomes; 'study check --data' tries it.{smallAreas}";

        var loss = EstimateLoss();
        if (loss > MaxLoss)
            return $"The noise may leave the model near chance.{smallAreas}";

        return $"The model is likely to lose up to {Math.Ceiling(100 * loss) / 100:0.00} of its {MetricName}.{smallAreas}";
    }

    /// <summary>Says how much the noise widens the headline's interval; empty if the patients are unknown.</summary>
    private string DescribeInterval()
    {
        if (!HasCounts || (method.IsNetwork && study.Split.ReadsMarks))
            return "";

        var figure = method.IsNetwork ? ForecastHeldOut() : Forecast(PatientGroup.Development, study.MainSites);
        var exact = GetMargin(figure with { NoiseVariance = 0 });
        return $"The 95 % interval of its {MetricName} will be about \u00b1{GetMargin(figure):0.00}, and \u00b1{exact:0.00} without noise.";
    }

    private Estimate ForecastHeldOut() => SecretShare > 0
        ? Forecast(PatientGroup.TestSet, study.MainSites, SecretShare)
        : Forecast(PatientGroup.External, study.Plan.Groups.ListSites(PatientGroup.External));

    private Estimate Forecast(PatientGroup group, IEnumerable<SiteId> sites, double share = 1) =>
        GetSums(group).Forecast([.. CountOutcomes(sites).Select(count => Math.Max(1, share * count))]);

    private PrivateTally GetSums(PatientGroup group) => PrivateReports.OfTraining(method, group);

    private static double GetMargin(Estimate figure)
    {
        var interval = figure.GetMetricInterval();
        return (interval.High - interval.Low) / 2;
    }

    /// <summary>Estimates the highest likely loss of AUC or C-index.</summary>
    private double EstimateLoss()
    {
        var sites = study.MainSites.Length;
        var noise = BoundedSum.GetNoise(method.FitShare, method.Cost) * Math.Sqrt((double)sites / NoiseShares.CountHonest(sites, sites));

        // The network's loss grows little with its features. It is about that of a regression on as many columns as this.
        const int NetworkColumns = 100;
        var columns = InputBlock.List(study).Sum(block => method.IsNetwork && !block.IsTable ? NetworkColumns : block.Width);

        // A mean over several classes suffers less from the rarest one. A number counts as two equal classes.
        var weight = CountOutcomes(study.MainSites).Count / 2.0;
        return LossPerNoise * noise * Math.Sqrt(columns) / (weight * Math.Max(1, (1 - SecretShare) * CountRarest(study.MainSites)));
    }

    private IEnumerable<string> ListWarnings()
    {
        if (!HasCounts)
            yield break;

        var rarest = CountRarest(study.MainSites);
        var tooFew = $"About {rarest:N0} {RarestWords} are few for differential privacy";
        if (rarest < Needed)
            yield return $"{tooFew}. Below about {Needed:N0}, the noise makes the accuracy very uncertain.";
        else if (EstimateLoss() > GraveLoss)
            yield return $"{tooFew}, unless the signal is strong. The study needs more patients, or fewer inputs.";

        if (study.Split.ReadsMarks || !study.Plan.Groups.HeldOut.Contains(PatientGroup.External))
            yield break;
        var external = CountRarest(study.Plan.Groups.ListSites(PatientGroup.External));
        if (external >= GetSums(PatientGroup.External).CountNeeded())
            yield break;
        var margin = GetMargin(Forecast(PatientGroup.External, study.Plan.Groups.ListSites(PatientGroup.External)));
        yield return $"The external validation has about {external:N0} {RarestWords}, so its interval will be about \u00b1{margin:0.00}.";
    }

    private long CountRarest(IEnumerable<SiteId> sites)
    {
        var counts = CountOutcomes(sites);
        return study.Task is SurvivalTask ? counts[1] : counts.Min();
    }

    /// <summary>Noise can make an answer negative.</summary>
    private List<long> CountOutcomes(IEnumerable<SiteId> sites)
    {
        var answers = sites.Where(outcomes.ContainsKey).Select(site => outcomes[site]).ToList();
        return [.. outcomes.Values.First().Select((_, outcome) => Math.Max(0, answers.Sum(counts => counts[outcome])))];
    }
}
