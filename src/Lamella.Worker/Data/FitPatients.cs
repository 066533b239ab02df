namespace Lamella.Worker;

/// <summary>Prepares patients for a <see cref="PrivateTraining"/>.</summary>
internal static class FitPatients
{
    /// <summary>So many features stay in memory, because every step reads them. Further bags are read from their files.</summary>
    private const long MaxKeptValues = 32 << 20;

    /// <summary>Reads the patients' inputs. Those who train are in a fold.</summary>
    public static List<FitPatient> Read(PrivateTraining method, IReadOnlyList<Example> patients)
    {
        if (method.IsNetwork)
            return ReadTiles(patients);

        var rows = ExampleTensors.VectorsOf(patients, method.Shape);
        var width = method.Shape.Blocks[0].In.Width;
        return [.. patients.Select((patient, index) => Create(patient, rows.AsMemory(index * width, width)))];
    }

    private static FitPatient Create(Example patient, ReadOnlyMemory<float> row) =>
        new(row, patient.Outcome.Value, patient.Outcome.Time) { IsHeldOut = patient.Fold is null };

    private static List<FitPatient> ReadTiles(IReadOnlyList<Example> patients)
    {
        var prepared = new List<FitPatient>();
        var values = 0L;
        foreach (var patient in patients)
        {
            var bag = patient.Bag!;
            values += (long)bag.Count * bag.Dimension;
            var read = values <= MaxKeptValues ? Keep(bag) : bag.ReadRows;

            // A bag that cannot seek is read whole for any of its rows.
            var tiles = new UnitTiles(bag.Count, bag.Dimension, read) { IsReadWhole = !bag.CanSeek };
            prepared.Add(Create(patient, patient.Covariates) with { Tiles = tiles });
        }

        return prepared;
    }

    private static TileReader Keep(IBagSource bag)
    {
        var all = new float[bag.Count * bag.Dimension];
        bag.Read(all);
        return (rows, destination) =>
        {
            for (var i = 0; i < rows.Length; i++)
                all.AsSpan(rows[i] * bag.Dimension, bag.Dimension).CopyTo(destination[(i * bag.Dimension)..]);
        };
    }
}
