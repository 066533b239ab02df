using System.Numerics.Tensors;

namespace Lamella.Worker;

/// <summary>
/// Attacks the released weights of a regression. Under a ridge penalty they are a sum of the members' rows, each times her residual (the
/// representer theorem). So an attacker who holds the rows of members and outsiders can solve for each one's share.
/// </summary>
/// <remarks>The trial gives the attacker the study's scale of the inputs, which a passport has only with noise.</remarks>
internal sealed class RegressionWeightsAttack
{
    /// <summary>The penalty of the solver that knows all outcomes. Each fit needs a new one, so only one is tried.</summary>
    private const double InformedPenalty = 1e-3;

    private readonly AuditedRegression regression;
    private readonly List<RegressionGradient> hospitals;
    private readonly double[][] rows, gram;
    private readonly Dictionary<double, ShareSolver> solvers;

    private RegressionWeightsAttack(AuditedRegression regression)
    {
        this.regression = regression;
        hospitals = [.. regression.Hospitals.Select(regression.GradientOf)];
        rows = ReadCentredRows();
        gram = ShareSolver.ComputeGram(rows);
        solvers = WeightFindings.Penalties.ToDictionary(penalty => penalty, penalty => new ShareSolver(gram, penalty));
    }

    private int Width => regression.Shape.Blocks[0].In.Width;

    private int Outputs => regression.Shape.Outputs;

    /// <summary>Holds out each part of the patients in turn, fits the model to the others, and attacks it.</summary>
    public static WeightFindings Run(AuditedRegression all)
    {
        var sample = all.Sample((double)MembershipRisk.MaxSolvedPatients / all.PatientCount);
        var attack = new RegressionWeightsAttack(sample);
        var findings = new WeightFindings(sample.Model.Task, [.. sample.Hospitals.SelectMany(patients => patients)]);
        var parts = sample.Assign(AuditedRegression.Parts, 0);
        for (var heldOut = 0; heldOut < AuditedRegression.Parts; heldOut++)
        {
            var members = sample.Select(parts, part => part != heldOut).FindAll(patients => patients.Count > 0);
            bool[] isMember = [.. parts.SelectMany(ofHospital => ofHospital).Select(part => part != heldOut)];
            attack.Solve(FitReleasedModel(sample with { Hospitals = members }), isMember, findings);
        }

        return findings;
    }

    /// <summary>Fits the model as the study does, but without perturbation. Of the folds' models it returns the mean.</summary>
    private static float[] FitReleasedModel(AuditedRegression members)
    {
        if (!members.Method.ChoosesRidge)
            return RegressionFit.RunRounds(members.Method, members.Hospitals);

        // The hospitals' own folds follow from secrets, and would give the same data different figures.
        var folds = members.Assign(FoldFits.FoldsOf(members.Model), draw: 1);
        var divided = members.Hospitals.Select((patients, h) => patients.Select((one, p) => one with { Fold = folds[h][p] }).ToList());
        var fitted = RegressionFit.Choose(members.Method, divided, CancellationToken.None).Weights;
        var heads = fitted.Chunk(members.Shape.Manifest.TotalCount).ToList();
        return [.. heads[0].Select((_, place) => heads.Average(head => head[place]))];
    }

    /// <summary>Reads the rows without their mean, which the free bias keeps out of the weights.</summary>
    private double[][] ReadCentredRows()
    {
        // Clinical columns that have a penalty of their own do not have the same shares as those of the slides.
        var hasTwoPenalties = regression.Method.ChoosesRidge && regression.Shape.UsesBags;
        var columns = hasTwoPenalties ? regression.Shape.Input.Width : Width;
        var whole = hospitals.SelectMany(hospital => Enumerable.Range(0, hospital.PatientCount).Select(hospital.GetRow));
        double[][] centred = [.. whole.Select(row => Vectors.Widen(row.Span[..columns]))];
        double[] mean = [.. Enumerable.Range(0, columns).Select(column => centred.Average(row => row[column]))];
        foreach (var row in centred)
            Vectors.AddMultiple(-1, mean, row);
        return centred;
    }

    private void Solve(float[] weights, bool[] isMember, WeightFindings findings)
    {
        var slopes = hospitals.SelectMany(hospital => hospital.GetSlopes(weights));
        double[][] residuals = [.. slopes.Select(slope => -slope).Chunk(Outputs)];
        var weightsByOutput = Vectors.Widen(weights).Chunk(Width).Take(Outputs);
        double[][] products = [.. weightsByOutput.Select(ofOutput => Array.ConvertAll(rows, row => Vectors.Dot(row, ofOutput)))];
        foreach (var (penalty, solver) in solvers)
            findings.AddShares(penalty, Transpose(Array.ConvertAll(products, solver.Solve)), residuals, isMember);
        findings.AddInformedShares(SolveForGradients(Transpose(products), residuals), isMember);
    }

    /// <summary>A patient's gradient is the outer product of her residuals and her row, so their inner products multiply.</summary>
    private double[] SolveForGradients(double[][] products, double[][] residuals)
    {
        var ofGradients = ShareSolver.ComputeGram(residuals);
        foreach (var (i, line) in ofGradients.Index())
            TensorPrimitives.Multiply(line, gram[i], line);
        double[] withWeights = [.. products.Select((own, i) => Vectors.Dot(own, residuals[i]))];
        return new ShareSolver(ofGradients, InformedPenalty).Solve(withWeights);
    }

    private static double[][] Transpose(double[][] lines) => [.. lines[0].Select((_, i) => Array.ConvertAll(lines, line => line[i]))];
}
