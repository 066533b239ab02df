namespace Lamella.Bench;

/// <summary>
/// Writes the table and the bags of a made-up study. The slides always show three things: a lesion, the clinical subtype and the
/// hospital's stain. The shape's truth says on which of them the outcome depends.
/// </summary>
internal sealed class ShapedPatients(StudyShape shape, string folder)
{
    public const string Table = "patients.csv";
    public const string LaterTable = "later.csv";
    public const string Bags = "bags";
    public const int MinIncludedAge = 48;

    private const int Features = 4;
    private const double TileNoise = 0.4;
    private const int UselessPairs = 8;
    private const double MinMeasurement = 10;

    private static readonly string[] Alleles = ["cc", "ct", "tt"];

    private static readonly FeatureContract Contract =
        new() { EncoderSha256 = "made-up", MicronsPerPixel = 1, TileSize = 100, Preprocessing = "none", Dimension = Features };

    private readonly List<KnownPatient> patients = [];
    private RandomStream random = new(shape.Seed, "patients", Purposes.Synthetic, 0);

    public List<KnownPatient> Write()
    {
        Directory.CreateDirectory(Path.Combine(folder, Bags));
        var slides = new ShapedSlides(shape, folder);
        foreach (var table in ShapedHospital.Draw(shape).GroupBy(ChooseTable))
        {
            var rows = table.SelectMany(hospital => Enumerable.Repeat(hospital, hospital.Patients)).Select(AddPatient)
                .SelectMany(slides.Expand).ToList();
            var lines = rows.Select(row => string.Join(',', row.Values)).Prepend(string.Join(',', rows[0].Keys));
            File.WriteAllLines(Path.Combine(folder, table.Key), lines);
        }

        return patients;
    }

    /// <summary>Lists the columns that were known before the outcome, as <c>--predictors</c> takes them.</summary>
    public static string[] ListPredictors(StudyShape shape)
    {
        if (shape.Has(Trait.SlidesOnly))
            return ["none"];
        var pairs = Enumerable.Range(1, shape.Has(Trait.ManyColumns) ? UselessPairs : 0);
        return ["age", "subtype", "marker", "side", .. pairs.Select(i => $"protein_{i},allele_{i}")];
    }

    private string ChooseTable(ShapedHospital hospital) =>
        shape.Has(Trait.LaterValidation) && hospital.IsTesting ? LaterTable : Table;

    /// <returns>The patient's cells, by column.</returns>
    private OrderedDictionary<string, string> AddPatient(ShapedHospital hospital)
    {
        var id = $"P{patients.Count:0000}";
        var row = new OrderedDictionary<string, string> { ["patient_id"] = id, ["hospital"] = hospital.Name };
        var age = Math.Round(60 + (10 * random.NextGaussian()));
        var subtype = Happens(0.5) ? 1 : -1;
        var lesion = random.NextGaussian();
        if (!shape.Has(Trait.SlidesOnly))
            AddPredictors(row, age, subtype, hospital);
        var slides = shape.Has(Trait.TableOnly) ? [""] : ShapedSlides.ListWanted(shape, id);
        if (!shape.Has(Trait.TableOnly))
            WriteBag(slides[0], [lesion, subtype, hospital.Level, 0]);
        var isComplete = !row.ContainsValue("");

        var truth = new TrueOutcome(shape, GetRisk(hospital, age, subtype, lesion), hospital.HasOneOutcome);
        AddOutcome(row, truth);
        if (shape.Has(Trait.MissingOutcomes) && Happens(0.1))
            row["outcome"] = "";

        if (shape.HasAny(Trait.OwnSplit, Trait.OwnSplitWithVal, Trait.SplitByHospital))
            row["split"] = DrawMark(hospital);
        var isIncluded = !shape.Has(Trait.Include) || age >= MinIncludedAge;

        // Naming a hospital as external overrules the marks of its patients.
        var mark = hospital.Name == ShapedHospital.BesideTestSet ? "" : row.GetValueOrDefault("split", "");
        patients.Add(new(id, hospital.Name, mark, isIncluded && row["outcome"].Length > 0, isComplete)
        {
            Slides = slides,
            Cells = row,
            Truth = truth,
            HasCopy = ShapedSlides.HasCopy(shape, patients.Count + 1),
        });
        return row;
    }

