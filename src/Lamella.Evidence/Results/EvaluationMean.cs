namespace Lamella.Evidence;

/// <summary>The mean of a finished model over the hospitals that test it.</summary>
internal static class EvaluationMean
{
    /// <summary>
    /// Gives the mean an interval that follows from those of the hospitals, so that it is the same where patients stay at the hospitals.
    /// </summary>
    /// <param name="figures">The model at each hospital, and its mean.</param>
    public static ImmutableArray<ArmFigure> AddInterval(ImmutableArray<ArmFigure> figures)
    {
        var sites = figures.Where(figure => figure is { Scope.Site: not null, Value: not null, Low: not null }).ToList();
        var below = MeanInterval.CombineMargins([.. sites.Select(site => (site.Value - site.Low)!.Value)]);
        var above = MeanInterval.CombineMargins([.. sites.Select(site => (site.High - site.Value)!.Value)]);

        bool IsTheirMean(ArmFigure figure) => figure.Scope == PatientScope.MeanOfHospitals && figure.Hospitals == sites.Count;

        return [.. figures.Select(one => IsTheirMean(one) ? one with { Low = one.Value - below, High = one.Value + above } : one)];
    }
}
