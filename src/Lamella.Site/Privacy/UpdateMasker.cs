using System.Runtime.InteropServices;

namespace Lamella.Site;

/// <summary>
/// Masks what the worker made for one order, and stores it. The plain update never gets into the store from which files leave.
/// </summary>
/// <param name="store">Stores a file, and returns its hash.</param>
/// <param name="strategy">Weighs the change of a network.</param>
/// <param name="data">A hash of the site's data, withdrawals included.</param>
internal sealed class UpdateMasker(SiteMasks masks, Func<Action<Stream>, string> store, RoundOrder order, StudyState study,
    IFederatedStrategy strategy, string data)
{
    private const int BufferValues = 1 << 15;

    private readonly PairMasks pairs = masks.Open(study, order.Kind, data);
    private readonly MaskedLayout layout = study.Plan[order.Run.Strategy].Layout;

    /// <summary>Masks the sums of a preparation round.</summary>
    public UpdateMade Save(ColumnSums sums, UpdateMade report) => Save(report, writer => writer.Write<double>(layout.EncodeColumns(sums)));

    /// <summary>Masks counts, or an update with its losses, in one pass; returns null if the file has another format.</summary>
    public UpdateMade? Import(UpdateMade report, Stream file)
    {
        // U4 mask and keep
        var format = layout.FormatOf(order.Kind);
        if (format.GetFormatError(file) is not null)
            return null;

        // Only the change of a single network is a mean. Everything else is a sum over patients already.
        var factor = order.Kind == RoundKind.Training && layout.Fits is null ? strategy.Weigh(report.Samples) : 1;
        try
        {
            return Save(report, writer =>
            {
                var buffer = new float[Math.Min(BufferValues, format.Count)];
                for (long done = 0; done < format.Count; done += buffer.Length)
                {
                    var values = buffer.AsSpan(0, (int)Math.Min(buffer.Length, format.Count - done));
                    file.ReadExactly(MemoryMarshal.AsBytes(values));
                    writer.Write<float>(values, factor);
                }

                if (order.Kind == RoundKind.Training)
                    writer.Write<double>(MaskedLayout.Encode(report));
            });
        }
        catch (EndOfStreamException)
        {
            return null;
        }
    }

    private UpdateMade Save(UpdateMade report, Action<MaskedWriter> write)
    {
        var context = order.Attempt.Context;
        var sha256 = store(target =>
        {
            using var writer = pairs.Open(target, context.Hash, layout.CountOf(order.Kind));
            write(writer);
        });
        masks.Record(study, order.Run, data, new MaskedFile(context, sha256));
        return report with { Update = sha256, Bytes = layout.LengthOf(order.Kind), Loss = null, HoldoutLoss = null, HoldoutSamples = 0 };
    }
}
