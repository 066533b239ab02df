namespace Lamella.Coordinator;

/// <summary>
/// Validates the file of an update: its layout must match the model's, and its values must be finite. The rules check the site's statement
/// about it.
/// </summary>
/// <param name="manifest">Names and shapes of the shared tensors.</param>
/// <param name="parts">Vectors of the file; the first is the delta.</param>
internal sealed class UpdateValidator(ParameterManifest manifest, IReadOnlyList<string> parts)
{
    private const int SliceLength = 1 << 16;

    /// <summary>Gets the numbers of the file; null: float32.</summary>
    public UpdatePrecision? Precision { get; init; }

    /// <summary>
    /// Validates a file and gets the Euclidean norm of all its vectors, so that an extreme control variate is detected like an extreme
    /// delta.
    /// </summary>
    /// <exception cref="LamellaException">The file is invalid.</exception>
    public double Measure(IBlobStore blobs, string update, string what)
    {
        using var file = blobs.OpenSlices(update);
        file.Verify(CancellationToken.None);
        var format = new VectorFormat(manifest, parts, Precision);
        var values = new VectorFile(file, format, what);
        double squares = 0;
        var buffer = new float[Math.Min(SliceLength, format.Count)];
        for (long from = 0; from < format.Count; from += buffer.Length)
        {
            var slice = buffer.AsSpan(0, (int)Math.Min(buffer.Length, format.Count - from));
            values.Read(slice, from);

            // Squares of finite float32 cannot overflow a float64.
            squares += SquaredDistance.Of(slice);
            if (!double.IsFinite(squares))
                throw new LamellaException(ErrorCodes.UpdateRefused,
                    $"{what} is refused: it holds {Array.Find(buffer, value => !float.IsFinite(value))}.",
                    "The round continues without it if the quorum allows. Check worker.log at the site.");
        }

        return Math.Sqrt(squares);
    }
}
