namespace Lamella.Federation;

/// <summary>
/// Tests whether the hazard ratios of a Cox regression stay the same over time (Grambsch and Therneau 1994). It asks whether a term's
/// scaled Schoenfeld residuals have a slope in g(t), which is one minus the Kaplan-Meier curve just before t. That is the score test for
/// a further term <c>x g(t)</c>: <c>U' inverse(I) U</c>, at the fitted coefficients. Risk sets are formed within strata.
/// </summary>
internal sealed class ProportionalHazards
{
    /// <summary>The places of the terms that vary. Nobody in a cohort may have a code.</summary>
    private readonly List<int> varying;

    /// <summary>For each time: g(t), and its Schoenfeld residuals and their covariance as cells of a <see cref="NewtonStep"/>.</summary>
    private readonly List<(double G, double[] Cells)> steps = [];

    private ProportionalHazards(List<List<FitRow>> strata, List<int> varying, double[] coefficients)
    {
        this.varying = varying;
        var rows = strata.SelectMany(own => own).ToList();
        var curve = KaplanMeier.Of([.. rows.Select(row => (float)row.Time)], [.. rows.Select(row => row.IsEvent ? 1f : 0)]);
        foreach (var stratum in strata)
        {
            var riskSet = new WeightedMoments(varying.Count);
            var rowsByTime = stratum.ToLookup(row => (float)row.Time);
            for (var step = curve.Length - 1; step >= 0; step--)
            {
                var tied = rowsByTime[(float)curve[step].Time].ToList();
                if (tied.Count > 0)
                    steps.Add((step == 0 ? 0 : 1 - curve[step - 1].Survival, AddToRiskSet(riskSet, tied, coefficients)));
            }
        }
    }

    /// <summary>Fits the regression; null if it has too few events, or a coefficient is not determined.</summary>
    /// <param name="strata">The patients of each hospital or cohort.</param>
    public static ProportionalHazards? Fit(List<List<FitRow>> strata)
    {
        var patients = strata.SelectMany(own => own).ToList();
        if (patients.Count(row => row.IsEvent) < StratifiedFit.EventsPerTerm)
            return null;

        var first = patients[0].Terms;
        var varying = Enumerable.Range(0, first.Length).Where(term => patients.Exists(row => row.Terms[term] != first[term])).ToList();
        if (varying.Count == 0)
            return null;

        var rows = strata.ConvertAll(own => own.ConvertAll(row => row with { Terms = [.. varying.Select(term => row.Terms[term])] }));
        var estimates = LocalFit.Run(varying.Count, at => rows.Select(own => new Stratum(own, at).DeriveCox()).Aggregate(Vectors.Add));
        return estimates.Contains(null) ? null : new ProportionalHazards(rows, varying, [.. estimates.Select(one => one!.Value)]);
    }

    /// <summary>Tests some terms together; null if none of them varies, or the events have too few distinct times.</summary>
    public (double ChiSquared, int Freedom)? Test(Func<int, bool> isTested)
    {
        const double MinInformation = 1e-9;
        var fitted = varying.Count;
        var terms = Enumerable.Range(0, fitted).ToList();
        terms.AddRange(terms.FindAll(term => isTested(varying[term])));
        if (terms.Count == fitted)
            return null;

        // The fitted terms come first. Each tested one follows again, multiplied by g.
        var sums = new double[NewtonStep.CountCells(terms.Count)];
        foreach (var (g, cells) in steps)
        {
            double GetFactor(int place) => place < fitted ? 1 : g;
            for (var row = 0; row < terms.Count; row++)
            {
                sums[row] += GetFactor(row) * cells[terms[row]];
                for (var column = 0; column <= row; column++)
                {
                    var covariance = cells[NewtonStep.CellOf(fitted, terms[row], terms[column])];
                    sums[NewtonStep.CellOf(terms.Count, row, column)] += GetFactor(row) * GetFactor(column) * covariance;
                }
            }
        }

        var score = new NewtonStep([.. sums], terms.Count);
        if (score.Invert(-MinInformation) is not { } inverse)
            return null;
        return (NewtonStep.Dot(score.Solve(inverse), score.Gradient), terms.Count - fitted);
    }

    /// <returns>The Schoenfeld residuals of the patients with one time, and their covariance.</returns>
    private static double[] AddToRiskSet(WeightedMoments riskSet, List<FitRow> tied, double[] coefficients)
    {
        var cells = new double[NewtonStep.CountCells(coefficients.Length)];
        foreach (var row in tied)
        {
            riskSet.AddPatient(row.Terms, Math.Exp(NewtonStep.Dot(row.Terms, coefficients)));
            NewtonStep.AddPatient(cells, row.Terms, residual: row.IsEvent ? 1 : 0, weight: 0);
        }

        var events = tied.Count(row => row.IsEvent);
        riskSet.SubtractMeanFromGradient(cells, events);
        riskSet.AddCovarianceToInformation(cells, events);
        return cells;
    }
}
