namespace Lamella.Protocols;

/// <summary>
/// Describes a pilot's variables for a model that is given away. The pilot's own dictionary is rounded from its table, so it would lie
/// outside the guarantee. Here every scale and list of codes is general knowledge, or follows from a <see cref="BoundedSum"/> with noise.
/// </summary>
/// <param name="cost">The cost of the whole guarantee.</param>
internal sealed class PublicDictionary(StudyProtocol pilot, double cost, RandomStream noise)
{
    private const double PredictorsShare = 0.06, OutcomeShare = 0.08;

    /// <summary>A number is in its usual unit if it lies within so many spreads of the typical value.</summary>
    private const double MaxSpreads = 3;

    /// <summary>Noise alone seldom lets any list of codes count more patients than so many of its standard deviations.</summary>
    private const double MinSignal = 3.5;

    /// <summary>A longer list needs so many standard deviations of further patients for each further code.</summary>
    private const double DeviationsPerCode = 2;

    /// <summary>Each step finds the mean of a number within a part of the last one's error.</summary>
    private const int MeanSteps = 3;

    private static readonly List<string[]> Lists = GeneralKnowledge.ListCodes();
    private static readonly List<string> Keys = [.. Lists.SelectMany(codes => codes).Select(CodeNormaliser.KeyOf).Distinct()];

    private readonly List<Variable> predictors = [.. pilot.Inputs.Clinical.Select(name => pilot.Dictionary.First(v => v.Name == name))];

    /// <summary>Gets the share of the guarantee that it spends.</summary>
    public double Share => (predictors.Count > 0 ? PredictorsShare : 0) + (pilot.Task is RegressionTask or SurvivalTask ? OutcomeShare : 0);

    /// <summary>Gets a patient's value of a chosen predictor; NaN if that lacks her code.</summary>
    /// <param name="values">Her values under the pilot's dictionary.</param>
    public double Translate(Variable chosen, ImmutableArray<double> values)
    {
        var place = predictors.FindIndex(predictor => predictor.Name == chosen.Name);
        if (chosen.Type == VariableType.Number)
            return values[place];

        var index = chosen.Codes.Select(CodeNormaliser.KeyOf).ToList().IndexOf(ReadKey(predictors[place], values[place]));
        return index < 0 ? double.NaN : index;
    }

    /// <summary>Chooses the predictors for which general knowledge has a scale or a list of codes that fits most patients.</summary>
    public List<Variable> ChoosePredictors(IEnumerable<ImmutableArray<double>> patients)
    {
        if (predictors.Count == 0)
            return [];

        // A patient has 1 in the first cell, and at most one further 1 for each predictor.
        var length = Math.Sqrt(1 + predictors.Count);
        var vectors = patients.Select(values => Vectors.Multiply([1, .. predictors.Zip(values).SelectMany(Indicate)], 1 / length));
        var counts = Vectors.Multiply(Release(1 + (predictors.Count * Keys.Count), vectors, PredictorsShare), length);
        var deviation = length * BoundedSum.GetNoise(PredictorsShare, cost);
        bool IsEnough(double count, int cells) => count >= Math.Max(counts[0] / 2, MinSignal * deviation * Math.Sqrt(cells));

        var chosen = new List<Variable>();
        foreach (var (predictor, own) in predictors.Zip(counts[1..].Chunk(Keys.Count)))
        {
            double Count(string[] codes) => codes.Sum(code => own[Keys.IndexOf(CodeNormaliser.KeyOf(code))]);

            // A further code must show through the noise. With codes that nobody has, the model would accept another coding.
            var best = Lists.MaxBy(codes => Count(codes) - (DeviationsPerCode * deviation * codes.Length))!;
            if (predictor.Type == VariableType.Code && IsEnough(Count(best), best.Length))
                chosen.Add(Strip(predictor) with { Codes = [.. best] });

            if (predictor.Type == VariableType.Number && DraftScale.FindByName(predictor.Name) is { } scale && IsEnough(own[0], cells: 1))
                chosen.Add(Strip(predictor) with { Typical = scale.Typical, Spread = scale.Spread });
        }

        return chosen;
    }

