namespace Lamella.Federation;

/// <summary>
/// Tallies the part of a slide score s that only mirrors the clinical columns X. It is <c>X g</c>, from the ridge regression
/// <c>g = inverse(X'X + ridge) X's</c> within hospitals. These sums contain no outcome, and have the noise of counts.
/// </summary>
internal sealed class ClinicalMirror
{
    /// <summary>The products of p columns take p (p + 1) / 2 cells of the ledger, so further columns are left out.</summary>
    public const int MaxColumns = 64;

    public const int Round = FoldScale.Rounds;

    private const string ColumnsName = "mirror-columns";

    private readonly ImmutableArray<FoldScale> scores;
    private readonly ImmutableArray<string> analysed;

    /// <summary>The variables that the protocol adjusts for although no model reads them. Their columns come first.</summary>
    private readonly List<Variable> extra;

    private readonly int extraTerms, width;

    /// <param name="scores">The slide score of each output.</param>
    public ClinicalMirror(StudyProtocol model, ImmutableArray<FoldScale> scores)
    {
        this.scores = scores;
        analysed = model.Analyses!.ListVariables();
        var extraNames = (model.Analyses.AdjustFor ?? []).Except(model.Inputs.Clinical).ToList();
        extra = extraNames.ConvertAll(name => CodeLevels.Of(model, name).Variable);
        extraTerms = extra.SelectMany(ClinicalTerms.List).Count();
        var columns = CovariateLayout.Columns(model);
        width = Math.Min(MaxColumns, extraTerms + columns.Length);
        Variables = [.. model.Inputs.Clinical, .. extraNames];
        LeftOut = columns[(width - extraTerms)..];
    }

    public ImmutableArray<string> Variables { get; }

    /// <summary>Gets the columns beyond <see cref="MaxColumns"/>.</summary>
    public ImmutableArray<string> LeftOut { get; }

    /// <summary>Gets a ridge above the noise of X'X, whose eigenvalues reach <c>2 sqrt(2 p)</c> times the noise of a count.</summary>
    private double Ridge => 4 * Tally.CountNoise * Math.Sqrt(width);

    public IEnumerable<Tally> Declare()
    {
        var products = Tally.OfCounts(ColumnsName, Round, NewtonStep.CountCells(width) - width,
            "the products of the clinical columns, clipped and centred at the hospital", SumColumnProducts);
        yield return products with { IsAboutModel = false };
        foreach (var output in Enumerable.Range(0, scores.Length))
        {
            yield return Tally.OfCounts(NameOf(output), Round, width, "their products with the slide score",
                (patients, earlier) => SumScoreProducts(patients, earlier, output));
        }
    }

    /// <summary>Gets each patient's mirrored part, centred at the hospital.</summary>
    public double[] Predict(TalliedPatients patients, TallyTotals totals, int output)
    {
        var coefficients = Solve(totals, output, skipped: 0);
        var mirrored = LeastSquares.Centre([.. ListRows(patients).Select(row => NewtonStep.Dot(row, coefficients))]);

        // The ridge leaves most of what a rare code explains, so the hospital fits that rest on its own patients.
        double[] rest = [.. scores[output].Standardise(patients, totals).Zip(mirrored, (score, part) => score - part)];
        var rare = patients.RareColumns.Select(column => patients.Covariates.Select(row => (double)row[column]).ToArray());
        return [.. mirrored.Zip(LeastSquares.Project(rest, rare), (common, ofRare) => common + ofRare)];
    }

    /// <summary>Reads the coefficients of the model's own columns in the unit of its score, [outputs, columns].</summary>
    /// <param name="factor">That of the model's <see cref="Rescaling"/>.</param>
    public ImmutableArray<double> ReadCoefficients(TallyTotals totals, double factor)
    {
        const int Decimals = 4;
        var coefficients = new List<double>();
        foreach (var (output, score) in scores.Index())
        {
            var deviation = factor * (score.Restore(1, totals) - score.Restore(0, totals));
            coefficients.AddRange(Solve(totals, output, extraTerms).Select(value => Math.Round(deviation * value, Decimals) + 0.0));
        }

        return [.. coefficients];
    }

    private static string NameOf(int output) => $"mirror-{output + 1}";

    /// <param name="skipped">The first columns that are left out.</param>
    private double[] Solve(TallyTotals totals, int output, int skipped)
    {
        var equations = new NewtonStep([.. totals[NameOf(output)], .. totals[ColumnsName]], width).Skip(skipped);
        var inverse = equations.Invert(Ridge) ?? equations.Invert(2 * Ridge);
        return inverse is null ? new double[width - skipped] : equations.Solve(inverse);
    }

    private double[] SumColumnProducts(TalliedPatients patients, TallyTotals earlier) =>
        LeastSquares.Sum(ListRows(patients), responses: new double[patients.Scored.Count], width)[width..];

    private double[] SumScoreProducts(TalliedPatients patients, TallyTotals earlier, int output) =>
        LeastSquares.Sum(ListRows(patients), scores[output].Standardise(patients, earlier), width)[..width];

    private List<double[]> ListRows(TalliedPatients patients)
    {
        var rows = new List<double[]>();
        for (var row = 0; row < patients.Scored.Count; row++)
        {
            var values = new List<double>();
            foreach (var variable in extra)
            {
                // A missing value counts as the typical number or the first code, so that no patient is lost.
                var terms = ClinicalTerms.Encode(variable, patients.Analysed[row][analysed.IndexOf(variable.Name)]);
                values.AddRange(terms ?? new double[ClinicalTerms.List(variable).Count()]);
            }

            values.AddRange(patients.Covariates[row].Select(value => FoldScale.Clip(value)));
            rows.Add([.. values.Take(width)]);
        }

        return rows;
    }
}
