using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Every key of a study protocol: the one declaration behind validation, the JSON schema and the reference page.</summary>
internal static class StudySchema
{
    /// <summary>The whole file.</summary>
    public static readonly GroupSchema Root = new(
        new("study", Id, "Short name of the study.", true),
        new("title", Text, "The study's title, in one line.", true),
        new("question", Text, "The question in plain language; the report opens with it."),
        new("caution", Text, "A caution the report prints next to the results."),
        new("runs", new ChoiceSchema("deployed", "simulated"), "Where the study is meant to run. If hospitals would refuse it, 'study "
            + "check' fails with deployed, says nothing with simulated, and warns by default."),
        new("seeds", new ListSchema(Seed, 1, 10_000), "Seeds of the runs; every random draw of a run follows from its seed.", true),
        new("sites", new ListSchema(SiteSchema(), 1, 1000), "The hospitals.", true),
        new("oneComputer", Flag, "Whether all hospitals' data are on one computer. A cross-validation then trains on all patients in "
            + "one place, without masks or noise. A pilot sets it. By default, a simulation imitates a federation."),
        new("dictionary", new ListSchema(VariableSchema(), 1, 100_000), "Every variable the study reads.", true),
        new("include", new ListSchema(CriterionSchema(), 1, 100), "Inclusion criteria that every patient must meet. Default: none."),
        new("stain", Text, "The stain of the study's slides: H&E, the name of another stain, or any. A slide whose row states another "
            + "stain is left out. Default: H&E."),
        new("requireSlides", Flag, "Whether patients without a bag are excluded. By default, such a patient is an error."),
        new("task", TaskSchema(), "What is predicted.", true),
        new("inputs", InputSchema(), "What the outcome is predicted from.", true),
        new("split", SplitSchema(), "How patients are split into training and test sets; always by patient.", true),
        new("model", ModelSchemas.Model, "The head: a preset by name, or composed from blocks.", true) { Unless = "models" },
        new("updates", ShortHash, "The earlier study that this one retrains, by the first digits of its hash. Hospitals repeat its sums. "
            + "A study that only tests a model leaves out the earlier study's patients."),
        new("start", StartSchema(),
            "A finished model whose weights the study starts from. By default, training starts from random weights."),
        new("training", TrainingSchemas.Training, "Rounds, batches and optimiser of the federated arms.", true) { Unless = "models" },
        new("strategies", new ListSchema(StrategySchemas.Strategy, 1, 100),
            "The ways of combining updates. Each trains one federated model.", true)
        { Unless = "models" },
        new("models", new ListSchema(StudyModelSchema(), 1, 10),
            "Several models that are compared on the same patients, from simple to complex; instead of model, training and strategies."),
        new("primary", Id, "The name of the model that answers the study. With validation, the validation patients choose it."),
        new("baselines", TrainingSchemas.Baselines, "The other ways of training with which the federated model is compared."),
        new("quorum", RoundSchemas.Quorum, "The conditions for closing a round, all of which must hold."),
        new("secureAggregation", RoundSchemas.SecureAggregation, "Settings of the masks, with which only the sum of updates can be read."),
        new("privacy", RoundSchemas.Privacy,
            "Differential privacy, whatever other keys say: one private regression replaces all models and analyses. Default: none."),
        new("externalPrivacy", RoundSchemas.Privacy,
            "Differential privacy for the hospitals that only test, which then need no agreement. They test the primary model, and "
                + "whether the slides add. Default: they send exact totals."),
        new("analyses", Analyses, "Federated evaluation: figures over all hospitals."),
        new("reporting", ReportingSchema(), "What is reported and what is withheld."),
        RetiredSchema.Key("tune", stored: null, RetiredKeys.Tune.Remedy),
        RetiredSchema.Key("aggregation", stored: null, RetiredKeys.Aggregation.Remedy),
        RetiredSchema.Key("late", stored: null, RetiredKeys.Late.Remedy),
        RetiredSchema.Key("normFactor", stored: null, RetiredKeys.NormFactor.Remedy));

