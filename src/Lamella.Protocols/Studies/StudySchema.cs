using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Every key of a study protocol: the one declaration behind validation, the JSON schema and the reference page.</summary>
internal static class StudySchema
{
    /// <summary>The whole file.</summary>
    public static readonly GroupSchema Root = new(
        new("study", Id, "Short name of the study.", true),
        new("title", Text, "One line for people.", true),
        new("question", Text, "The question in plain language; the report opens with it."),
        new("caution", Text, "A caution the report prints next to the results."),
        new("runs", new ChoiceSchema("deployed", "simulated"), "deployed: 'study check' fails where hospitals would refuse the study; "
            + "simulated: it does not look at their policy; left out: it warns."),
        new("seeds", new ListSchema(Seed, 1, 10_000), "Seeds of the runs; every random draw of a run follows from its seed.", true),
        new("sites", new ListSchema(SiteSchema(), 1, 1000), "The hospitals.", true),
        new("dictionary", new ListSchema(VariableSchema(), 1, 100_000), "Every variable the study reads.", true),
        new("include", new ListSchema(CriterionSchema(), 1, 100), "Inclusion criteria that every patient must meet; left out: none."),
        new("requireSlides", Flag, "Whether patients without a bag are excluded; left out: such a patient is an error."),
        new("task", TaskSchema(), "What is predicted.", true),
        new("inputs", InputSchema(), "What it is predicted from.", true),
        new("split", SplitSchema(), "How patients are split into training and test sets; always by patient.", true),
        new("model", ModelSchemas.Model, "The head: a preset by name, or composed from blocks.", true) { Unless = "models" },
        new("start", StartSchema(), "A finished model whose weights the study starts from; left out: they are drawn."),
        new("training", TrainingSchemas.Training, "Rounds, batches and optimiser of the federated arms.", true) { Unless = "models" },
        new("strategies", new ListSchema(StrategySchemas.Strategy, 1, 100), "The federated arms.", true) { Unless = "models" },
        new("models", new ListSchema(StudyModelSchema(), 1, 10),
            "Several models that are compared on the same patients, from simple to complex; instead of model, training and strategies."),
        new("primary", Id, "With models: the one that answers the study; result: the best figure over all patients chooses it; "
            + "validation: validation patients choose it."),
        new("baselines", TrainingSchemas.Baselines, "The arms they are compared with."),
        new("tune", TrainingSchemas.Tune, "Settings among which every arm chooses on its training patients; left out: no choice."),
        new("quorum", RoundSchemas.Quorum, "What it takes to close a round; all of it must hold."),
        new("secureAggregation", RoundSchemas.SecureAggregation, "Masks updates, so that only their sum can be read; left out: no masks."),
        new("privacy", RoundSchemas.Privacy,
            "Differential privacy. It sets masks, the first seed, one split and 40 steps, whatever other keys say; left out: none."),
        new("aggregation", RoundSchemas.Aggregation, "How the sites' updates become one; left out: the strategy's weighted mean."),
        new("late", RoundSchemas.Late, "Updates that come after their round count in the next one; left out: they are set aside."),
        new("normFactor", RoundSchemas.NormFactor,
            "An update whose norm is more than this many times the expected one is rejected; left out: 10."),
        new("analyses", AnalysesSchema(),
            "Figures over all hospitals, from masked totals with noise; left out: a report rests on the figures of single hospitals."),
        new("reporting", ReportingSchema(), "What is reported and what is withheld."));

    private static GroupSchema AnalysesSchema() => new(
        new("thresholds", new ListSchema(new NumberSchema(0, 1, isMinExclusive: true, isMaxExclusive: true), 1, AnalysesSpec.MaxThresholds),
            "Binary tasks: probabilities from which a patient is called positive; left out: none."),
        new("adjustFor", Texts, "Binary and survival tasks: the variables beside which the score of the slides gets an odds or hazard "
            + "ratio; left out: no ratios."),
        new("subgroups", new ListSchema(new GroupSchema(
                new("variable", Text, "A variable of the dictionary.", true),
                new("cuts", new ListSchema(new NumberSchema(-1e12, 1e12), 1, AnalysesSpec.MaxLevels - 1),
                    "A number's values at which a further group begins.")), 1, AnalysesSpec.MaxSubgroups),
            "Binary and survival tasks: groups of patients that get a figure and a ratio of their own; left out: none."),
        new("riskGroups", new IntegerSchema(2, AnalysesSpec.MaxRiskGroups),
            $"Survival: the number of groups by predicted risk; left out: {RiskGroups.Usual}."),
        new("times", new ListSchema(new NumberSchema(0, 1e12, isMinExclusive: true), 1, AnalysesSpec.MaxTimes),
            "Survival: the rising times at which it is estimated; left out: five round times that fit the dictionary."));

