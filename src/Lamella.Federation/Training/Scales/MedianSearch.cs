namespace Lamella.Federation;

/// <summary>
/// Finds the median and the median absolute deviation of many columns by stochastic approximation (Robbins and Monro 1951). For each
/// column, a patient votes +1 or -1 twice: whether she is above the centre, and whether she is far from it. Both mean votes are 0 at the
/// right values. An estimate has all centres, then the logarithms of all deviations, and starts as zeros.
/// </summary>
/// <param name="groupWidth">How many neighbouring columns have a similar size: the features of one pooled statistic.</param>
internal sealed class MedianSearch(int columns, int groupWidth)
{
    /// <summary>Half of a normal distribution lies within this many standard deviations of its centre.</summary>
    private const double NormalQuartile = 0.6745;

    /// <summary>The step after which the gain has halved, if the noise is as large as a unanimous vote.</summary>
    private const double HalvingStep = 3;

    /// <summary>The mean vote of a group at which its centres rest: five in six values are near them.</summary>
    private const double RestingVote = -2.0 / 3;

    /// <summary>The least deviation of a column, as a share of the mean deviation of its group.</summary>
    private const double MinRelativeDeviation = 0.1;

    public int Size => 2 * columns;

    /// <summary>Adds plus or minus <paramref name="vote"/> to each of the first <see cref="Size"/> sums.</summary>
    public void AddVotes(ReadOnlySpan<float> row, ReadOnlySpan<float> estimate, double vote, Span<double> sums)
    {
        for (var column = 0; column < columns; column++)
        {
            var distance = row[column] - estimate[column];
            var isFar = Math.Abs(distance) > NormalQuartile * DeviationOf(estimate, column);
            sums[column] += distance > 0 ? vote : -vote;
            sums[columns + column] += isFar ? vote : -vote;
        }
    }

    /// <param name="meanVotes">The mean votes of all patients: from -1 to 1, plus noise.</param>
    /// <param name="noise">The standard deviation of that noise.</param>
    /// <param name="step">The step, from 1.</param>
    public void Update(Span<float> estimate, double[] meanVotes, double noise, int step)
    {
        // A falling gain averages the noise of many steps.
        var gain = 1 / (1 + (noise * noise * step / HalvingStep));
        var farVotes = meanVotes[columns..];
        for (var first = 0; first < columns; first += groupWidth)
        {
            // The mean over a group has little noise, so its deviations move together by up to a factor of e.
            var groupVote = farVotes.Skip(first).Take(groupWidth).Average();
            var groupMove = Math.Clamp(groupVote, -1, 1);

            // Centres move in units of the deviation. While that is far too large, a move would only scatter them.
            var centreGain = gain * Math.Clamp(1 - (groupVote / RestingVote), 0, 1);
            for (var column = first; column < first + groupWidth; column++)
            {
                estimate[column] += (float)(centreGain * meanVotes[column] * DeviationOf(estimate, column));
                estimate[columns + column] += (float)(groupMove + (gain * (farVotes[column] - groupVote)));
            }
        }
    }

    public void Read(ReadOnlySpan<float> estimate, Span<double> centres, Span<double> deviations)
    {
        for (var column = 0; column < columns; column++)
        {
            centres[column] = estimate[column];
            deviations[column] = DeviationOf(estimate, column);
        }

        // A column in which most patients share one value has no median deviation, and its other values would drown all other columns.
        for (var first = 0; first < columns; first += groupWidth)
        {
            var group = deviations.Slice(first, groupWidth);
            var least = MinRelativeDeviation * group.ToArray().Average();
            foreach (ref var deviation in group)
                deviation = Math.Max(deviation, least);
        }
    }

    private double DeviationOf(ReadOnlySpan<float> estimate, int column) => Math.Exp(estimate[columns + column]);
}
