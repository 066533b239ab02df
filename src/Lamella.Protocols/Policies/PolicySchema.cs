using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Every key of a site's policy.</summary>
internal static class PolicySchema
{
    /// <summary>Value of <c>confinement</c> that lets a worker run unconfined.</summary>
    public const string Optional = "optional";

    private const long MaxBytes = 1_000_000_000_000_000;

    private static readonly SchemaNode Time = new TextSchema("^([01][0-9]|2[0-3]):[0-5][0-9]$", "a time of day, hh:mm");

    /// <summary>A word such as "false" or "none" must not count as an agreement.</summary>
    private static readonly SchemaNode Agreement = new TextSchema(@"^(?!\s*(?i:no|not|none|false|off|n/a|null)\b)(?=.*\p{L}{2}).{2,200}$",
        "the agreement's title and date, such as \"Data use agreement of 1 March\"; without an agreement, leave it out");

    /// <summary>The figures that a policy can let leave.</summary>
    public static readonly string[] Metrics =
    [
        SiteMetrics.TrainingLoss, SiteMetrics.HoldoutLoss, SiteMetrics.ColumnSums, SiteMetrics.TestMetrics, SiteMetrics.TestCalibration,
        SiteMetrics.TileCounts, SiteMetrics.Analyses, SiteMetrics.ExactTotals, QuestionCounts.Metric,
    ];

    /// <summary>The whole file.</summary>
    public static readonly GroupSchema Root = new(
        new("coordinators", Texts, "The allowed coordinators, as host:port.", true),
        new("studies", Texts, "The allowed studies, by short name or hash. An asterisk matches any text.", true),
        new("purposes", Texts, "The allowed purposes. An asterisk matches any text.", true),
        new("approval", ApprovalSchema(), "Who may approve.", true),
        new("metrics", new ListSchema(new ChoiceSchema(Metrics)),
            "The figures about patients that may leave besides the model's updates. No study asks for test-calibration. Default: none."),
        new("smallestCell", Count(1_000_000), "The minimum number of patients of each class behind a figure. A study's "
            + "reporting.minimumCell must be at least this. Default: 5."),
        new("updates", UpdatesSchema(), "What one update may reveal."),
        new("privacy", PrivacySchema(), "Differential privacy."),
        new("tellCounts", Flag,
            "Whether checks and approvals state the exact number of patients. By default, they state only a size, such as 10, 20 or 50."),
        new("hours", HoursSchema(),
            "The local time in which work may start. Work that has started continues, and equal times mean always."),
        new("retention", Count(36_500),
            "The number of days after which an ended study is purged. By default, the site purges nothing by itself."),
        new("confinement", new ChoiceSchema("required", Optional), "Whether work needs the sandbox. Default: required."),
        PolicyArchives.Field,
        new("machine", MachineSchema(), "Limits on this machine's resources."));

    private static GroupSchema ApprovalSchema() => new(
        new("names", Texts, "Names of those who may approve. An asterisk matches any text.", true),
        new("accounts", Texts, "Accounts of this machine that may approve. An asterisk matches any text.", true),
        new("persons", new IntegerSchema(1, 2), "How many people must approve, each with their own account. Default: 1."));

    private static GroupSchema UpdatesSchema() => new(
        new("minimumPatients", Count(10_000_000), "The minimum number of different training patients behind an update. Default: 10."),
        new("minimumOwnPatients", Count(10_000_000), "The minimum number of this hospital's training patients, if secure aggregation "
            + "covers at least three hospitals. With this key, minimumPatients counts the patients of the sum without its largest "
            + "hospital."),
        new("minimumSamples", Count(1_000_000_000_000), "Accepted and ignored. Use minimumPatients."),
        new("minBatch", Count(1_000_000), "The minimum number of patients in a training step."),
        new("maxWidth", CountOrZero(8192),
            "The maximum number of units of a hidden layer on clinical values or slide embeddings. 0 forbids such layers."),
        new("maxDropout", new NumberSchema(0, 1, isMaxExclusive: true), "The maximum dropout of a model with such a layer."),
        new("maxRebuilt", CountOrZero(1_000_000),
            "The maximum number of patients whose values the site's trial attack may reconstruct, over all models of a study."),
        new("maxOutcomesRead", new IntegerSchema(1, 100),
            "The maximum percentage of training patients whose outcome the trial attack may read from a regression's sums. Guessing "
                + "reaches 50 % or more."),
        new("maxOutcomesRevealed", new IntegerSchema(0, 100),
            "The most that the trial attack may read beyond ordinary prediction, from any model of a study: the percentage of right "
                + "outcomes among training patients, minus that among others."),
        new("maxSeeds", Count(10_000), "The maximum number of seeds. Each seed trains on other patients."),
        new("maximumParameters", Count(10_000_000_000), "The maximum number of parameters of all models of a study. Default: 10,000,000."),
        new("roundBytes", Count(MaxBytes), "The maximum size of one update in bytes. Default: 100,000,000."),
        new("studyBytes", Count(MaxBytes), "The maximum size of all updates of a study in bytes. Default: 10,000,000,000."),
        new("minimumSites", Count(10_000), "The minimum number of hospitals in a sum. With 1, this hospital may train alone. "
            + "Default: 1."),
        new("confirmedSites", Flag,
            "Whether only hospitals that a roll call has confirmed count towards minimumSites and the noise of differential privacy. "
                + "Default: false."),
        new("exactSums", Flag, "Whether a regression may run without perturbation although minimumSites is more than 1. "
            + "Default: false."));

    private static GroupSchema PrivacySchema() => new(
        new("epsilon", RoundSchemas.Epsilon, "Without an agreement, every study and validation needs differential privacy with at most "
            + "this epsilon. Default: 8, which is also the most that counts."),
        new("budget", RoundSchemas.Epsilon,
            "The epsilon that all such studies and all answers to questions may spend of one patient. Default: 10."),
        new("agreement", Agreement, "The title and date of the consortium's signed agreement not to identify patients. It admits "
            + "studies without differential privacy. Default: none."));

    private static GroupSchema MachineSchema() => new(
        new("cores", new IntegerSchema(1, 1_024), "The maximum number of processors of a worker. A change applies to the next worker."),
        new("bandwidth", new IntegerSchema(1_000, MaxBytes),
            "The maximum bytes per second for models and updates, which travel in pieces of 256 KiB. A change applies to the next file."));

    private static GroupSchema HoursSchema() =>
        new(new("from", Time, "The earliest start, as hh:mm.", true), new("until", Time,
            "The latest start, as hh:mm. It may be after midnight.", true));
}