    private static GroupSchema StudyModelSchema() => new(
        new("name", Id, "The model's name in results.", true),
        new("reads", ChoiceSchema.Of<ModelInputs>(), "Which of the study's inputs it gets: all (default), clinical or bags."),
        PoolField(),
        FusionField(),
        new("model", ModelSchemas.Model, "Its head.", true),
        new("training", TrainingSchemas.Training, "Its rounds, batches and optimiser.", true),
        new("strategy", StrategySchemas.Strategy, "How hospitals train it together.", true));

    private static GroupSchema StartSchema() => new(
        new("model", Sha256, "Hash of its file of weights, model.safetensors in the folder with the study's name.", true),
        new("scaling", Sha256, "Hash of scaling.json beside it: the sums that scaled its inputs; left out: hospitals release sums if "
            + "inputs need them."),
        new("origin", Sha256, "Hash of the weights as they were trained, if a passport changed them: hospitals test on other patients."));

    private static GroupSchema SiteSchema() => new(
        new("id", Id, "The site's short name.", true),
        new("role", ChoiceSchema.Of<SiteRole>(), "train (default): trains and is tested on; external: is only tested on."),
        new("name", Text, "Name for people; left out: the id."));

    private static GroupSchema VariableSchema() => new(
        new("name", Text, "Name of the variable; give either name or names."),
        new("names", new ListSchema(Text, 1), "Several variables alike in everything but the name."),
        new("meaning", Text, "What it means, for the data steward who maps it."),
        new("type", ChoiceSchema.Of<VariableType>(), "number, code (one of a list) or text (never a predictor).", true),
        new("unit", Text, "Unit of a number."),
        new("typical", new NumberSchema(-1e12, 1e12),
            "Typical value of a number by general knowledge (a textbook, a published study), never from the patients of the study."),
        new("spread", new NumberSchema(0, 1e12, isMinExclusive: true),
            "How far values usually lie from it, by general knowledge: their standard deviation."),
        new("codes", new ListSchema(Text, 2, 10_000), "Allowed codes, in the order of their one-hot columns."),
        new("missing", Texts, "Values that mean 'not known', beside the empty cell."),
        new("knownAt", ChoiceSchema.Of<KnownAt>(), "diagnosis: may be a predictor; later: as a predictor it is refused.", true));

    private static GroupSchema CriterionSchema() => new(
        new("variable", Text, "A code or number of the dictionary. Patients without its value are excluded.", true),
        new("codes", new EitherSchema(Text, new ListSchema(Text, 1, 10_000)), "The included code, or a list of several."),
        new("min", new NumberSchema(-1e12, 1e12), "The smallest included number."),
        new("max", new NumberSchema(-1e12, 1e12), "The largest included number."));

    private static KindSchema TaskSchema() => new(
        ("binary", "Two classes; binary cross-entropy.",
        [
            new("outcome", Text, "A code variable.", true),
            new("positive", new EitherSchema(Text, new ListSchema(Text, 1, 10_000)),
                "The code that is the positive class, or a list of several; every other code is negative.", true),
        ]),
        ("multiclass", "Several classes; cross-entropy.",
        [
            new("outcome", Text, "A code variable.", true),
            new("classes", new ListSchema(Text, 2, 1000), "Its codes in class order; left out: all codes of the dictionary."),
        ]),
        ("survival", "Time to event; proportional hazards.",
        [
            new("time", Text, "A number variable, not negative.", true),
            new("event", Text, "A variable that is 1 when the event was seen and 0 when censored.", true),
            new("loss", ChoiceSchema.Of<CoxLoss>(), "breslow (default): Cox's, within each hospital; exponential: one constant baseline "
                + "for all, so that tiny hospitals count; batchMean: the form of the published TCGA-BRCA benchmark."),
        ]),
        ("regression", "A number; mean squared error.", [new("outcome", Text, "A number variable.", true)]));

