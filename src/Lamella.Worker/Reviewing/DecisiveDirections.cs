namespace Lamella.Worker;

/// <summary>
/// Finds whether raising tiles, lowering tiles or both make the difference between high and low predictions. A model that looks for
/// tumour also has tiles that look least like it, such as fat. But all patients have those, so the difference stays without them.
/// </summary>
internal sealed class DecisiveDirections(PatientExplainer explainer)
{
    /// <summary>
    /// A direction decides alone if this share of the difference goes with its tiles, and so many times that of the other.
    /// </summary>
    private const double MinShare = 0.2, MinLead = 1.5;

    private readonly List<PatientScores> patients = [];

    /// <param name="highestFirst">The patient's tiles by their contributions.</param>
    /// <param name="count">How many tiles at each end are tried.</param>
    public void Add(Example patient, bool isHigh, int[] highestFirst, int count)
    {
        var bag = ((PatientBag)patient.Bag!).Tiles;
        var rows = new float[bag.Count * bag.Dimension];
        bag.Read(rows);
        double Score(int[] tiles) => explainer.ScoreOf(patient, TileIntervention.Take(rows, bag.Dimension, tiles));

        // The middle tiles take the place of an end's tiles, so that those of the other end weigh as much as they did.
        var middle = highestFirst.AsSpan((highestFirst.Length - count) / 2, count);
        var withoutRaising = Score([.. middle, .. highestFirst[count..]]);
        var withoutLowering = Score([.. highestFirst[..^count], .. middle]);
        patients.Add(new PatientScores(isHigh, Score(highestFirst), withoutRaising, withoutLowering));
    }

    /// <summary>Gets whether the tiles of a direction count as decisive. They do unless the other direction decides alone.</summary>
    public bool Decides(TileKind kind)
    {
        if (patients.DistinctBy(patient => patient.IsHigh).Count() < 2)
            return true;
        var difference = GetDifference(patient => patient.Whole);
        var ofRaising = difference - GetDifference(patient => patient.WithoutRaising);
        var ofLowering = difference - GetDifference(patient => patient.WithoutLowering);
        var own = kind == TileKind.For ? ofRaising : ofLowering;
        var other = kind == TileKind.For ? ofLowering : ofRaising;
        return other <= MinShare * Math.Abs(difference) || other <= MinLead * own;
    }

    private double GetDifference(Func<PatientScores, double> score) =>
        patients.Where(patient => patient.IsHigh).Average(score) - patients.Where(patient => !patient.IsHigh).Average(score);

    private sealed record PatientScores(bool IsHigh, double Whole, double WithoutRaising, double WithoutLowering);
}
