using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary>
/// A worker without training: it reads the whole model, and commits an update of the right form in the real worker's store. Each update
/// differs from all others.
/// </summary>
/// <param name="number">Number of the site.</param>
internal sealed class NoTraining(ParameterManifest manifest, int number)
{
    private const int PieceBytes = 256 << 10;

    private readonly byte[] header = SafetensorsHeader.Encode(Safetensors.Layout(manifest, [UpdateLayout.Delta]));

    // One piece in place of the whole model, so that the memory of many sites in one process stays that of the transport.
    private readonly float[] piece = new float[Math.Min(manifest.TotalCount, PieceBytes / sizeof(float))];

    /// <summary>Answers an order.</summary>
    public UpdateMade Train(RoundJob round, JobFolder job)
    {
        var (order, received) = (round.Order, Read(job.GetInputFile(JobFolder.Model)));
        piece.AsSpan().Fill((number + 1) * 1e-6f);
        piece[0] = order.Round * 1e-9f;
        return new SiteStateStore(job.StateOf(order.Run)).Commit(order, new SiteTrainingState(order.Round, [], null), Write,
            new UpdateMade("", 0, NetworkRounds.Samples, order.Round - 1, 1, null, null, 0, received)).Update;
    }

    private long Read(string path)
    {
        using var model = File.OpenRead(path);
        while (model.Read(MemoryMarshal.AsBytes(piece.AsSpan())) > 0)
        {
        }

        return model.Position;
    }

    private void Write(Stream update)
    {
        update.Write(header);
        for (var left = manifest.TotalCount; left > 0; left -= piece.Length)
            update.Write(MemoryMarshal.AsBytes(piece.AsSpan(0, Math.Min(left, piece.Length))));
    }
}
