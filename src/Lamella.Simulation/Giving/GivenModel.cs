namespace Lamella.Simulation;

/// <summary>
/// Trains a model for outsiders on a pilot's training patients, with differential privacy. Its protocol is built from her choices
/// and a <see cref="PublicDictionary"/>, so that nothing of the pilot's table or results can enter it.
/// </summary>
internal sealed class GivenModel
{
    private static readonly SiteId Site = new("pilot");

    private readonly StudyProtocol pilot;
    private readonly DrawSource draws;
    private readonly PrivateTraining method;
    private readonly List<Example> patients;

    /// <param name="secret">The source of all noise.</param>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public GivenModel(Study study, double epsilon, byte[] secret)
    {
        pilot = study.Protocol;
        draws = new DrawSource(Site.Value, secret);
        var hospitals = ReadHospitals(study);
        var everybody = hospitals.SelectMany(hospital => hospital.Cohort.Train).ToList();

        var cost = PrivacyAccountant.GetCost(epsilon, PrivacySpec.Delta);
        var dictionary = new PublicDictionary(pilot, cost, draws.Open(0, Purposes.GivenDictionary));
        var predictors = dictionary.ChoosePredictors(everybody.Select(patient => patient.Values));
        var sizes = everybody.ConvertAll(patient => (double)(pilot.Task is SurvivalTask ? patient.OutcomeTime : patient.OutcomeValue));
        Protocol = CreateProtocol(predictors, [.. dictionary.DescribeOutcome(sizes)], epsilon);

        // No count and no report leaves, so the fit gets all that the dictionary has left.
        var planned = (PrivateTraining)Protocol.Plan.Methods[0];
        method = planned.WithEpsilon(PrivacyAccountant.GetEpsilon(cost * (1 - dictionary.Share) / planned.FitShare, PrivacySpec.Delta));
        patients = [.. hospitals.SelectMany(hospital => ReadExamples(study, hospital.Id, hospital.Cohort, dictionary, predictors))];
    }

    public StudyProtocol Protocol { get; }

    /// <summary>Gets how the features were made.</summary>
    public FeatureContract? Features { get; private set; }

    /// <summary>Gets the signatures of the slides of each patient who would train, by her id.</summary>
    public static Dictionary<string, string[]> ListSlides(Study study)
    {
        var cohorts = ReadHospitals(study).ConvertAll(hospital => hospital.Cohort);
        var slides = cohorts.SelectMany(cohort => cohort.UsedSlides);
        var signatures = slides.ToLookup(slide => slide.Patient, slide => slide.ReadSignature().Hash);
        var ids = cohorts.SelectMany(cohort => cohort.Train).Select(patient => patient.Id).Distinct();
        return ids.ToDictionary(id => id, id => signatures[id].OfType<string>().ToArray());
    }

    /// <summary>Trains the model that leaves, and gets its weights.</summary>
    public float[] Train(CancellationToken cancellation)
    {
        var state = Fit(FitPatients.Read(method, patients), "all", cancellation);
        return state[..method.Shape.Manifest.TotalCount];
    }

    /// <summary>Cross-validates the same training in the pilot's folds. The figure is exact, so it must not leave with the model.</summary>
    /// <returns>Null if the patients give none.</returns>
    public double? Measure(CancellationToken cancellation)
    {
        var folds = patients.Select(patient => patient.Fold).Distinct().Order().ToList();
        var tested = AllCores.Select(folds, fold =>
        {
            var state = Fit(FitPatients.Read(method, patients.FindAll(patient => patient.Fold != fold)), $"fold {fold}", cancellation);
            var heldOut = patients.Where(patient => patient.Fold == fold).Select(patient => patient with { Fold = null }).ToList();
            return PrivateTrial.Test(method, state, FitPatients.Read(method, heldOut));
        });

        // The noise gives each fold's model another intercept, so only patients of the same fold are compared.
        return folds.Count > 1 ? tested.Average() : null;
    }

    private static List<(SiteId Id, Cohort Cohort)> ReadHospitals(Study study) =>
    [
        .. study.Protocol.Sites.Where(site => site.Role == SiteRole.Train).OrderBy(site => site.Id).Select(site =>
            (site.Id, new SiteDataLoader(study.Protocol, site, study.Sites[site.Id]).ReadCohort(study.Protocol.Seeds[0]))),
    ];

    /// <summary>A single row of the table can decide that a study has competing events.</summary>
    private static TaskSpec ChooseTask(TaskSpec task) => task is SurvivalTask survival ? survival with { CompetingEvents = null } : task;

    private float[] Fit(List<FitPatient> training, string name, CancellationToken cancellation) => new PrivateFit(method).RunAlone(training,
        round => draws.Below(name).Open(0, Purposes.GivenFit, (ulong)round), (_, _, _) => cancellation.ThrowIfCancellationRequested());

    private StudyProtocol CreateProtocol(List<Variable> predictors, List<Variable> outcomes, double epsilon)
    {
        var protocol = new StudyProtocol
        {
            Study = DraftSites.IdOf(outcomes[0].Name),
            Title = $"Predicting {outcomes[0].Name}",
            Seeds = [0],
            Sites = [new SiteSpec(Site, SiteRole.Train)],
            Dictionary = [.. predictors, .. outcomes],
            Stain = pilot.Stain,
            Task = ChooseTask(pilot.Task),
            Inputs = new InputSpec { Clinical = [.. predictors.Select(predictor => predictor.Name)], Bags = pilot.Inputs.Bags },
            Split = new CrossValidation(),
            Model = HeadPresets.Create(pilot.Plan.HasNetwork ? HeadPresets.LinearAttention : "linear"),
            Training = new TrainingSpec { Rounds = 1, Batch = DraftModels.Batch, Optimiser = new OptimiserSpec { LearningRate = 1 } },
            Strategies = [],
            Baselines = new BaselineSpec(),
            Privacy = new PrivacySpec { Epsilon = epsilon },
        };

        // Nobody is held out, so no sum is spent on what only their report would need.
        return GuaranteeSettings.Apply(DefaultSettings.Apply(protocol)) with { Split = new CrossValidation(Folds: 1) };
    }

    private IEnumerable<Example> ReadExamples(Study study, SiteId site, Cohort cohort, PublicDictionary dictionary,
        List<Variable> predictors)
    {
        var seed = pilot.Seeds[0];
        var bags = SiteBags.Open(cohort, site, study.Sites[site], Protocol.Inputs.Bags!, seed);
        Features = bags.Contract;
        var encoder = CovariateEncoder.ForOthers(Protocol);
        var scale = encoder.Standardise(Standardisation.Declared, patients: [], sums: []);
        var folds = cohort.DealFolds?.Invoke(seed);
        foreach (var patient in cohort.Train)
        {
            var translated = patient with { Values = [.. predictors.Select(predictor => dictionary.Translate(predictor, patient.Values))] };
            var outcome = new Outcome(patient.OutcomeValue, patient.OutcomeTime);
            yield return new Example(patient.Id, encoder.Encode(translated, scale), bags.Of(patient.Id, with: null), outcome)
            {
                Fold = folds?[patient.Id] ?? 0,
            };
        }
    }
}
