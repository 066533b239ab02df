namespace Lamella.Federation;

/// <summary>One <see cref="BoundedSum"/> of a private fit, and what the coordinator learns from it.</summary>
/// <param name="Round">Its round, from 1.</param>
/// <param name="Share">Its share of the fit's cost.</param>
/// <param name="Words">What it is for, for the dossier.</param>
internal sealed record FitSum(int Round, int Cells, double Share, string Words)
{
    /// <summary>Gets the function that reads the published state, and then gives each patient's vector from her record alone.</summary>
    public required Func<double[], Func<FitPatient, double[]>> Open { get; init; }

    /// <summary>Gets the function that changes the state by the sum over all hospitals.</summary>
    public required Action<double[], NoisyTotal> Apply { get; init; }
}

/// <param name="Noise">The standard deviation of the noise on each cell.</param>
internal sealed record NoisyTotal(double[] Cells, double Noise);

/// <summary>A patient as a private fit reads her.</summary>
/// <param name="Row">The model's inputs: the mean of her tiles unless a network reads them, and then her clinical columns.</param>
/// <param name="Outcome">Her class, her number, or 1 for an event.</param>
/// <param name="Time">Her follow-up; 0 unless the task is survival.</param>
internal sealed record FitPatient(ReadOnlyMemory<float> Row, double Outcome, double Time)
{
    /// <summary>Gets whether she is in no sum of the fit, so that her score has no term of her own to lose.</summary>
    public bool IsHeldOut { get; init; }

    /// <summary>Gets what a network reads of her slides; null in a regression.</summary>
    public UnitTiles? Tiles { get; init; }
}

/// <summary>Gives the parts of a private fit their places in the state, which is one vector.</summary>
internal sealed class StateLayout
{
    public int Size { get; private set; }

    public int ReserveOne() => Size++;

    public Range Reserve(int count)
    {
        Size += count;
        return (Size - count)..Size;
    }
}
