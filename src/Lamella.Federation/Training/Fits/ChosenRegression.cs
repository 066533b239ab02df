namespace Lamella.Federation;

/// <summary>Fits the regressions of a <see cref="RidgeChoice"/>. The model has one member for each fold.</summary>
internal sealed class ChosenRegression(TrainingMethod method, double noise) : MaskedRegression(method, noise, RidgeChoice.Losses)
{
    /// <summary>What a patient usually adds to the curvature of the loss along a scaled column, and the least.</summary>
    private const double UsualCurvature = 0.1, MinCurvature = 0.01;

    private readonly int folds = FoldFits.FoldsOf(method.Model);
    private readonly int slideColumns = method.Shape.UsesBags ? method.Shape.Input.Width : 0, clinicalColumns = method.Shape.Covariates;

    protected override bool Ends => true;

    protected override (Penalty Slides, Penalty Clinical) GetPenalties(int fit, long patients)
    {
        var (slideColumn, clinical) = RidgeChoice.Strengths[fit / folds];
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
    [
        .. from fold in Enumerable.Range(0, folds)
           let fits = RidgeChoice.Choose(fold, folds, (fit, place) => state.Weights[(fit * Size) + Parameters + place])
           from i in Enumerable.Range(0, Parameters)
           select (state.Weights[(fits.First * Size) + i] + state.Weights[(fits.Second * Size) + i]) / 2,
    ];
}
