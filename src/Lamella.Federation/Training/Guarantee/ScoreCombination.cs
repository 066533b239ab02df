namespace Lamella.Federation;

/// <summary>Weighs and calibrates the scores of some blocks, by noisy gradient descent on the intercepts and one weight a block.</summary>
internal sealed class ScoreCombination(ImmutableArray<IScoreBlock> blocks, PrivateOutcome outcome, StateLayout layout)
{
    public const int Steps = 11;

    /// <summary>The result is the mean of the last steps.</summary>
    private const int AveragedSteps = 8;

    /// <summary>
    /// A useless score is slightly opposed to its own patient's outcome. A negative weight would turn that into accuracy.
    /// </summary>
    private const double MinWeight = 0.01;

    /// <summary>How far the intercepts, and then the weights, have moved from their start.</summary>
    private readonly Range moved = layout.Reserve(outcome.Outputs + blocks.Length);
    private readonly Range averaged = layout.Reserve(outcome.Outputs + blocks.Length);

    public IEnumerable<FitSum> Declare(int firstRound, double share) => Enumerable.Range(0, Steps).Select(step =>
        new FitSum(firstRound + step, outcome.Outputs + blocks.Length, share / Steps, "the calibration of the model")
        {
            Open = OpenGradient,
            Apply = (state, total) => Step(state, total, stepsLeft: Steps - 1 - step),
        });

    /// <summary>Gets the function that gives the raw outputs by which a patient is tested.</summary>
    public Func<FitPatient, double[]> OpenOutputs(double[] state)
    {
        var test = OpenTest(state);
        return patient => Array.ConvertAll(test(patient), outcome.ToOutput);
    }

    /// <summary>
    /// Gets the function that gives a patient's scores as the report reads them (<see cref="PrivateOutcome.Standardise"/>).
    /// </summary>
    public Func<FitPatient, double[]> OpenStandardised(double[] state)
    {
        var test = OpenTest(state);
        var parameters = ReadParameters(state);
        var intercepts = parameters[..outcome.Outputs];
        var deviation = Vectors.GetLength(parameters.AsSpan(outcome.Outputs));
        return patient => outcome.Standardise(test(patient), intercepts, deviation);
    }

    /// <summary>Adds the coefficients of an output to a linear model, and returns its bias.</summary>
    public double AddCoefficients(double[] state, int output, double[] ofInputs)
    {
        var parameters = ReadParameters(state);
        var bias = parameters[output];
        foreach (var (index, block) in blocks.Index())
            bias += block.AddCoefficients(state, output, parameters[outcome.Outputs + index], ofInputs);
        return bias;
    }

    /// <summary>
    /// Gets the function that gives the linear predictors by which a patient is tested. Without her own term, the model is a little
    /// longer or shorter, depending on her outcome. That would rank patients with similar inputs against their outcomes, so it is scaled
    /// back to the released model's length.
    /// </summary>
    public Func<FitPatient, double[]> OpenTest(double[] state)
    {
        var score = OpenScores(state);
        var measure = OpenLengths(state);
        var parameters = ReadParameters(state);
        return patient =>
        {
            var linear = Combine(parameters, score(patient));
            if (patient.IsHeldOut)
                return linear;

            var own = measure(patient);
            var released = measure(patient with { IsHeldOut = true });
            for (var output = 0; output < linear.Length; output++)
            {
                var intercept = parameters[output];
                var stretch = own[output] > 0 ? released[output] / own[output] : 1;
                linear[output] = intercept + (stretch * (linear[output] - intercept));
            }

            return linear;
        };
    }

    /// <summary>Gets the function that gives, for each output, the length of the blocks' weighted directions together.</summary>
    private Func<FitPatient, double[]> OpenLengths(double[] state)
    {
        var opened = blocks.Select(block => block.OpenLengths(state)).ToList();
        var weights = ReadParameters(state)[outcome.Outputs..];
        return patient =>
        {
            var squares = new double[outcome.Outputs];
            foreach (var (measure, weight) in opened.Zip(weights))
            {
                var lengths = measure(patient);
                for (var output = 0; output < squares.Length; output++)
                    squares[output] += Math.Pow(weight * lengths[output], 2);
            }

            return Array.ConvertAll(squares, Math.Sqrt);
        };
    }

    private Func<FitPatient, double[]> OpenGradient(double[] state)
    {
        var score = OpenScores(state);
        var parameters = ReadParameters(state);
        return patient =>
        {
            var scores = score(patient);
            var residuals = outcome.GetResiduals(patient, Combine(parameters, scores));
            double[] gradient = [.. residuals, .. scores.Select(ofBlock => Vectors.Dot(residuals, ofBlock))];

            // Unlike clipping, this factor does not depend on the outcome, so it does not bias the calibration.
            return Vectors.Multiply(gradient, 1 / Math.Sqrt(1 + scores.Sum(ofBlock => Vectors.Dot(ofBlock, ofBlock))));
        };
    }

    private void Step(double[] state, NoisyTotal gradient, int stepsLeft)
    {
        // This is about Newton's step, and shorter where the noise is large.
        var rate = 2 / (outcome.GetInformation(state) + gradient.Noise);
        var movement = state.AsSpan(moved);
        Vectors.AddMultiple(rate, gradient.Cells, movement);
        var parameters = ReadParameters(state);
        for (var weight = outcome.Outputs; weight < parameters.Length; weight++)
            movement[weight] += Math.Max(0, MinWeight - parameters[weight]);

        if (stepsLeft < AveragedSteps)
            Vectors.AddMultiple(1.0 / AveragedSteps, movement, state.AsSpan(averaged));
        if (stepsLeft == 0)
            state.AsSpan(averaged).CopyTo(movement);
    }

    private double[] ReadParameters(double[] state)
    {
        var parts = blocks.Sum(block => block.Part);
        double[] parameters = [.. outcome.ReadIntercepts(state), .. blocks.Select(block => block.GetFirstWeight(state, parts))];
        Vectors.AddMultiple(1, state.AsSpan(moved), parameters);
        return parameters;
    }

    private Func<FitPatient, List<double[]>> OpenScores(double[] state)
    {
        var opened = blocks.Select(block => block.OpenScores(state)).ToList();
        return patient => opened.ConvertAll(score => score(patient));
    }

    private double[] Combine(double[] parameters, List<double[]> scores)
    {
        var linear = parameters[..outcome.Outputs];
        foreach (var (block, ofBlock) in scores.Index())
            Vectors.AddMultiple(parameters[outcome.Outputs + block], ofBlock, linear);
        return linear;
    }
}
