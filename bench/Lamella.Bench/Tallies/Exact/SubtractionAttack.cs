using MathNet.Numerics.LinearAlgebra;

namespace Lamella.Bench;

/// <summary>
/// Subtracts the exact totals of a study's models from each other, knowing every patient's predictors, scores and hospital. Each cell is
/// taken as a linear equation in the outcomes, with what it gains if one outcome is 1 in place of 0.
/// </summary>
internal static class SubtractionAttack
{
    /// <summary>Counts the patients whose outcome is a combination of exact totals: those whose leverage in these equations is 1.</summary>
    /// <param name="primary">The models that get exact tables of outcomes; a study has only one.</param>
    public static int CountIsolated(SmallStudy study, params int[] primary)
    {
        var equations = Enumerable.Range(0, SmallStudy.Models)
            .SelectMany(model => ListEquations(study, model, primary.Contains(model)));
        var exact = Matrix<double>.Build.DenseOfRowArrays(equations.ToList());
        var parts = exact.Svd();
        var basis = parts.VT.SubMatrix(0, parts.S.Count(value => value > 1e-6), 0, exact.ColumnCount);
        return basis.ColumnNorms(2).Count(length => length > 1 - 1e-6);
    }

    private static IEnumerable<double[]> ListEquations(SmallStudy study, int model, bool isPrimary)
    {
        var figures = study.Tally(model, isPrimary);
        var hospitals = study.ListHospitals(model);
        var totals = figures.Totals;
        var sent = figures.Plan.All.Where(tally => tally.IsSent(isPrimary));

        // These count the hospitals that have both outcomes, and their patients. They are no sums of outcomes, and taking them for one
        // would tell the attacker who a hospital's only positive patient is.
        sent = sent.Where(tally => tally.Words.Length > 0 && tally.SmallHospitalNoise is null);
        foreach (var tally in sent.Where(tally => tally.Noise == 0))
        {
            var byPatient = hospitals.SelectMany(hospital => Differentiate(tally, hospital, totals)).ToList();
            for (var cell = 0; cell < tally.Cells; cell++)
            {
                double[] coefficients = [.. byPatient.Select(changes => changes[cell])];
                if (Array.Exists(coefficients, coefficient => coefficient != 0))
                    yield return coefficients;
            }
        }
    }

    /// <summary>The earlier totals stay as they are, since the attacker reads them in the ledger.</summary>
    private static IEnumerable<double[]> Differentiate(Tally tally, TalliedPatients hospital, TallyTotals totals)
    {
        var scored = hospital.Scored;
        var actual = tally.Sum(hospital, totals);
        for (var row = 0; row < scored.Count; row++)
            yield return [.. SumWith(row, outcome: 1).Zip(SumWith(row, outcome: 0), (with, without) => with - without)];

        double[] SumWith(int row, float outcome)
        {
            if (scored.Outcome[row] == outcome)
                return actual;

            float[] outcomes = [.. scored.Outcome];
            outcomes[row] = outcome;
            var rows = hospital.Rows.ToArray();
            rows[row] = [.. rows[row][..^1], outcome];
            var changed = new ScoredPatients(outcomes, scored.Scores, scored.Outputs, scored.Time);
            return tally.Sum(hospital with { Scored = changed, Rows = rows }, totals);
        }
    }
}
