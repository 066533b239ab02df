namespace Lamella.Bench;

/// <summary>
/// Gives a made-up patient the further slides and copies of a shape. A slide that the study does not want shows the outcome, so a
/// study that used it would make false claims.
/// </summary>
internal sealed class ShapedSlides(StudyShape shape, string folder)
{
    /// <summary>Every sixth patient is entered twice.</summary>
    private const int CopySpacing = 6;

    private RandomStream random = new(shape.Seed, "slides", Purposes.Synthetic, 0);
    private int count;

    /// <summary>Lists the slides of a patient that the study should use.</summary>
    public static string[] ListWanted(StudyShape shape, string patient)
    {
        if (shape.Has(Trait.OneSlide))
            return [patient];
        return shape.Has(Trait.TwoBlocks) ? [patient + "-1", patient + "-2"] : [patient + "-1"];
    }

    /// <summary>Adds patients to the table, whose ids come first: a new deal would move everybody.</summary>
    /// <returns>The table's lines without them.</returns>
    public string[] Grow()
    {
        var table = Path.Combine(folder, ShapedPatients.Table);
        var lines = File.ReadAllLines(table);
        var repeated = lines.Where(line => line[0] == 'P' && int.Parse(line[1..5]) % 3 == 0);
        File.AppendAllLines(table, repeated.Select(line => line.Replace('P', 'A')));
        foreach (var bag in Directory.GetFiles(Path.Combine(folder, ShapedPatients.Bags), "P*").Select(Path.GetFileNameWithoutExtension))
            WriteSimilar(bag!, bag!.Replace('P', 'A'), shift: 0);
        return lines;
    }

    /// <summary>Deletes the rows of the patients' second ids.</summary>
    public void DeleteCopies()
    {
        var table = Path.Combine(folder, ShapedPatients.Table);
        File.WriteAllLines(table, Array.FindAll(File.ReadAllLines(table), line => line[0] != 'Q'));
    }

    /// <summary>Gets whether a patient, counted from 1, is entered again under another id.</summary>
    public static bool HasCopy(StudyShape shape, int number) => shape.Has(Trait.CopiedSlides) && number % CopySpacing == 0;

    /// <summary>Gets a patient's rows in the table, and writes their bags. The first wanted slide has its bag already.</summary>
    public List<OrderedDictionary<string, string>> Expand(OrderedDictionary<string, string> patient)
    {
        var rows = shape.Has(Trait.OneSlide) ? [patient] : AddSecondSlide(patient);
        count++;
        if (HasCopy(shape, count))
            rows.AddRange(rows.ConvertAll(Copy));
        return rows;
    }

    private List<OrderedDictionary<string, string>> AddSecondSlide(OrderedDictionary<string, string> patient)
    {
        var kinds = (Column: "specimen", First: "biopsy", Second: "resection");
        if (shape.Has(Trait.TwoBlocks))
            kinds = ("block", "A1", "A2");
        if (shape.Has(Trait.Immunostains))
            kinds = ("stain", "HE", "Ki-67");
        var id = patient["patient_id"];
        var outcome = patient["outcome"];
        var isHigh = outcome is "yes" or "partly" or "high" or "1" || (double.TryParse(outcome, out var number) && number > 100);
        WriteSimilar(id + "-1", id + "-2", shift: isHigh && !shape.Has(Trait.TwoBlocks) ? 5 : 0);
        return
        [
            new(patient) { ["slide_id"] = id + "-1", [kinds.Column] = kinds.First },
            new(patient) { ["slide_id"] = id + "-2", [kinds.Column] = kinds.Second },
        ];
    }

    private OrderedDictionary<string, string> Copy(OrderedDictionary<string, string> row)
    {
        var slide = row.GetValueOrDefault("slide_id", row["patient_id"]);
        File.Copy(BagOf(slide), BagOf(slide.Replace('P', 'Q')));
        return new(row.Select(cell => KeyValuePair.Create(cell.Key, cell.Value.Replace('P', 'Q'))));
    }

    private void WriteSimilar(string original, string slide, double shift)
    {
        var bag = BagFile.Read(BagOf(original));
        var features = Array.ConvertAll(bag.Features.ToArray(), feature => (float)(feature + shift + (0.2 * random.NextGaussian())));
        BagFile.Write(BagOf(slide), new FeatureBag(slide, bag.Count, features, bag.Contract, bag.Coordinates));
    }

    private string BagOf(string slide) => Path.Combine(folder, ShapedPatients.Bags, slide + ".h5");
}
