using System.Runtime.CompilerServices;

namespace Lamella.Federation;

/// <summary>
/// How the models of a study are trained, how updates are summed, and what leaves a hospital under which protection. Worker, site,
/// coordinator, policy, drafts, dossier and report all read it, so they cannot disagree (ADR 44).
/// </summary>
internal sealed class TrainingPlan
{
    /// <summary>The part of a guarantee's cost that pays for the noise on a hospital's number of patients: that of one more step.</summary>
    public const double CountShare = 1.0 / (PrivacySpec.Steps + 1);

    private static readonly ConditionalWeakTable<StudyProtocol, TrainingPlan> Compiled = [];

    private TrainingPlan(StudyProtocol study)
    {
        Study = study;
        Guarantee = study.Privacy;
        Sum = Summation.Of(study);
        Recipe = StudyRecipes.Choose(this);
        Methods = [.. study.Strategies.Select(Recipe.CreateMethod)];
    }

    public StudyProtocol Study { get; }

    public StudyRecipe Recipe { get; }

    /// <summary>Gets the method of each strategy, in the protocol's order.</summary>
    public ImmutableArray<TrainingMethod> Methods { get; }

    public Summation Sum { get; }

    public PatientGroups Groups => field ??= new PatientGroups(Study);

    /// <inheritdoc cref="StudyRecipe.Protection"/>
    public Protection Protection => Recipe.Protection;

    /// <summary>Gets the differential privacy of every training patient; null for none.</summary>
    public PrivacySpec? Guarantee { get; }

    public IEnumerable<TrainingMethod> Regressions => Methods.Where(m => m.IsRegression);

    /// <summary>Gets the methods that trial attacks try. Differential privacy bounds every attack on the others.</summary>
    public IEnumerable<TrainingMethod> AttackedMethods => Methods.Where(m => m.Protection != Protection.DifferentialPrivacy);

    /// <summary>Gets how a hospital with the guarantee charges its privacy budget; null if none has it.</summary>
    public ShareTariff? Tariff => (Study.Privacy ?? Study.ExternalPrivacy) is { } privacy ? new ShareTariff(this, privacy) : null;

    /// <summary>Gets whether any group of patients sends exact totals.</summary>
    public bool HasExactTotals => !Groups.Exact.IsEmpty;

    public bool HasRegression => Methods.Any(m => m.IsRegression);

    public bool HasNetwork => Methods.Any(m => !m.IsRegression);

    /// <summary>Gets whether any gradient has secret weights and noise.</summary>
    public bool PerturbsGradients => Methods.Any(m => m.Protection == Protection.Perturbation);

    /// <summary>Gets whether hospitals repeat the coordinator's steps of any model, and so receive each other's masked files.</summary>
    public bool RepeatsSteps => Methods.Any(m => m.RepeatsSteps);

    public bool CountsCodes => Methods.Any(m => m.CountsCodes);

    /// <summary>Gets the earlier study's model with which an update compares its own; null if it compares none.</summary>
    public string? EarlierModel => Methods.Any(m => m.Tally?.Update is not null) ? Study.Analyses!.EarlierModel : null;

    /// <summary>Gets the size from which one hospital's group keeps a column that is counted; null if none does.</summary>
    public int? CommonCode => Study.SecureAggregation?.CommonCode;

    /// <inheritdoc cref="SecureAggregationSpec.MergeRareCodes"/>
    public bool MergesRareCodes => Study.SecureAggregation?.MergeRareCodes is true;

    /// <summary>Gets whether hospitals report their number of training patients only with noise, and rounded up.</summary>
    public bool RoundsCounts => Guarantee is not null;

    /// <summary>
    /// Gets the number of exact gradients that all regressions send over one training set. Other seeds have other training sets, which
    /// nobody else knows; on the same one they repeat the fit, but for its first gradient.
    /// </summary>
    public long ExactGradients
    {
        get
        {
            var exact = Methods.OfType<ExactGradient>().ToList();
            var ofOneSeed = exact.Sum(method => method.RoundsOfSite);
            if (exact.Count == 0 || !Study.Split.IsSameForAllSeeds)
                return ofOneSeed;

            var firstGradients = Study.Models is null ? 1 : exact.Count;
            return ofOneSeed + ((Study.Seeds.Length - 1) * firstGradients);
        }
    }

    public TrainingMethod this[string strategy] => Methods.First(m => m.Name == strategy);

    public static TrainingPlan Of(StudyProtocol study) => Compiled.GetValue(study, protocol => new TrainingPlan(protocol));

    /// <summary>Finds the differential privacy of all patients of a hospital; null for none.</summary>
    public PrivacySpec? FindGuarantee(SiteId site)
    {
        var isExternal = Study.Sites.Any(spec => spec.Id == site && Recipe.FindHeldOut(spec) == PatientGroup.External);
        return Groups.FindGuarantee(isExternal ? PatientGroup.External : PatientGroup.Development);
    }

    /// <summary>
    /// Gets whether differential privacy covers all that leaves a hospital. No patient there may decide how another is read.
    /// </summary>
    public bool HasGuarantee(SiteId site) => FindGuarantee(site) is not null;

    /// <summary>Gets whether the exact gradients determine all rows of a hospital: they do if there are as many as patients.</summary>
    public bool ExposesRows(long patients) => ExactGradients >= Math.Max(1, patients);

    /// <summary>Gets the most training patients that a model's early stopping sets aside, where the split has no validation set.</summary>
    public int CountSetAside(int patients) =>
        Study.Split is CrossValidation ? 0 : Methods.Max(m => m.Model.Training.EarlyStopping?.CountValidation(patients) ?? 0);

    /// <summary>Adds the guarantee's noise to a hospital's number of training patients, and rounds it up.</summary>
    public long AddCountNoise(long patients, RandomStream draws)
    {
        if (patients == 0)
            return 0;

        // Gaussian mechanism: a patient changes the count by 1, so the cost is 1 / variance.
        var noise = draws.NextGaussian() / Math.Sqrt(CountShare * Guarantee!.GetCost());
        return PrivacySpec.RoundUp(patients + (long)Math.Round(noise));
    }
}