    private static GroupSchema InputSchema() => new(
        new("clinical", new EitherSchema(new ChoiceSchema("all"), Texts),
            "Names of variables, or all: every number and code known at diagnosis that is not the outcome."),
        new("bags", BagSchema(), "Feature bags, one per patient."),
        new("standardise", new ChoiceSchema("none", "site", "federated", "declared", "harmonised"),
            "none (default), declared (typical value and spread of the dictionary), site "
            + "(own training rows), federated (one exact sum of each site's patients, given once) or harmonised (common mean and spread "
            + "beside the outcome's effect; in simulation only)."),
        new("smallestGroup", Count(1000), "A code, or a 0 or 1, that fewer training patients of a hospital have is hidden there; left out: "
            + "none is."),
        FusionField());

    private static Field FusionField() =>
        new("fusion", ChoiceSchema.Of<Fusion>(), "How clinical variables meet the bag when both are given: early or late.");

    private static GroupSchema BagSchema() => new(
        new("kind", ChoiceSchema.Of<BagKind>(), "tiles (default) or slide: one embedding per slide."),
        new("dimension", Count(65_536), "Features per row.", true),
        new("contractSha256", Sha256,
            "Feature contract all bags must carry; left out: the first site's is asked of all."),
        new("maxTiles", CountOrZero(1_000_000), "At most this many tiles of a patient, by a seeded draw; 0: all."),
        new("standardise", new ChoiceSchema("site", "federated", "harmonised", "reusable"), "Scales each column that the model gets: "
            + "reusable (one set of sums of each site's patients, for all models and later studies), site (own training patients), "
            + "federated (one exact sum of each site's patients, given once) or harmonised (common mean and spread beside the outcome's "
            + "effect; in simulation only); left out: as they are."),
        PoolField());

    private static Field PoolField() =>
        new("pool", new ListSchema(ChoiceSchema.Of<TileStatistic>(), 1, 5), "Describes all tiles of a patient in one row, for heads that "
            + "take no tiles: mean, spread, quartiles, max, share (of tiles above the mean); left out: the head gets the tiles.");

    private static Field ValidationField() =>
        new("validationShare", new NumberSchema(0, 0.5, isMinExclusive: true, isMaxExclusive: true),
            "Share of patients who validate under every seed, and are neither trained nor tested on; left out: none.");

    private static KindSchema SplitSchema() => new(
        ("column", "A column of the site's table says it; the site's map names column and values.", [ValidationField()]),
        ("seeded", "Each site draws its test patients, stratified by class or event.",
        [
            new("testShare", new NumberSchema(0, 1, isMinExclusive: true, isMaxExclusive: true), "Share of patients tested on.", true),
            new("seed", Seed, "Fixed seed of the draw; left out: the run's seed, so every seed has its own split."),
            ValidationField(),
        ]),
        ("cross-validation", "With masks: every patient trains and is tested, and one run trains the models of all folds.",
            [new("folds", new IntegerSchema(2, MaskRequirements.MaxFits - 1), "Number of folds; left out: 5.")]),
        ("folds", "Cross-validation: each seed deals the patients into folds, and tests each with a model of the others.",
        [
            new("folds", new IntegerSchema(2, 1000), "Number of folds.", true),
            new("seed", Seed, "Fixed seed of one deal; then the run of seed s tests only fold s mod folds."),
            ValidationField(),
        ]));

    private static GroupSchema ReportingSchema() => new(
        new("minimumCell", CountOrZero(1_000_000),
            "A class with fewer test patients than this at a site: that site's metrics are withheld."),
        new("bootstrap", CountOrZero(1_000_000), "Bootstrap replicates behind each interval that needs them."),
        new("verdict", new GroupSchema(
            new Field("margin", new NumberSchema(0, 1, isMinExclusive: true),
                "Difference in the first metric that does not matter: above minus this, the federated model is not inferior.")),
            "Sites sign by how much the federated model is better than their own, so that the report can answer; left out: they do not."),
        new("probabilityBins", new IntegerSchema(2, 50),
            "Binary tasks: sites sign the calibration of the federated model, and count their test patients in so many ranges of predicted "
                + "probability; left out: they do not."),
        new("tileCategories", new ListSchema(new TextSchema("^(?!other$)[A-Za-z][A-Za-z0-9 ,()/-]{0,39}$",
            "1 to 40 letters, digits and spaces, starting with a letter, not 'other'"), 2, 9),
            "Kinds of tissue, such as tumour, stroma and fat, among which pathologists choose for the tiles that decide the model's "
                + "results; sites sign how many there are of each; left out: they do not."),
        new("permuteOutcome", Flag, "Test only: outcomes are permuted within each site before training, as a negative control."));
}
