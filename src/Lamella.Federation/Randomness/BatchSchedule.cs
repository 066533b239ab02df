namespace Lamella.Federation;

/// <summary>Selects the training rows of each step. It depends only on the step, so that a training can resume from one number.</summary>
internal interface IBatchSchedule
{
    /// <summary>Gets the row numbers of step <paramref name="step"/>, counted from 0 over the whole run.</summary>
    ReadOnlySpan<int> Batch(long step);

    /// <summary>Gets the number of steps in one pass over the rows.</summary>
    int StepsPerEpoch { get; }
}

/// <summary>
/// Shuffles the rows in every epoch, keyed by (seed, site, epoch), and cuts them into batches. Under a site's secret all batches have the
/// same size, plus or minus one row, because a last batch of a single patient would reveal that patient. In public draws the last batch of
/// an epoch may be smaller. Not thread-safe.
/// </summary>
internal sealed class BatchSchedule : IBatchSchedule
{
    private readonly DrawKey key;
    private readonly int batch;
    private readonly int[] order;
    private long epoch = -1;

    /// <param name="source">The source of the draws: the site, or an arm that trains on pooled rows.</param>
    /// <param name="rows">Number of training rows, at least 1.</param>
    /// <param name="batch">Rows per step, at least 1.</param>
    public BatchSchedule(ulong seed, DrawSource source, int rows, int batch)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(rows);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(batch);
        key = source.KeyOf(seed, Purposes.Batches);
        this.batch = batch;
        order = new int[rows];
    }

    public int StepsPerEpoch => (order.Length + batch - 1) / batch;

    /// <summary>Gets the minimum number of different rows in consecutive batches, under a site's secret.</summary>
    /// <param name="rows">Number of training rows.</param>
    /// <param name="batch">Rows per step.</param>
    /// <param name="batches">Number of consecutive batches.</param>
    public static long GetMinRows(long rows, long batch, long batches)
    {
        if (rows <= 0 || batches <= 0)
            return 0;
        var perEpoch = (rows + batch - 1) / batch;
        if (batches >= (2 * perEpoch) - 1)
            return rows;

        // Some of the batches end an epoch and the others start the next one, which may repeat any row.
        return (batches + 1) / 2 * (rows / perEpoch);
    }

    public ReadOnlySpan<int> Batch(long step)
    {
        var wanted = step / StepsPerEpoch;
        if (wanted != epoch)
        {
            for (var i = 0; i < order.Length; i++)
                order[i] = i;
            key.Open((ulong)wanted).Shuffle(order.AsSpan());
            epoch = wanted;
        }

        var at = step % StepsPerEpoch;
        var (from, until) = key.Cipher is null ? (at * batch, Math.Min((at + 1) * batch, order.Length))
            : (at * order.Length / StepsPerEpoch, (at + 1) * order.Length / StepsPerEpoch);
        return order.AsSpan((int)from, (int)(until - from));
    }
}
