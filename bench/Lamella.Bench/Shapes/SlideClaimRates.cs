namespace Lamella.Bench;

/// <summary>Counts, for each task, how often slides are said to add: where they only mirror something, and where they do add.</summary>
internal sealed class SlideClaimRates(IReadOnlyList<SlideClaim> claims)
{
    private const double MaxFalseShare = 0.05;

    /// <summary>
    /// Among so many studies, a true rate of 2.5 % exceeds the limit about once in 80 runs. <see cref="FalseClaims"/> judges any number.
    /// </summary>
    private const int MinJudged = 200;

    private static readonly Trait[] Tasks = [Trait.Binary, Trait.Classes, Trait.Survival, Trait.Number];

    public IEnumerable<string> Describe() =>
        from task in Tasks
        where Select(task).Count > 0
        select $"{task}: slides are said to add in {Count(task, Trait.HospitalSignal)} studies where they mirror the hospital, "
            + $"{Count(task, Trait.ClinicalSignal)} where they mirror a variable "
            + $"({Count(task, Trait.ClinicalSignal, Trait.ManyColumns)} with many columns), "
            + $"and {Count(task, Trait.RealSignal)} with a real signal.";

    public IEnumerable<BenchmarkRow> ToRows()
    {
        foreach (var task in Tasks.Where(task => Select(task).Count > 0))
        {
            List<SlideClaim> mirrors = [.. Select(task, Trait.HospitalSignal), .. Select(task, Trait.ClinicalSignal)];
            var name = $"shapes/{task}/mirrors said to add";
            if (mirrors.Count >= MinJudged)
                yield return BenchmarkRow.AtMost(name, GetShare(mirrors), "share", MaxFalseShare);
            else
                yield return BenchmarkRow.Plain(name, GetShare(mirrors), "share");
            yield return BenchmarkRow.Plain($"shapes/{task}/mirrors", mirrors.Count, "studies");
            yield return BenchmarkRow.Plain($"shapes/{task}/real signals", Select(task, Trait.RealSignal).Count, "studies");
            yield return BenchmarkRow.Plain($"shapes/{task}/power", GetShare(Select(task, Trait.RealSignal)), "share");
        }
    }

    private static double? GetShare(List<SlideClaim> some) => some.Average(claim => (double?)(claim.IsYesSomewhere ? 1 : 0));

    private string Count(params Trait[] traits) => $"{Select(traits).Count(claim => claim.IsYesSomewhere)} of {Select(traits).Count}";

    /// <summary>Studies under differential privacy give no verdict, so they would flatter the rate.</summary>
    private List<SlideClaim> Select(params Trait[] traits)
    {
        Trait[] needed = [Trait.TableAndSlides, Trait.NoPrivacy, .. traits];
        return [.. claims.Where(claim => needed.All(claim.Shape.Has) && !claim.Shape.Has(Trait.SlidesHelpInTraining))];
    }
}
