using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>The model that a hospital has trained alone, as the other hospitals get it.</summary>
/// <param name="Weights">With those of its folds, so that it is tested as in a simulation.</param>
/// <param name="Scale">Puts its scores on a common scale with those of other own models.</param>
internal sealed record OwnModel(float[] Weights, ScoreScale Scale)
{
    private const int ScaleValues = 2;

    /// <summary>Gets the length of its file, which has the weights and then the scale, all as little-endian floats.</summary>
    public static long GetLength(TrainingMethod method)
    {
        var models = method.HasFinalFit ? 1 + FoldFits.FoldsOf(method.Model) : 1;
        return sizeof(float) * (((long)models * method.Shape.Finished.TotalCount) + ScaleValues);
    }

    public static OwnModel Read(ReadOnlySpan<byte> file)
    {
        var values = MemoryMarshal.Cast<byte, float>(file);
        return new OwnModel([.. values[..^ScaleValues]], new ScoreScale(values[^2], values[^1]));
    }

    public void Write(Stream file) => file.Write(MemoryMarshal.AsBytes<float>([.. Weights, (float)Scale.Mean, (float)Scale.Deviation]));
}