    /// <summary>Gets the logarithm of the odds, or of the hazard.</summary>
    private double GetRisk(ShapedHospital hospital, double age, int subtype, double lesion)
    {
        var ofAge = (age - 60) / 10;
        var risk = 0.0;
        if (shape.Has(Trait.RealSignal))
            risk = ofAge + (shape.Has(Trait.SlidesHelpInTraining) && hospital.IsTesting ? 0 : lesion);
        if (shape.Has(Trait.HospitalSignal))
            risk = 1.3 * hospital.Level;

        // Slides show the subtype, but not the age.
        if (shape.Has(Trait.ClinicalSignal))
            risk = shape.Has(Trait.StrongPredictor) ? 2 * ofAge : 1.3 * subtype;
        return risk + hospital.Shift;
    }

    private void AddPredictors(OrderedDictionary<string, string> row, double age, int subtype, ShapedHospital hospital)
    {
        row["age"] = $"{age}";
        row["subtype"] = subtype > 0 ? "solid" : "papillary";
        if (shape.Has(Trait.RareCode) && patients.Count % 90 == 7)
            row["subtype"] = "mixed";

        // Only variables without an effect have gaps; otherwise slides that mirror a variable would truly add to it.
        row["marker"] = LoseSome($"{40 + (4 * hospital.Level) + (8 * random.NextGaussian()):0.0}");
        row["side"] = LoseSome(Happens(0.5) ? "left" : "right");
        if (!shape.Has(Trait.ManyColumns))
            return;

        // Useless columns blur the clinical model's score, so slides that mirror the subtype improve on that score.
        for (var i = 1; i <= UselessPairs; i++)
        {
            row[$"protein_{i}"] = $"{50 + (10 * random.NextGaussian()):0.0}";
            row[$"allele_{i}"] = Alleles[random.NextInt(Alleles.Length)];
        }
    }

    private string LoseSome(string cell) => shape.Has(Trait.MissingValues) && Happens(0.12) ? "" : cell;

    private void AddOutcome(OrderedDictionary<string, string> row, TrueOutcome truth)
    {
        if (shape.Has(Trait.Survival))
        {
            var (months, hasEvent) = truth.GetSurvival(random.NextDouble(), random.NextDouble());
            row["months"] = $"{months:0.0}";
            row["outcome"] = hasEvent ? "1" : "0";
            return;
        }

        var latent = truth.GetLatent(random.NextDouble());

        // A draft rightly takes a lone negative value among measurements, such as -7, for a code that means "missing".
        var measurement = Math.Max(MinMeasurement, TrueOutcome.ToNumber(latent));
        row["outcome"] = shape.Has(Trait.Number) ? $"{measurement:0.0}" : Classify(latent, truth);
    }

    private string Classify(double latent, TrueOutcome truth)
    {
        // The first three patients make sure that even the rare class occurs.
        if (shape.Has(Trait.Classes))
            return patients.Count < 3 ? "high" : truth.NameClass(latent);
        if (latent < truth.HighCut)
            return "no";
        return shape.Has(Trait.MergedClasses) && Happens(0.5) ? "partly" : "yes";
    }

    private string DrawMark(ShapedHospital hospital)
    {
        if (shape.Has(Trait.SplitByHospital))
            return hospital.IsTesting ? "test" : "train";
        if (Happens(0.35))
            return "test";
        return shape.Has(Trait.OwnSplitWithVal) && Happens(0.25) ? "val" : "train";
    }

    private void WriteBag(string patient, double[] means)
    {
        var tiles = shape.Has(Trait.OneVector) ? 1 : 4 + random.NextInt(4);
        var noisy = Enumerable.Range(0, tiles * Features).Select(i => means[i % Features] + (TileNoise * random.NextGaussian()));
        float[] features = [.. noisy.Select(feature => (float)feature)];
        var corners = Enumerable.Range(0, tiles).SelectMany(tile => new[] { tile * Contract.TileSize, 0 });
        BagFile.Write(Path.Combine(folder, Bags, patient + ".h5"), new FeatureBag(patient, tiles, features, Contract, [.. corners]));
    }

    private bool Happens(double chance) => random.NextDouble() < chance;
}
