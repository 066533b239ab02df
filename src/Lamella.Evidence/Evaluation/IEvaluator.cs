namespace Lamella.Evidence;

/// <summary>
/// Evaluates a model on one group of patients: from the patients at hand, from exact sums, or from private sums. Readers of a report do
/// not ask which (docs/development/one-result.md).
/// </summary>
internal interface IEvaluator
{
    GroupEstimates Estimates { get; }

    /// <summary>Gets how the patients are divided by predicted risk; null unless they have survival curves.</summary>
    RiskDivision? Division { get; }

    /// <summary>Describes the patients, and draws the curves of the predictions.</summary>
    GroupFindings ReadFindings();

    /// <summary>Reads the ratios, subgroups and survival curves; null if the group's totals are withheld.</summary>
    EffectFindings? ReadEffects();

    /// <summary>Lists the exact counts that a later study's could be subtracted from.</summary>
    IEnumerable<(CountKey Key, int[] Counts)> ListExactCounts() => [];
}
