namespace Lamella.Federation;

/// <summary>Logistic regression. Two classes have one output, and more have one each.</summary>
internal sealed class ClassOutcome(int outputs, StateLayout layout) : PrivateOutcome(outputs, Math.Max(2, outputs), layout)
{
    public override double[] GetResiduals(FitPatient patient, double[] linear)
    {
        double[] observed = Outputs == 1 ? [patient.Outcome] : Count(patient);
        return [.. observed.Zip(ToLogOdds(linear), (has, logOdds) => has - (1 / (1 + Math.Exp(-logOdds))))];
    }

    public override double[] Standardise(double[] linear, double[] centre, double deviation) =>
        [.. ToLogOdds(linear).Zip(ToLogOdds(centre), (own, average) => (own - average) / deviation)];

    public override double[] ToPrediction(double[] linear) => ToLogOdds(linear);

    protected override double[] Count(FitPatient patient) => Vectors.Indicate(Math.Max(2, Outputs), patient.Outcome);

    protected override ModelWithoutInputs FitWithoutInputs(double[] counts)
    {
        var positive = Array.ConvertAll(counts, count => Math.Max(MinCount, count));
        var shares = Vectors.Multiply(positive, 1 / positive.Sum());
        var variance = shares.Average(share => share * (1 - share));
        if (Outputs == 1)
            return new ModelWithoutInputs(positive.Sum(), [Math.Log(shares[1] / shares[0])], variance, MaxResidualLength: shares.Max());

        // The rarest class has the longest residual: |indicator - shares|² = 1 - 2 share + |shares|².
        var longest = Math.Sqrt(1 - (2 * shares.Min()) + Vectors.Dot(shares, shares));
        return new ModelWithoutInputs(positive.Sum(), Array.ConvertAll(shares, Math.Log), variance, longest);
    }

    /// <summary>Gets the log odds of each output's class against all others.</summary>
    private static double[] ToLogOdds(double[] linear)
    {
        if (linear.Length == 1)
            return linear;
        return [.. linear.Select((own, output) =>
            -Math.Log(linear.Where((_, other) => other != output).Sum(other => Math.Exp(other - own))))];
    }
}
