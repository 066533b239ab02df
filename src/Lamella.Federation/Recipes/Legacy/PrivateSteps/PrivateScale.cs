namespace Lamella.Federation;

/// <summary>
/// Estimates a centre and a deviation for the columns of a regression, under differential privacy. In the first <see cref="Steps"/> steps,
/// each patient contributes votes instead of a gradient. Her votes are never longer than a clipped gradient, and their sum gets the same
/// noise, so these steps cost what any other step costs.
/// </summary>
/// <remarks>
/// The estimate takes the last <see cref="Size"/> values of a fit, and the votes the same places of its gradient: first those of
/// <see cref="MedianSearch"/> for the bags, then an <see cref="OctaveHistogram"/> for each number.
/// Without a scale, the largest columns take the whole clipped norm. Noisy means would need bounds, which nobody knows for a new
/// encoder.
/// </remarks>
internal sealed class PrivateScale
{
    public const int Steps = PrivacySpec.ScaleSteps;

    /// <summary>The number of the model's columns; those of the bags come first.</summary>
    private readonly int width;
    private readonly MedianSearch bags;
    private readonly int[] numberColumns;

    /// <summary>The size of one vote about a column of the bags, and about a number.</summary>
    private readonly double bagVote, numberVote;

    /// <summary>The standard deviation of the noise on a sum over all hospitals.</summary>
    private readonly double noise;

    public PrivateScale(PrivateGradient method)
    {
        var model = method.Model;
        var bagWidth = model.Inputs.Bags?.Width ?? 0;
        var clinical = CovariateLayout.Columns(model);
        var numbers = method.ScalesNumbers ? CovariateLayout.Numbers(model) : [];
        width = bagWidth + clinical.Length;
        bags = method.ScalesBags ? new MedianSearch(bagWidth, model.Inputs.Bags!.Dimension) : new MedianSearch(0, 0);
        numberColumns = [.. numbers.Select(name => bagWidth + clinical.IndexOf(name))];

        // k votes of size v have the squared length k v^2. Bags and numbers share the squared length of a clipped gradient equally.
        var share = method.ScalesBags && method.ScalesNumbers ? 0.5 : 1;
        bagVote = PrivacySpec.Clip * Math.Sqrt(share / Math.Max(1, bags.Size));
        numberVote = PrivacySpec.Clip * Math.Sqrt(share / Math.Max(1, numbers.Length));

        var sites = model.MainSites.Length;
        noise = method.GetNoise(sites) * Math.Sqrt(sites);
    }

    public int Size => bags.Size + (numberColumns.Length * OctaveHistogram.Bins);

    /// <summary>Adds one patient's votes to a gradient. Their length is <see cref="PrivacySpec.Clip"/>, for any row and any fit.</summary>
    public void AddVotes(ReadOnlySpan<float> row, ReadOnlySpan<float> fit, Span<double> gradient)
    {
        var votes = gradient[^Size..];
        bags.AddVotes(row, fit[^Size..], bagVote, votes);
        foreach (var (number, column) in numberColumns.Index())
            votes[FirstBinOf(number) + OctaveHistogram.BinOf(row[column])] += numberVote;
    }

    /// <summary>Improves the estimate by the noisy votes of all hospitals.</summary>
    /// <param name="step">The step, from 1.</param>
    public void Update(Span<float> fit, ReadOnlySpan<double> gradient, int step, double patients)
    {
        var estimate = fit[^Size..];
        var votes = gradient[^Size..];
        var unanimous = bagVote * patients;
        var meanVotes = Array.ConvertAll(votes[..bags.Size].ToArray(), sum => sum / unanimous);
        bags.Update(estimate, meanVotes, noise / unanimous, step);

        // Every step counts the same patients, so the mean over the steps has less noise.
        for (var bin = bags.Size; bin < Size; bin++)
            estimate[bin] += (float)(votes[bin] / numberVote / Steps);
    }

    /// <summary>Gets the scale of all columns. One that is not estimated has the centre 0 and the deviation 1.</summary>
    public Standardiser Read(ReadOnlySpan<float> fit)
    {
        var estimate = fit[^Size..];
        var centres = new double[width];
        var deviations = Enumerable.Repeat(1.0, width).ToArray();
        bags.Read(estimate, centres, deviations);

        var countNoise = noise / numberVote / Math.Sqrt(Steps);
        foreach (var (number, column) in numberColumns.Index())
        {
            var moments = OctaveHistogram.GetMoments(estimate.Slice(FirstBinOf(number), OctaveHistogram.Bins).ToArray(), countNoise);
            centres[column] = moments.Mean;
            deviations[column] = moments.Deviation;
        }

        return new Standardiser([.. centres], [.. deviations]);
    }

    /// <summary>Turns a model of scaled columns into one of plain columns: w (x - m) / s + b = (w / s) x + (b - w m / s).</summary>
    public void Unscale(Span<float> fit, int outputs)
    {
        var scale = Read(fit);
        var biases = fit.Slice(outputs * width, outputs);
        for (var output = 0; output < outputs; output++)
        {
            var weights = fit.Slice(output * width, width);
            var shift = 0.0;
            for (var column = 0; column < width; column++)
            {
                weights[column] = (float)(weights[column] / scale.Deviation[column]);
                shift += weights[column] * scale.Mean[column];
            }

            biases[output] -= (float)shift;
        }
    }

    private int FirstBinOf(int number) => bags.Size + (number * OctaveHistogram.Bins);
}
