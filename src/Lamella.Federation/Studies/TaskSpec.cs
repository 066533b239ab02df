using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>The prediction task: binary, multiclass, survival or regression.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(BinaryTask), "binary")]
[JsonDerivedType(typeof(MulticlassTask), "multiclass")]
[JsonDerivedType(typeof(SurvivalTask), "survival")]
[JsonDerivedType(typeof(RegressionTask), "regression")]
public closed record TaskSpec
{
    /// <summary>Gets the number of outputs of the head: 1, or one per class.</summary>
    [JsonIgnore]
    public abstract int Outputs { get; }

    [JsonIgnore]
    public abstract ImmutableArray<string> OutcomeVariables { get; }
}

/// <summary>Two classes; one logit, binary cross-entropy.</summary>
/// <param name="Outcome">A code variable.</param>
/// <param name="Positive">The code of the positive class; all other codes are negative.</param>
public sealed record BinaryTask(string Outcome, string Positive) : TaskSpec
{
    /// <summary>Gets further codes of the positive class; null if there is only one.</summary>
    public ImmutableArray<string>? AlsoPositive { get; init; }

    /// <summary>Gets the name of the positive class, for people.</summary>
    [JsonIgnore]
    public string PositiveName => string.Join('/', [Positive, .. AlsoPositive ?? []]);

    public override int Outputs => 1;

    public override ImmutableArray<string> OutcomeVariables => [Outcome];

    /// <summary>Gets whether a code belongs to the positive class.</summary>
    public bool IsPositive(string code) => code == Positive || AlsoPositive?.Contains(code) is true;
}

/// <summary>Several classes; one logit per class, cross-entropy over their softmax.</summary>
/// <param name="Outcome">A code variable.</param>
/// <param name="Classes">Its codes, in class order.</param>
public sealed record MulticlassTask(string Outcome, ImmutableArray<string> Classes) : TaskSpec
{
    public override int Outputs => Classes.Length;

    public override ImmutableArray<string> OutcomeVariables => [Outcome];
}

/// <summary>The partial likelihood for training.</summary>
public enum CoxLoss
{
    /// <summary>
    /// Negative Cox log partial likelihood within the batch, Breslow ties, divided by its number of events; 0 without events.
    /// </summary>
    Breslow,

    /// <summary>
    /// The form of the published TCGA-BRCA benchmark: rows of the batch ordered by descending time; the first row contributes 0, row i
    /// contributes -event_i (score_i - log sum of exp of the scores up to and including i); mean over all rows of the batch.
    /// </summary>
    BatchMean,

    /// <summary>
    /// The full likelihood of proportional hazards with one constant baseline. It needs no risk sets, so every patient counts, however
    /// small the hospital.
    /// </summary>
    Exponential,
}

/// <summary>Time to event; one log-risk score, higher is worse.</summary>
/// <param name="Time">A number variable, not negative.</param>
/// <param name="Event">A variable that is 1 (or the code <c>1</c>) when the event was seen, 0 when censored.</param>
/// <param name="Loss">The likelihood that training maximises.</param>
public sealed record SurvivalTask(string Time, string Event, CoxLoss Loss = CoxLoss.Exponential) : TaskSpec
{
    /// <summary>Gets the unit of time of <see cref="CoxLoss.Exponential"/>: the typical time of the dictionary. Otherwise null.</summary>
    public double? TypicalTime { get; init; }

    /// <summary>Gets whether some censored patients had a competing event, so that results are cause-specific; null: not stated.</summary>
    public bool? CompetingEvents { get; init; }

    public override int Outputs => 1;

    public override ImmutableArray<string> OutcomeVariables => [Time, Event];
}

/// <summary>A number; one output, mean squared error.</summary>
/// <param name="Outcome">A number variable.</param>
public sealed record RegressionTask(string Outcome) : TaskSpec
{
    public override int Outputs => 1;

    public override ImmutableArray<string> OutcomeVariables => [Outcome];
}
