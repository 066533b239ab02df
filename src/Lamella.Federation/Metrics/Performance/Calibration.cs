namespace Lamella.Federation;

/// <summary>A group of patients of similar predicted probability.</summary>
/// <param name="Predicted">Mean predicted probability.</param>
/// <param name="Observed">Share that was positive.</param>
/// <param name="Low">Lower 95 % limit of that share (Wilson 1927).</param>
/// <param name="High">Upper limit.</param>
internal readonly record struct CalibrationGroup(double Predicted, double Observed, double Low, double High, int Patients);

/// <summary>
/// Logistic recalibration (Cox 1958): logit of the outcome = Intercept + Slope x logit of the prediction; 0 and 1 are perfect.
/// </summary>
/// <param name="Intercept">Fitted together with the slope.</param>
/// <param name="Slope">Below 1: predictions are too extreme; above 1: too cautious.</param>
/// <param name="SlopeError">Standard error of the slope.</param>
internal readonly record struct CalibrationLine(double Intercept, double Slope, double SlopeError);

/// <summary>Compares predicted probabilities with the observed share of positive patients.</summary>
internal static class Calibration
{
    /// <summary>
    /// Fits the maximum-likelihood line by Newton's method; null if there is only one class, or if the predictions separate the classes so
    /// well that no line exists.
    /// </summary>
    public static CalibrationLine? Line(ReadOnlySpan<float> probabilities, ReadOnlySpan<float> outcome)
    {
        var logits = new double[probabilities.Length];
        for (var i = 0; i < logits.Length; i++)
        {
            var p = Math.Clamp(probabilities[i], 1e-7, 1 - 1e-7);
            logits[i] = Math.Log(p / (1 - p));
        }

        // Logistic regression of the outcome on the logit: p = 1 / (1 + exp(-(a + b logit))).
        // From a slope of 1, the steps would overshoot for a model that is far too confident.
        double a = 0, b = 0;
        for (var iteration = 0; iteration < 50; iteration++)
        {
            // The gradient g and the information h of the log-likelihood, by a and b.
            double ga = 0, gb = 0, haa = 0, hab = 0, hbb = 0;
            for (var i = 0; i < logits.Length; i++)
            {
                var p = 1 / (1 + Math.Exp(-(a + (b * logits[i]))));
                var gap = outcome[i] - p;
                var w = p * (1 - p);
                ga += gap;
                gb += gap * logits[i];
                haa += w;
                hab += w * logits[i];
                hbb += w * logits[i] * logits[i];
            }

            var determinant = (haa * hbb) - (hab * hab);
            if (!(determinant > 1e-12 * Math.Max(1, haa * hbb)))
                return null;
            // Newton's step is inverse(h) g, and the slope's variance is the last cell of inverse(h).
            var da = ((hbb * ga) - (hab * gb)) / determinant;
            var db = ((haa * gb) - (hab * ga)) / determinant;
            a += da;
            b += db;
            if (!double.IsFinite(a) || !double.IsFinite(b) || Math.Abs(b) > 100)
                return null;
            if (Math.Abs(da) + Math.Abs(db) < 1e-10)
                return new CalibrationLine(a, b, Math.Sqrt(haa / determinant));
        }

        return null;
    }
}
