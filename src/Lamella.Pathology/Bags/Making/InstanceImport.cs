namespace Lamella.Pathology;

/// <summary>Options for importing bags from a table of instances.</summary>
internal sealed record InstanceImportOptions
{
    /// <summary>Gets the table: one instance per row, with features in all columns except those of bag and outcome.</summary>
    public required string File { get; init; }

    /// <summary>Gets the output folder for <c>{bag}.h5</c> and <c>patients.csv</c>.</summary>
    public required string OutputFolder { get; init; }

    /// <summary>Gets the column number, from 0, of the bag's outcome, which is the same in all its rows; null without one.</summary>
    public int? OutcomeColumn { get; init; } = 0;

    /// <summary>Gets the column number, from 0, of the bag's id.</summary>
    public int BagColumn { get; init; } = 1;

    /// <summary>Gets a value indicating whether the first row is a header.</summary>
    public bool HasHeader { get; init; }

    /// <summary>Gets the divisor for all features, to scale them to about 1; part of the contract. Default: 1.</summary>
    public double DivideBy { get; init; } = 1;
}

/// <summary>Imports bags from a table of instances, the usual format of multiple-instance data sets such as MUSK.</summary>
internal static class InstanceImport
{
    /// <summary>Writes the bags and <c>patients.csv</c>; returns the number of bags and instances.</summary>
    /// <exception cref="LamellaException">The table is missing, a row is invalid, a bag has two outcomes, or the disk is full.</exception>
    public static (int Bags, int Instances) Run(InstanceImportOptions options, CancellationToken cancellationToken = default)
    {
        if (!double.IsFinite(options.DivideBy) || options.DivideBy == 0)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --divide-by {options.DivideBy}.",
                "Use a number other than 0.");
        var (bags, dimension) = Read(options);
        var contract = new FeatureContract
        {
            EncoderSha256 = "declared:instances",
            MicronsPerPixel = 0,
            TileSize = 0,
            Preprocessing = $"table columns divided by {options.DivideBy:R}",
            Dimension = dimension,
            Declared = true,
        };
        Directory.CreateDirectory(options.OutputFolder);
        foreach (var (id, bag) in bags)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var path = PatientFile.Path(options.OutputFolder, id);
            BagFile.Write(path, new FeatureBag(id, bag.Values.Count / dimension, bag.Values.ToArray(), contract));
        }

        BagPatientTable.Write(options.OutputFolder, bags.Select(bag => new BagPatientTable.Row(
            bag.Key, bag.Value.Values.Count / dimension, bag.Value.Outcome is { } outcome ? [("outcome", outcome)] : [], null, null)));
        return (bags.Count, bags.Values.Sum(bag => bag.Values.Count / dimension));
    }

    private static (SortedDictionary<string, (List<float> Values, string? Outcome)> Bags, int Dimension) Read(InstanceImportOptions options)
    {
        using var table = new InstanceRows(options.File, options.HasHeader);
        var bags = new SortedDictionary<string, (List<float> Values, string? Outcome)>(StringComparer.Ordinal);
        var cells = 0;
        while (table.Next())
        {
            cells = cells == 0 ? table.Cells : cells;
            if (table.Cells != cells)
                throw table.Fault($"has {table.Cells} cells; the first row has {cells}");
            if (options.BagColumn >= cells || options.OutcomeColumn >= cells)
                throw table.Fault($"has only {cells} cells, but the bag is in column {options.BagColumn} and the outcome in "
                    + $"column {options.OutcomeColumn}");
            var id = table[options.BagColumn];
            PatientFile.Require(id);
            var outcome = options.OutcomeColumn is { } column ? table[column] : null;
            if (!bags.TryGetValue(id, out var bag))
                bags[id] = bag = ([], outcome);
            if (bag.Outcome != outcome)
                throw new LamellaException(ErrorCodes.PatientContradicts, $"'{options.File}' line {table.Line}: bag {id} has the outcome "
                    + $"'{outcome}' here and '{bag.Outcome}' in an earlier line.", "Correct the table, so that all rows of a "
                    + "bag have the same outcome.");
            for (var cell = 0; cell < cells; cell++)
            {
                if (cell != options.BagColumn && cell != options.OutcomeColumn)
                    bag.Values.Add(Number(table, cell, options.DivideBy));
            }
        }

        var dimension = cells - 1 - (options.OutcomeColumn is null ? 0 : 1);
        return bags.Count > 0 && dimension > 0
            ? (bags, dimension)
            : throw new LamellaException(ErrorCodes.TableUnreadable, $"'{options.File}' contains no "
                + "instances with features.", "Each row needs a bag id and at least one feature.");
    }

    private static float Number(InstanceRows table, int cell, double divideBy) =>
        double.TryParse(table[cell], NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && float.IsFinite((float)(value / divideBy))
            ? (float)(value / divideBy)
            : throw table.Fault($"has '{table[cell]}' in column {cell}, which is not a finite number");
}
