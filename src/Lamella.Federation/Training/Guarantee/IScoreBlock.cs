namespace Lamella.Federation;

/// <summary>The part of a private fit that gives the slides, or the table, a score for each output.</summary>
internal interface IScoreBlock
{
    /// <summary>Gets its part of the cost of all blocks.</summary>
    double Part { get; }

    IEnumerable<FitSum> Declare();

    /// <summary>Gets the weight with which its score starts in a <see cref="ScoreCombination"/>.</summary>
    /// <param name="parts">The parts of all blocks that are combined.</param>
    double GetFirstWeight(double[] state, double parts);

    /// <summary>Gets the function that gives a patient's score for each output, with a standard deviation of about 1.</summary>
    Func<FitPatient, double[]> OpenScores(double[] state);

    /// <summary>
    /// Gets the function that gives, for each output, the length of the direction that scores a patient. It is relative to the length of
    /// all released directions, and so about proportional to the standard deviation of that direction's scores.
    /// </summary>
    Func<FitPatient, double[]> OpenLengths(double[] state);

    /// <summary>Adds a multiple of an output's score to the model's last layer, and returns what that adds to its bias.</summary>
    double AddCoefficients(double[] state, int output, double weight, double[] ofInputs);
}
