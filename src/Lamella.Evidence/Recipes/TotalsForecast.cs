namespace Lamella.Evidence;

/// <summary>Tells a data steward whether a study's totals will be exact, as far as one hospital can know.</summary>
/// <param name="IsAllowed">Whether the hospital's policy allows exact totals.</param>
/// <param name="Dissenting">The hospitals of its groups that have approved without them.</param>
/// <param name="IsSmall">Whether it has fewer patients than the smallest cell.</param>
internal sealed record TotalsForecast(bool IsAllowed, ImmutableArray<SiteId> Dissenting, bool IsSmall, EarlierTotals Earlier)
{
    public string Describe(int smallestCell)
    {
        var choice = DescribeChoice(smallestCell);
        if (Earlier.Studies.IsEmpty)
            return choice;
        return $"{choice} Earlier studies with exact totals on these patients: {string.Join(", ", Earlier.Studies)}. Several studies "
            + "together can reveal more than any two.";
    }

    private string DescribeChoice(int cell)
    {
        const string Noisy = "The totals will have noise, because";
        if (!IsAllowed)
        {
            return $"{Noisy} this hospital's policy does not allow exact ones. To allow them, its metrics need '{SiteMetrics.Analyses}' "
                + $"and '{SiteMetrics.ExactTotals}' before you approve. Their smallest cell counts patients of any outcome.";
        }

        if (Earlier.AreLost)
            return $"{Noisy} this site has lost its record of earlier exact totals. Ask the administrator to restore releases.json.";
        if (!Earlier.TooClose.IsEmpty)
        {
            return $"{Noisy} their difference from those of {ReportFormat.List([.. Earlier.TooClose])} could expose a few patients. "
                + $"Exact totals need the same patients, values and hospitals, or a difference of at least {cell} patients.";
        }

        if (!Dissenting.IsEmpty)
        {
            return $"{Noisy} {string.Join(", ", Dissenting)} approved without exact ones. A hospital can approve again with "
                + $"'{SiteMetrics.ExactTotals}' before training ends.";
        }

        if (IsSmall)
        {
            return $"This hospital has fewer than {cell} patients. They enter exact totals only among three hospitals or more, of which "
                + $"the small ones have at least {cell} patients together.";
        }

        return "The counts in the totals will be exact if all hospitals agree, and if that exposes no very small hospital. Otherwise "
            + "all add noise.";
    }
}

/// <summary>What a hospital's register of exact totals means for a study.</summary>
/// <param name="Studies">The other studies with exact totals on any of its patients, by short name.</param>
/// <param name="TooClose">The studies from whose totals it would differ by a few patients.</param>
/// <param name="AreLost">Whether the register lacks totals that have left.</param>
internal sealed record EarlierTotals(ImmutableArray<string> Studies, ImmutableArray<string> TooClose, bool AreLost);