    internal static GroupSchema Analyses => new(
        new("version", new IntegerSchema(AnalysesSpec.OldestVersion, AnalysesSpec.NewestVersion),
            "The version of the totals. Every new study gets 4, and a finished study keeps its own."),
        new("exact", new FlagSchema(),
            "Drafts of earlier releases have true, which has no effect. Without differential privacy, counts are always exact."),
        new("countOutliers", new FlagSchema(),
            "With true (the default) and privacy, the hospitals count extreme errors of a predicted number, which widen the interval "
                + "of R2."),
        new("measureScale", new FlagSchema(),
            "Lamella sets it to true with privacy. The C-index or R2 then measures the size of the outcome, and does not rely on the "
                + "dictionary's."),
        new("countCorrections", new FlagSchema(),
            "With true, the report counts the slides that were excluded or outlined by hand. It has no effect with privacy. Default: true "
                + "if the bags have an extraction."),
        new("earlierModel", new TextSchema(),
            "In a retraining: the earlier study's model with which the new ones are compared on the new patients. It has no effect with "
                + "privacy."),
        new("thresholds", new ListSchema(new NumberSchema(0, 1, isMinExclusive: true, isMaxExclusive: true), 1, AnalysesSpec.MaxThresholds),
            "Binary tasks: probabilities from which a patient is called positive. Default: none."),
        new("adjustFor", Texts, "The variables for which the slide score's odds or hazard ratio is adjusted, in binary and survival "
            + "tasks. By default, the report has no ratios."),
        new("mergeCodes", new ListSchema(new GroupSchema(
                new("variable", Text, "A variable of the dictionary.", true),
                new("codes", new ListSchema(Text, 2, 1000), "Its codes that count as one.", true)), 1, 100),
            "Codes that are one level in the ratios and subgroups, such as a rare stage and its neighbour. Default: none."),
        new("subgroups", new ListSchema(new GroupSchema(
                new("variable", Text, "A variable of the dictionary.", true),
                new("cuts", new ListSchema(new NumberSchema(-1e12, 1e12), 1, AnalysesSpec.MaxLevels - 1),
                    "A number's values at which a further group begins.")), 1, AnalysesSpec.MaxSubgroups),
            "Binary and survival tasks: groups of patients that get a figure and a ratio of their own. Default: none."),
        new("riskGroups", new IntegerSchema(2, AnalysesSpec.MaxRiskGroups),
            $"Survival: the number of groups by predicted risk. Default: {RiskGroups.Usual}."),
        new("riskCuts", new ListSchema(new NumberSchema(-1e12, 1e12), 1, AnalysesSpec.MaxRiskGroups - 1),
            "In the test of a survival model: the scores at which its further risk groups begin, from its passport. By default, the "
                + "patients are cut into equal groups again."),
        new("slideMirror", new ListSchema(new NumberSchema(-1e12, 1e12), 1, 100 * ClinicalMirror.MaxColumns),
            "In a validation with externalPrivacy: what each clinical column predicts of the model's slide score, from its passport. "
                + "Without it, the study does not test whether the slides add."),
        new("times", new ListSchema(new NumberSchema(0, 1e12, isMinExclusive: true), 1, AnalysesSpec.MaxTimes),
            "Survival: the rising times at which it is estimated. Default: five round times that fit the dictionary."));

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
        new("scaling", Sha256,
            "Hash of scaling.json beside it: the sums that scaled its inputs. By default, hospitals release sums if inputs need them."),
        new("origin", Sha256,
            "The hash of the weights as they were trained. Hospitals use it to leave the model's training patients out of the test."));

    private static GroupSchema SiteSchema() => new(
        new("id", Id, "The site's short name.", true),
        new("role", ChoiceSchema.Of<SiteRole>(),
            "A hospital with the role train (the default) trains and tests the model. An external one only tests it."),
        new("name", Text, "The name in the report. Default: the id."));

    private static GroupSchema VariableSchema() => new(
        new("name", Text, "Name of the variable; give either name or names."),
        new("names", new ListSchema(Text, 1), "Several variables alike in everything but the name."),
        new("meaning", Text, "What it means, for the data steward who matches it. A few words also label it in reports."),
        new("type", ChoiceSchema.Of<VariableType>(), "A code is one value of a list. A text is never a predictor.", true),
        new("unit", Text, "Unit of a number."),
        new("typical", new NumberSchema(-1e12, 1e12),
            "Typical value of a number by general knowledge (a textbook, a published study), never from the patients of the study."),
        new("spread", new NumberSchema(0, 1e12, isMinExclusive: true),
            "The standard deviation of a number, from general knowledge."),
        new("codes", new ListSchema(Text, 2, 10_000), "Allowed codes, in the order of their one-hot columns."),
        new("missing", Texts, "Values that mean 'not known', beside the empty cell."),
        new("knownAt", ChoiceSchema.Of<KnownAt>(),
            "When the value becomes known. Only a variable that is known at diagnosis may be a predictor.", true));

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
            new("classes", new ListSchema(Text, 2, 1000), "Its codes in class order. Default: all codes of the dictionary."),
        ]),
        ("survival", "Time to event; proportional hazards.",
        [
            new("time", Text, "A number variable, not negative.", true),
            new("event", Text, "A variable that is 1 when the event was seen and 0 when censored.", true),
            new("loss", ChoiceSchema.Of<CoxLoss>(), "exponential (the default) has one constant baseline hazard, so that very small "
                + "hospitals count too. breslow is Cox's loss within each hospital. batchMean is the loss of the published TCGA-BRCA "
                + "benchmark."),
            new("competingEvents", Flag, "Whether patients with a competing event, such as death from another cause, are among the "
                + "censored. The report then says that its results are cause-specific. Default: false."),
        ]),
        ("regression", "A number; mean squared error.", [new("outcome", Text, "A number variable.", true)]));

    private static GroupSchema InputSchema() => new(
        new("clinical", new EitherSchema(new ChoiceSchema("all"), Texts),
            "Names of variables, or all: every number and code known at diagnosis that is not the outcome."),
        new("bags", BagSchema(), "Feature bags, one per patient."),
        new("standardise", ScaleSchema("none", "site", "federated", "declared"),
            "How clinical numbers are scaled. declared uses the dictionary's typical value and spread, and site each hospital's own "
                + "training patients. federated uses exact sums, which a hospital releases only once. Default: declared if the "
                + "dictionary allows it, or else none."),
        RetiredSchema.Key("smallestGroup", Count(1000), RetiredKeys.SmallestGroup.Remedy),
        FusionField());

    private static Field FusionField() =>
        new("fusion", ChoiceSchema.Of<Fusion>(),
            "Whether clinical variables are combined with the slides inside the head (early), or added to its output (late).");

    private static GroupSchema BagSchema() => new(
        new("kind", ChoiceSchema.Of<BagKind>(), "Whether a row of a bag describes a tile (the default) or a whole slide."),
        new("dimension", Count(65_536), "Features per row.", true),
        new("contractSha256", Sha256,
            "The hash of the extraction contract that all bags must have. Default: that of 'extraction' or 'declaredContract', or "
            + "else of the first site."),
        ExtractionSchema.Key,
        DeclaredFeaturesSchema.Key,
        new("maxTiles", CountOrZero(1_000_000), "At most this many tiles of a patient, by a seeded draw; 0: all."),
        new("standardise", ScaleSchema("site", "federated", "noisy"),
            "How features are scaled. With noisy, each hospital releases one set of sums with noise for each extraction contract, which "
            + "serves all models and later studies. The other values work as in inputs.standardise. By default, features are not scaled."),
        PoolField());

    private static ChoiceSchema ScaleSchema(params string[] scales) => new(scales)
    {
        Retired = { ["harmonised"] = RetiredKeys.Harmonised, ["reusable"] = RetiredKeys.Reusable },
    };

    private static Field PoolField() =>
        new("pool", new ListSchema(ChoiceSchema.Of<TileStatistic>(), 1, 5), "Statistics that summarise a patient's tiles in one row, for "
            + "a regression. share is the share of tiles above the mean. By default, the head gets the tiles.");

    private static Field ValidationField() =>
        new("validationShare", new NumberSchema(0, 0.5, isMinExclusive: true, isMaxExclusive: true),
            "Share of patients who validate under every seed, and are neither trained nor tested on. Default: none.");

    private static KindSchema SplitSchema() => new(
        ("column", "A column of each hospital's table assigns the patients. The map names it.", [ValidationField()]),
        ("seeded", "Each site draws its test patients, stratified by class or event.",
        [
            new("testShare", new NumberSchema(0, 1, isMinExclusive: true, isMaxExclusive: true), "Share of patients tested on.", true),
            new("seed", Seed, "Fixed seed of the draw. Default: the run's seed, so every seed has its own split."),
            ValidationField(),
        ]),
        ("cross-validation", "Every patient trains and is tested, and one run trains the models of all folds.",
        [
            new("folds", new IntegerSchema(1, MaskRequirements.MaxFits - 1), "Number of folds. Default: 5; with privacy, 1."),
            new("testSet", Flag, "Whether each hospital's map marks a test set. Its patients are in no fold, and test the released "
                + "model. Default: false."),
            new("testShare", new NumberSchema(0, 1, isMinExclusive: true, isMaxExclusive: true),
                "With privacy: each patient's chance of a secret lot for the test set. Default for a network without held-out "
                + "patients: 0.25."),
            new("outsideTestSet", new ListSchema(Id, 1, 1000), "With testSet: the external hospitals that are reported apart, with all "
                + "their patients. By default, an external hospital adds its test patients to the test set."),
        ]),
        ("folds", "", [new("folds", Count(1000), ""), new("seed", Seed, ""), ValidationField()]))
    {
        Retired = { ["folds"] = RetiredKeys.Folds },
    };

    private static GroupSchema ReportingSchema() => new(
        new("minimumCell", CountOrZero(1_000_000),
            "A hospital withholds its metrics if a class has fewer test patients than this. Default: 5."),
        new("bootstrap", CountOrZero(1_000_000), "Bootstrap replicates behind each interval that needs them."),
        new("verdict", new GroupSchema(
            new Field("margin", new NumberSchema(0, 1, isMinExclusive: true),
                "The largest loss in the first metric at which the federated model still counts as not inferior.")),
            "The rule by which the federated model is compared with the hospitals' own. Default: a margin of 0.05."),
        RetiredSchema.Key("probabilityBins", Count(50), RetiredKeys.ProbabilityBins.Remedy),
        new("tileCategories",
            new ListSchema(new TextSchema(TissueKinds.NamePattern, TissueKinds.NameRule), TissueKinds.MinCount, TissueKinds.MaxCount),
            "The kinds of tissue among which pathologists choose in a blinded tile review, such as tumour, stroma and fat."),
        new("permuteOutcome", Flag, "Test only: outcomes are permuted within each site before training, as a negative control."));
}