    /// <summary>Describes the variables of the outcome. Its classes are a part of the question, apart from several negative ones.</summary>
    /// <param name="sizes">Each patient's number, or her time of follow-up.</param>
    public IEnumerable<Variable> DescribeOutcome(IReadOnlyList<double> sizes)
    {
        foreach (var (place, name) in pilot.Task.OutcomeVariables.Index())
        {
            var variable = pilot.Dictionary.First(entry => entry.Name == name);
            yield return pilot.Task switch
            {
                SurvivalTask when place == 0 => MeasureTime(Strip(variable), sizes),
                RegressionTask => MeasureNumber(Strip(variable), sizes),
                BinaryTask task when variable.Codes.Length > 2 =>
                    Strip(variable) with { Codes = [SelectedCodes.Other, .. variable.Codes.Where(task.IsPositive)] },
                _ => Strip(variable) with { Codes = variable.Codes },
            };
        }
    }

    private static Variable Strip(Variable variable) =>
        new() { Name = variable.Name, Type = variable.Type, Unit = variable.Unit, KnownAt = variable.KnownAt };

    private static string ReadKey(Variable predictor, double value) =>
        double.IsNaN(value) ? "" : CodeNormaliser.KeyOf(predictor.Codes[(int)value]);

    /// <summary>Marks a code among all usual ones. A number has the first cell, if it is in its usual unit.</summary>
    private static double[] Indicate((Variable Predictor, double Value) entry)
    {
        if (entry.Predictor.Type == VariableType.Code)
            return Vectors.Indicate(Keys.Count, Keys.IndexOf(ReadKey(entry.Predictor, entry.Value)));

        var scale = DraftScale.FindByName(entry.Predictor.Name);
        var isUsual = scale is { } known && Math.Abs(entry.Value - known.Typical) <= MaxSpreads * known.Spread;
        return Vectors.Indicate(Keys.Count, isUsual ? 0 : -1);
    }

    private static double Round(double value, int digits) => double.Parse(value.ToString($"G{digits}"));

    private Variable MeasureTime(Variable time, IReadOnlyList<double> times)
    {
        var typical = Round(MeasureSize(times, OutcomeShare), digits: 2);
        return time with { Typical = typical, Spread = typical };
    }

    private Variable MeasureNumber(Variable number, IReadOnlyList<double> values)
    {
        const double Share = OutcomeShare / (2 * MeanSteps), MaxSizes = 2, SpreadPerSize = 1.5;
        var mean = 0.0;
        var size = 0.0;
        for (var step = 0; step < MeanSteps; step++)
        {
            size = MeasureSize(values.Select(value => Math.Abs(value - mean)), Share);

            // A patient is divided between two cells. Their sum counts her, and their difference is her distance from the mean.
            var distances = values.Select(value => Math.Clamp((value - mean) / (MaxSizes * size), -1, 1));
            var cells = Release(2, distances.Select(distance => new[] { (1 - distance) / 2, (1 + distance) / 2 }), Share);
            mean += MaxSizes * size * Math.Clamp((cells[1] - cells[0]) / Math.Max(1, cells.Sum()), -1, 1);
        }

        return number with { Typical = Round(mean, digits: 4), Spread = Round(SpreadPerSize * size, digits: 2) };
    }

    private double MeasureSize(IEnumerable<double> sizes, double share) =>
        SizeHistogram.ReadTypical(Release(SizeHistogram.Cells, sizes.Select(SizeHistogram.Place), share));

    private double[] Release(int cells, IEnumerable<double[]> patients, double share)
    {
        var deviation = BoundedSum.GetNoise(share, cost);
        return Array.ConvertAll(BoundedSum.Add(cells, patients), cell => cell + (deviation * noise.NextGaussian()));
    }
}
