namespace Lamella.Bench;

/// <summary>How the outcome of a made-up patient follows from her risk.</summary>
/// <param name="Risk">The logarithm of her odds, or of her hazard, relative to the average patient.</param>
/// <param name="IsFixed">Whether her hospital has only one outcome.</param>
internal sealed record TrueOutcome(StudyShape Shape, double Risk, bool IsFixed)
{
    /// <summary>The latent value of a patient whose outcome is fixed.</summary>
    public const double FixedLatent = -1;

    /// <summary>Of three classes, the latent values above this are not "low".</summary>
    public const double MiddleCut = -0.8;

    /// <summary>Gets the latent value from which the outcome is positive, or of the class "high".</summary>
    public double HighCut
    {
        get
        {
            var isRare = Shape.Has(Trait.RareClass);
            if (Shape.Has(Trait.Classes))
                return isRare ? 4 : 0.8;
            if (isRare)
                return 2.3;
            return Shape.Has(Trait.SmallStudy) ? 1.2 : 0;
        }
    }

    /// <summary>Gets the mean of her exponential time to the event.</summary>
    public double MeanMonths
    {
        get
        {
            var usual = Shape.Has(Trait.SmallStudy) ? 200 : 60;
            return (Shape.Has(Trait.RareClass) ? 600 : usual) / Math.Exp(Risk);
        }
    }

    public static double ToNumber(double latent) => 100 + (8 * latent);

    /// <summary>Turns two uniform draws into an exponential time, which is censored evenly between 20 and 100 months.</summary>
    public (double Months, bool HasEvent) GetSurvival(double ofDeath, double ofContact)
    {
        var death = -MeanMonths * Math.Log(1 - ofDeath);
        var lastContact = 20 + (80 * ofContact);
        return (0.1 + Math.Min(death, lastContact), death < lastContact && !IsFixed);
    }

    /// <summary>Turns a uniform draw into the risk plus logistic noise. A threshold on that gives a logistic model.</summary>
    public double GetLatent(double uniform) => IsFixed ? FixedLatent : Risk + Math.Log(uniform / (1 - uniform));

    /// <summary>Names the one of three classes that a latent value has.</summary>
    public string NameClass(double latent)
    {
        if (latent > HighCut)
            return "high";
        return latent > MiddleCut ? "middle" : "low";
    }

    /// <summary>Gets her expected number, or the probability of an outcome.</summary>
    /// <param name="name">One of three classes; other tasks ignore it.</param>
    /// <param name="months">The time by which an event counts; other tasks ignore it.</param>
    public double Expect(string name, double months)
    {
        if (Shape.Has(Trait.Number))
            return ToNumber(IsFixed ? FixedLatent : Risk);
        if (Shape.Has(Trait.Survival))
            return IsFixed ? 0 : 1 - Math.Exp(-months / MeanMonths);
        if (Shape.Has(Trait.Binary) || name == "high")
            return GetChanceAbove(HighCut);
        return name == "low" ? 1 - GetChanceAbove(MiddleCut) : GetChanceAbove(MiddleCut) - GetChanceAbove(HighCut);
    }

    /// <summary>The latent value is the risk plus logistic noise.</summary>
    private double GetChanceAbove(double cut) => IsFixed ? 0 : 1 / (1 + Math.Exp(cut - Risk));
}
