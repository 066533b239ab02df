namespace Lamella.Bench;

/// <summary>The mean error of one figure over a run. Noise averages out, so this shows a bias that each single study hides.</summary>
internal sealed class MeanError
{
    /// <summary>Fewer errors say too little about their own spread.</summary>
    private const int MinStudies = 8;

    /// <summary>The margin, in standard errors. It is wide, because a run judges dozens of means.</summary>
    private const double Margin = 4;

    private static readonly Trait[] Tasks = [Trait.Binary, Trait.Classes, Trait.Survival, Trait.Number];

    private readonly string name;
    private readonly double mean;
    private readonly double allowed;
    private readonly int studies;

    private MeanError(string name, List<FigureError> errors)
    {
        this.name = name;
        studies = errors.Count;
        mean = errors.Average(error => error.Error);
        var variance = errors.Sum(error => Math.Pow(error.Error - mean, 2)) / (studies - 1);
        allowed = errors[0].AllowedBias + (Margin * Math.Sqrt(variance / studies));
    }

    public bool IsJudged => studies >= MinStudies;

    public bool IsBiased => IsJudged && Math.Abs(mean) > allowed;

    /// <summary>Lists the mean of each figure under each protection: over all tasks, and for each task.</summary>
    public static List<MeanError> List(IEnumerable<FigureError> errors) =>
    [
        .. from error in errors
           let protection = error.Shape.Has(Trait.Privacy) ? Trait.Privacy : Trait.NoPrivacy
           from task in new[] { "all tasks", $"{Tasks.First(error.Shape.Has)}" }
           group error by $"{error.Figure}, {protection}, {task}" into same
           orderby same.Key
           select new MeanError(same.Key, [.. same]),
    ];

    public override string ToString() => $"Mean error of {name}: {mean:0.000} in {studies} studies (allowed: {allowed:0.000})";
}
