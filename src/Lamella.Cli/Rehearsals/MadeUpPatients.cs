namespace Lamella.Cli;

/// <summary>
/// Writes a hospital's table, bags and map for any protocol. The patients follow its dictionary and meet its criteria, and their outcome
/// depends on the predictors and on a pattern in some tiles.
/// </summary>
internal sealed class MadeUpPatients(StudyProtocol protocol, SiteId site)
{
    /// <summary>The table's own columns. Variables get numbered ones, so that no name can clash.</summary>
    private const string Patient = "patient", Set = "set";

    private const int Tiles = 16, PatternTiles = 4, TileSize = 224;

    private RandomStream random = new(0, site, Purposes.Rehearsal, 0);

    public void Write(string folder, int patients)
    {
        var columns = protocol.Dictionary.Select((variable, i) => KeyValuePair.Create(variable.Name, $"v{i + 1}")).ToList();
        List<string> rows = [string.Join(',', [Patient, Set, .. columns.Select(column => column.Value)])];
        var bags = Directory.CreateDirectory(Path.Combine(folder, "bags")).FullName;
        foreach (var (i, id) in Enumerable.Range(1, patients).Select(number => $"made-up-{site}-{number}").Index())
        {
            var pattern = protocol.Inputs.Bags is { } input ? WriteBag(bags, id, input) : 0;
            rows.Add(string.Join(',', [id, i % 3 == 2 ? "test" : "train", .. DrawCells(pattern)]));
        }

        File.WriteAllText(Path.Combine(folder, "patients.csv"), string.Join('\n', rows) + "\n");
        File.WriteAllText(Path.Combine(folder, "map.yaml"), MapWriter.Write(new SiteMap
        {
            Tables = [new TableMap("patients.csv", Patient)],
            Columns = columns.ToImmutableDictionary(),
            Confirmed = [.. columns.Select(column => column.Key)],
            Split = protocol.Split.ReadsMarks ? new SplitColumn(Set, ["train"], ["test"]) : null,
        }) + (protocol.Inputs.Bags is null ? "" : "bags: bags\n"));
    }

    private List<string> DrawCells(double pattern)
    {
        var scores = protocol.Dictionary.ToDictionary(variable => variable.Name, _ => random.NextGaussian());
        var clinical = protocol.Inputs.Clinical.Sum(name => scores[name] / Math.Sqrt(protocol.Inputs.Clinical.Length));
        var (outcome, survival) = (protocol.Task.OutcomeVariables[0], protocol.Task as SurvivalTask);
        scores[outcome] = (clinical + pattern + scores[outcome]) / Math.Sqrt(3);
        var hasEvent = survival is not null && scores[survival.Time] < scores[survival.Event];
        if (survival is not null && !hasEvent)
            scores[survival.Time] = scores[survival.Event];
        return [.. protocol.Dictionary.Select(v => v.Name == survival?.Event ? hasEvent ? "1" : "0" : ToCell(v, scores[v.Name]))];
    }

    /// <param name="score">Where the patient lies among all, in standard deviations.</param>
    private string ToCell(Variable variable, double score)
    {
        var criteria = (protocol.Include ?? []).Where(criterion => criterion.Variable == variable.Name).ToList();
        if (variable.Type != VariableType.Number)
        {
            var codes = variable.Codes.Where((_, i) => criteria.TrueForAll(c => c.Includes(variable, i))).DefaultIfEmpty("").ToList();
            return $"\"{codes[(int)(codes.Count / (1 + Math.Exp(-1.7 * score)))].Replace("\"", "\"\"")}\"";
        }

        // A positive quantity is log-normal, and so stays above 0.
        var (typical, spread) = (variable.Typical ?? 1, variable.Spread ?? 1);
        var sigma = Math.Sqrt(Math.Log(1 + Math.Pow(spread / typical, 2)));
        var value = typical > 0 ? typical * Math.Exp(sigma * (score - (sigma / 2))) : typical + (spread * score);
        return $"{criteria.Aggregate(value, (v, c) => Math.Max(c.Min ?? double.MinValue, Math.Min(c.Max ?? v, v)))}";
    }

    /// <returns>The strength of the pattern, in standard deviations.</returns>
    private double WriteBag(string folder, string patient, BagInput input)
    {
        var (pattern, tiles) = (random.NextGaussian(), input.Kind == BagKind.Slide ? 1 : Tiles);
        var contract = new FeatureContract
        {
            EncoderSha256 = "made-up",
            MicronsPerPixel = 0,
            TileSize = TileSize,
            Preprocessing = "none",
            Dimension = input.Dimension,
        };
        float[] features = [.. Enumerable.Range(0, tiles * input.Dimension)
            .Select(i => (float)(random.NextGaussian() + (i / input.Dimension < PatternTiles ? pattern : 0)))];
        BagFile.Write(Path.Combine(folder, patient + ".h5"),
            new FeatureBag(patient, tiles, features, contract, [.. Enumerable.Range(0, tiles).SelectMany(t => new[] { t * TileSize, 0 })]));
        return pattern;
    }
}
