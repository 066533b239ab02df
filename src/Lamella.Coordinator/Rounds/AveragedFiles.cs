namespace Lamella.Coordinator;

/// <summary>Puts a network's <see cref="AveragedRegression"/> into its first model, and passes it on from round to round.</summary>
internal sealed class AveragedFiles(IBlobStore blobs, RunPlan plan)
{
    private readonly ModelShape shape = plan.Protocol.Plan[plan.Run.Strategy].Shape;

    /// <summary>Completes the file of the first heads. Other models stay as they are.</summary>
    /// <param name="regression">The files of the regression's run.</param>
    /// <exception cref="LamellaException">The study has no such regression.</exception>
    public byte[] Begin(byte[] heads, StartSpec? regression) =>
        shape.Regression is null ? heads : Join(heads, plan.Regression ?? Read(regression));

    /// <summary>Writes the first model of a run without folds.</summary>
    public void Begin(Stream file, float[] head, StartSpec? regression)
    {
        var weights = shape.Regression is null ? head : [.. head, .. plan.Regression ?? Read(regression)];
        Safetensors.Write(file, shape.Finished, weights);
    }

    /// <summary>Completes the file of a round's new heads. Other models stay as they are.</summary>
    /// <param name="previous">The blob of the model before the round.</param>
    public byte[] Continue(byte[] heads, string previous)
    {
        if (shape.Regression is null)
            return heads;

        using var file = blobs.OpenRead(previous);
        var weights = Safetensors.Read(file, shape.Finished, "The round's model");
        return Join(heads, weights[shape.Heads.TotalCount..]);
    }

    private float[] Read(StartSpec? regression)
    {
        if (regression is null)
        {
            throw new LamellaException(ErrorCodes.ProtocolInvalid, $"The study has no model '{plan.Protocol.Model.AverageWith}'.",
                "Remove 'averageWith' from the protocol.");
        }

        using var sums = regression.Scaling is null ? null : blobs.OpenRead(regression.Scaling);
        var totals = sums is null ? null : ColumnSums.Read(sums, AveragedRegression.Describe(plan.Protocol), "The regression's totals");
        using var model = blobs.OpenRead(regression.Model);
        return AveragedRegression.Read(plan.Protocol, model, totals);
    }

    private byte[] Join(byte[] heads, float[] regression)
    {
        float[] weights = [.. Safetensors.Read(new MemoryStream(heads), shape.Heads, "The network"), .. regression];
        using var file = new MemoryStream();
        Safetensors.Write(file, shape.Finished, weights);
        return file.ToArray();
    }
}
