namespace Lamella.Evidence;

/// <summary>Tells a data steward whether a study's exact totals will leave, as far as one hospital can know.</summary>
/// <param name="IsSmall">Whether it has fewer patients than the smallest cell.</param>
internal sealed record TotalsForecast(bool IsSmall, EarlierTotals Earlier)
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
        const string Withheld = "The totals will be withheld, and the study will have no result, because";
        if (Earlier.AreLost)
            return $"{Withheld} this site has lost its record of earlier exact totals. Ask the administrator to restore releases.json.";
        if (!Earlier.TooClose.IsEmpty)
        {
            return $"{Withheld} their difference from those of {ReportFormat.List([.. Earlier.TooClose])} could expose a few patients. "
                + $"Exact totals need the same patients, values and hospitals, or a difference of at least {cell} patients.";
        }

        if (IsSmall)
        {
            return $"This hospital has fewer than {cell} patients. Unless other small ones hide them, the larger hospitals withhold their "
                + "own figures. With only one larger hospital, the totals are withheld.";
        }

        return "The counts in the totals are exact. They are withheld where subtraction would expose a few patients.";
    }
}

/// <summary>What a hospital's register of exact totals means for a study.</summary>
/// <param name="Studies">The other studies with exact totals on any of its patients, by short name.</param>
/// <param name="TooClose">The studies from whose totals it would differ by a few patients.</param>
/// <param name="AreLost">Whether the register lacks totals that have left.</param>
internal sealed record EarlierTotals(ImmutableArray<string> Studies, ImmutableArray<string> TooClose, bool AreLost);
