namespace Lamella.Federation;

/// <summary>A patient in a small regression.</summary>
/// <param name="Terms">The bounded values of its terms.</param>
/// <param name="Time">The follow-up time; 0 in a logistic regression.</param>
internal readonly record struct FitRow(double[] Terms, bool IsEvent, double Time);
