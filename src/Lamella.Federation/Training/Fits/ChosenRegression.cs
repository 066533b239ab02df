namespace Lamella.Federation;

/// <summary>Fits the regressions of a <see cref="RidgeChoice"/>. The model has one member for each fold.</summary>
internal sealed class ChosenRegression(TrainingMethod method, double noise)
    : MaskedRegression(method, noise, RidgeChoice.Losses, RidgeChoice.RememberedSteps)
{
    /// <summary>What a patient usually adds to the curvature of the loss along a scaled column, and the least.</summary>
    private const double UsualCurvature = 0.1, MinCurvature = 0.01;

    private readonly RidgeChoice choice = method.RidgeChoice!;
    private readonly int folds = FoldFits.FoldsOf(method.Model);
    private readonly int slideColumns = method.Shape.UsesBags ? method.Shape.Input.Width : 0, clinicalColumns = method.Shape.Covariates;

    protected override bool Ends => true;

    protected override (Penalty Slides, Penalty Clinical) GetPenalties(int fit, long patients)
    {
        var (slideColumn, clinical) = choice.GetStrength(fit);
        var usual = UsualCurvature * Math.Max(1, patients);
        Penalty Of(double ridge) => new(ridge, ridge + (MinCurvature * Math.Max(1, patients)), Math.Sqrt(usual / (usual + ridge)));
        return (Of(slideColumn * slideColumns), Of(Math.Max(clinical, LbfgsSpec.ColumnRidge * clinicalColumns)));
    }

    private protected override bool TryStep(Span<float> current, SummedGradient gradient, Memory<float>[] remembered)
    {
        for (var i = Parameters; i < Size; i++)
            current[i] = (float)gradient.Sums[i];
        return base.TryStep(current, gradient, remembered);
    }

    private protected override float[] GetModel(FitState state) =>
        [.. Enumerable.Range(0, folds).SelectMany(fold => GetMember(state, fold))];

    private float[] GetMember(FitState state, int fold)
    {
        var member = new double[Parameters];
        foreach (var (fit, weight) in choice.ListParts(fold, GetLoss))
        {
            for (var i = 0; i < Parameters; i++)
                member[i] += weight * state.Weights[(fit * Size) + i];
        }

        return Array.ConvertAll(member, value => (float)value);

        double GetLoss(int fit, int place) => state.Weights[(fit * Size) + Parameters + place];
    }
}
