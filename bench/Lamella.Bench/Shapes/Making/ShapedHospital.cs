namespace Lamella.Bench;

/// <summary>A made-up hospital.</summary>
/// <param name="Level">How its patients and its stain differ from the average, from -1 to 1.</param>
internal sealed record ShapedHospital(string Name, int Patients, double Level)
{
    /// <summary>The first letter of the hospitals that are meant to train.</summary>
    public const char TrainingPrefix = 'h';

    /// <summary>The hospital that a draft is told to leave out.</summary>
    public const string Unwanted = "unwanted";

    /// <summary>The external hospital of a study that also has a test set.</summary>
    public const string BesideTestSet = "x3";

    /// <summary>Gets the hospitals that are meant only to test: as external ones, by the split column, or in a later validation.</summary>
    public static string[] Testing { get; } = ["x1", "x2"];

    public bool HasOneOutcome { get; init; }

    /// <summary>Gets what it adds to the risk of each patient, which no input shows.</summary>
    public double Shift { get; init; }

    public bool IsTesting => Testing.Contains(Name);

    /// <summary>Lists the hospitals that the user names as external.</summary>
    public static string[] ListExternal(StudyShape shape)
    {
        if (shape.Has(Trait.AlsoExternal))
            return [BesideTestSet];
        return shape.Has(Trait.External) ? Testing : [];
    }

    public static List<ShapedHospital> Draw(StudyShape shape)
    {
        var random = new RandomStream(shape.Seed, "hospitals", Purposes.Synthetic, 0);
        var count = CountTraining(shape);

        // Under the guarantee, only a large study shows a bias. A small one shows whether its wide intervals are true.
        var scale = shape.Has(Trait.Privacy) && !shape.Has(Trait.SmallStudy) ? 8 : 1;
        var patients = scale * ((shape.Has(Trait.SmallStudy) ? 60 : 180) + random.NextInt(160));
        if (shape.Has(Trait.SmallStudy) && shape.Has(Trait.Three))
            count += random.NextInt(3);

        // Lopsided sizes follow Zipf's law: the k-th hospital has a share in proportion to 1 / k^1.3.
        var shares = Enumerable.Range(1, count).Select(k => shape.Has(Trait.Lopsided) ? Math.Pow(k, -1.3) : 1).ToList();
        double[] levels = [-1, 1, 0];
        var hospitals = new List<ShapedHospital>();
        for (var i = 0; i < count; i++)
        {
            // The odd ones are the last hospital, or the last four of thirty.
            var isOdd = i >= count - 1 - (count / 10);
            var size = Math.Max(2, (int)(patients * shares[i] / shares.Sum()));
            if (isOdd && shape.Has(Trait.OnePatient))
                size = 1;
            var name = $"{TrainingPrefix}{i + 1:00}";
            hospitals.Add(new(name, size, levels[i % levels.Length]) { HasOneOutcome = isOdd && shape.Has(Trait.OneOutcome) });
        }

        if (shape.Has(Trait.OtherPrevalence))
            hospitals.AddRange(Testing.Select(name => DrawTesting(name, minPatients: 70) with { Shift = ChooseShift(shape) }));
        else if (shape.HasAny(Trait.External, Trait.SplitByHospital, Trait.LaterValidation))
            hospitals.AddRange(Testing.Select(name => DrawTesting(name, minPatients: 40)));
        if (shape.Has(Trait.AlsoExternal))
            hospitals.Add(DrawTesting(BesideTestSet, minPatients: 60));
        if (shape.Has(Trait.WithoutHospital))
            hospitals.Add(new(Unwanted, 30, 0));
        return hospitals;

        ShapedHospital DrawTesting(string name, int minPatients) =>
            new(name, scale * (minPatients + random.NextInt(50)), random.NextDouble() - 0.5);
    }

    /// <summary>Chooses a change of the log-odds that about doubles the risk of a rare outcome, and halves that of a common one.</summary>
    private static double ChooseShift(StudyShape shape) => shape.HasAny(Trait.SmallStudy, Trait.RareClass) ? 1.3 : -1.3;

    private static int CountTraining(StudyShape shape)
    {
        if (shape.Has(Trait.Thirty))
            return 30;
        return shape.Has(Trait.Three) ? 3 : 2;
    }
}
