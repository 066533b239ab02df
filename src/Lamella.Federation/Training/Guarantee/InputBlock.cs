namespace Lamella.Federation;

/// <summary>
/// The slides or the table as a private fit reads them: each of the model's inputs is added to one column, times a factor. The map is
/// linear and follows from the protocol alone.
/// </summary>
internal sealed class InputBlock
{
    /// <summary>The noise on the second moments grows with the width, so wider inputs are projected at random.</summary>
    private const int MaxWidth = 256;

    private readonly int firstInput;
    private readonly (int Column, double Factor)[] inputs;

    private InputBlock(bool isTable, int firstInput, List<(int Column, double Factor)> inputs)
    {
        IsTable = isTable;
        this.firstInput = firstInput;
        var columns = inputs[^1].Column + 1;
        this.inputs = columns > MaxWidth ? Project(inputs, columns) : [.. inputs];
        Width = Math.Min(columns, MaxWidth);
    }

    /// <summary>Gets whether it is the table, whose rows have a length of about 1. That of the slides' rows is unknown.</summary>
    public bool IsTable { get; }

    public int Width { get; }

    /// <summary>Lists a model's blocks, the slides first.</summary>
    public static List<InputBlock> List(StudyProtocol model)
    {
        var blocks = new List<InputBlock>();
        var features = model.Inputs.Bags?.Dimension ?? 0;
        if (features > 0)
            blocks.Add(new InputBlock(isTable: false, firstInput: 0, [.. Enumerable.Range(0, features).Select(feature => (feature, 1.0))]));
        if (!model.Inputs.Clinical.IsEmpty)
            blocks.Add(new InputBlock(isTable: true, firstInput: features, MapTable(model)));
        return blocks;
    }

    public double[] Read(FitPatient patient)
    {
        var row = IsTable ? patient.Row.Span[^inputs.Length..] : patient.Row.Span;
        var columns = new double[Width];
        for (var input = 0; input < inputs.Length; input++)
            columns[inputs[input].Column] += inputs[input].Factor * row[input];
        return columns;
    }

    /// <summary>Adds the coefficients of the columns to those of the model's inputs.</summary>
    public void AddCoefficients(double[] ofColumns, double[] ofInputs)
    {
        for (var input = 0; input < inputs.Length; input++)
            ofInputs[firstInput + input] += inputs[input].Factor * ofColumns[inputs[input].Column];
    }

    /// <summary>Two spreads of a number, and two different codes, lie 1 apart. The whole row is then scaled by √(2 / variables).</summary>
    private static List<(int Column, double Factor)> MapTable(StudyProtocol model)
    {
        var scale = Math.Sqrt(2.0 / model.Inputs.Clinical.Length);
        var inputs = new List<(int Column, double Factor)>();
        foreach (var name in model.Inputs.Clinical)
        {
            var variable = model.Dictionary.First(entry => entry.Name == name);
            var next = inputs.Count == 0 ? 0 : inputs[^1].Column + 1;
            if (variable.Type == VariableType.Number)
                inputs.Add((next, scale / 2));
            else if (variable.Codes.Length == 2)
                inputs.AddRange([(next, -scale / 2), (next, scale / 2)]);
            else
                inputs.AddRange(Enumerable.Range(next, variable.Codes.Length).Select(column => (column, scale / Math.Sqrt(2))));
        }

        return inputs;
    }

    /// <summary>Deals the columns evenly into fewer, each with a random sign (feature hashing, Weinberger et al. 2009).</summary>
    private static (int Column, double Factor)[] Project(List<(int Column, double Factor)> inputs, int columns)
    {
        var random = new RandomStream(0, "", "projection", 0);
        int[] targets = [.. Enumerable.Range(0, columns).Select(column => column % MaxWidth)];
        random.Shuffle(targets.AsSpan());
        var signs = Array.ConvertAll(targets, _ => (2 * random.NextInt(2)) - 1);
        return [.. inputs.Select(input => (targets[input.Column], signs[input.Column] * input.Factor))];
    }
}
