namespace Lamella.Federation;

/// <summary>One <see cref="BoundedSum"/> of a private report.</summary>
/// <param name="Round">Its round of the tally, from 0.</param>
/// <param name="Share">Its share of the report's cost.</param>
/// <param name="Words">What it is for, for the dossier.</param>
internal sealed record ReportSum(string Name, int Round, int Cells, double Share, string Words)
{
    /// <summary>Gets the function that reads the earlier totals, and then gives each patient's vector from her values alone.</summary>
    public required Func<TallyTotals, Func<ReportPatient, double[]>> Open { get; init; }
}

/// <summary>A tested patient with her scores from <see cref="ScoreCombination.OpenStandardised"/>.</summary>
/// <param name="Clinical">Her scores by the clinical model; empty without one.</param>
internal sealed record ReportPatient(double Outcome, double Time, double[] Model, double[] Clinical)
{
    /// <summary>Gets the model's predictions (<see cref="PrivateOutcome.ToPrediction"/>).</summary>
    public double[] Predicted { get; init; } = [];

    /// <summary>Gets her relative residuals under the clinical model; empty without a <see cref="PrivateMirror"/>.</summary>
    public double[] ClinicalResiduals { get; init; } = [];

    /// <summary>Gets what the clinical columns do not predict of her slides' scores; empty in the same case.</summary>
    public double[] Unexplained { get; init; } = [];

    /// <summary>Gets the same predictions with all clinical values at 0, where a <see cref="TesterReport"/> needs them.</summary>
    public double[] OfSlides { get; init; } = [];

    /// <summary>Gets her clipped clinical columns in the same case.</summary>
    public double[] Columns { get; init; } = [];

    /// <summary>Gets the place of her hospital in the protocol.</summary>
    public int Hospital { get; init; }

    /// <summary>Takes from patients whom any model has scored what a <see cref="TesterReport"/> reads. Each is read alone.</summary>
    public static List<ReportPatient> Select(TalliedPatients tested, ScoreBins bins, int hospital)
    {
        var scored = tested.Scored;
        double[] Transform(float[]? all, int row) =>
            [.. (all ?? []).Skip(row * scored.Outputs).Take(scored.Outputs).Select(bins.TransformScore)];
        return [.. Enumerable.Range(0, scored.Count).Select(Describe)];

        ReportPatient Describe(int row) => new(scored.Outcome[row], scored.Time.ElementAtOrDefault(row), Model: [], Clinical: [])
        {
            Predicted = Transform(scored.Scores, row),
            OfSlides = Transform(tested.OfSlides, row),
            Columns = Array.ConvertAll(tested.Covariates[row], value => FoldScale.Clip(value)),
            Hospital = hospital,
        };
    }

    /// <param name="published">The last state of the fit.</param>
    public static List<ReportPatient> Score(PrivateSchedule schedule, float[] published, IEnumerable<FitPatient> patients, int hospital = 0)
    {
        var state = Vectors.Widen(published);
        var model = schedule.Model.OpenStandardised(state);
        var linear = schedule.Model.OpenTest(state);
        var clinical = schedule.Clinical?.OpenStandardised(state);
        var clinicalLinear = schedule.Clinical?.OpenTest(state);
        var unexplained = schedule.Mirror?.OpenUnexplained(state);
        return [.. patients.Select(Describe)];

        ReportPatient Describe(FitPatient patient)
        {
            var scored = new ReportPatient(patient.Outcome, patient.Time, model(patient), clinical?.Invoke(patient) ?? [])
            {
                Predicted = schedule.Outcome.ToPrediction(linear(patient)),
                Hospital = hospital,
            };
            if (unexplained is null)
                return scored;

            var residuals = schedule.Outcome.GetRelativeResiduals(state, patient, clinicalLinear!(patient));
            return scored with { ClinicalResiduals = residuals, Unexplained = unexplained(patient) };
        }
    }
}
