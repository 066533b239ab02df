namespace Lamella.Worker;

/// <summary>A regression of a study, with the training patients on whom it is audited.</summary>
/// <param name="Hospitals">The training patients of each hospital at hand; none is empty.</param>
internal sealed record AuditedRegression(TrainingMethod Method, IReadOnlyList<IReadOnlyList<Example>> Hospitals)
{
    /// <summary>The parts into which an audit divides the patients; each is held out once.</summary>
    public const int Parts = 5;

    public StudyProtocol Model => Method.Model;

    public ModelShape Shape => Method.Shape;

    public int PatientCount => Hospitals.Sum(h => h.Count);

    /// <summary>Prepares the gradients of some patients of one hospital.</summary>
    public RegressionGradient GradientOf(IReadOnlyList<Example> patients) => new(Shape, Model.Task, Model.Training.ClassWeights, patients);

    /// <summary>Assigns the patients of each hospital to parts with similar outcomes [hospital][patient].</summary>
    /// <param name="draw">The number of the draw; the same number gives the same parts.</param>
    public int[][] Assign(int parts, int draw)
    {
        var (stream, next) = (new RandomStream((ulong)draw, Method.Name, Purposes.Audit, 0), 0);
        return [.. Hospitals.Select(patients =>
        {
            var (order, partOf) = (Enumerable.Range(0, patients.Count).ToArray(), new int[patients.Count]);
            stream.Shuffle(order.AsSpan());
            foreach (var patient in order.OrderBy(p => patients[p].Outcome.Value))
                partOf[patient] = next++ % parts;
            return partOf;
        })];
    }

    /// <summary>Keeps about a share of the patients, with similar outcomes; all of them from a share of 1.</summary>
    public AuditedRegression Sample(double share)
    {
        const int Slices = 100;
        var kept = Select(Assign(Slices, 0), slice => slice < share * Slices);
        return this with { Hospitals = kept.FindAll(patients => patients.Count > 0) };
    }

    /// <summary>Gets the patients of each hospital whose part meets a condition; some lists may be empty.</summary>
    public List<IReadOnlyList<Example>> Select(int[][] parts, Func<int, bool> isWanted) =>
        [.. Hospitals.Select((patients, h) => patients.Where((_, p) => isWanted(parts[h][p])).ToList())];
}
