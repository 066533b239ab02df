namespace Lamella.Bench;

/// <summary>False claims stay at their nominal rate: over a whole run, and for each task and truth.</summary>
internal static class FalseClaims
{
    /// <summary>A claim needs a two-sided 95 % interval that lies wholly on the good side.</summary>
    private const double NominalRate = 0.025;

    /// <summary>The chance that a run of a faultless product fails. The groups share it equally (Bonferroni).</summary>
    private const double FalseAlarmRate = 0.05;

    private static readonly Trait[][] Tasks = [[], [Trait.Binary], [Trait.Classes], [Trait.Survival], [Trait.Number]];
    private static readonly Trait[][] Truths = [[], [Trait.NoSignal], [Trait.HospitalSignal], [Trait.ClinicalSignal]];

    public static IEnumerable<RuleBreach> Judge(IReadOnlyList<NullAnswer> answers)
    {
        var kinds = Tasks.SelectMany(_ => Truths, (task, truth) => task.Concat(truth).ToList()).ToList();
        var groups = (from answer in answers
                      from kind in kinds
                      where kind.TrueForAll(answer.Shape.Has)
                      group answer by $"'{answer.Claim}' {string.Join(' ', kind)}".Trim()).ToList();
        foreach (var group in groups)
        {
            var seeds = group.Where(answer => answer.IsYes).Select(answer => answer.Shape.Seed).ToList();
            if (GetUpperTail(seeds.Count, group.Count()) < FalseAlarmRate / groups.Count)
                yield return new(nameof(FalseClaims), $"{group.Key}: {seeds.Count} of {group.Count()}; seeds {string.Join(' ', seeds)}");
        }
    }

    /// <summary>Gets P(X ≥ claims) for a binomial X with the nominal rate p.</summary>
    public static double GetUpperTail(int claims, int studies)
    {
        // P(0) = (1 - p)^n, and P(k + 1) = P(k) (n - k) / (k + 1) p / (1 - p).
        var logProbability = studies * Math.Log(1 - NominalRate);
        var below = 0.0;
        for (var k = 0; k < claims; k++)
        {
            below += Math.Exp(logProbability);
            logProbability += Math.Log((studies - k) / (k + 1.0) * NominalRate / (1 - NominalRate));
        }

        return 1 - below;
    }
}
