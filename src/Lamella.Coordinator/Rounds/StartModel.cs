namespace Lamella.Coordinator;

/// <summary>The finished model that a study starts from.</summary>
internal static class StartModel
{
    /// <summary>Checks that the store has its files, and that they fit the protocol's model and inputs.</summary>
    /// <exception cref="LamellaException">A file is missing or does not fit.</exception>
    public static void Require(StudyProtocol protocol, IBlobStore blobs)
    {
        if (protocol.Start is not { } start)
            return;
        using (var model = blobs.OpenRead(start.Model))
            Safetensors.Read(model, UpdateLayout.ShapeOf(protocol).Finished, "The model that the study starts from");
        if (start.Scaling is null)
            return;
        using var sums = blobs.OpenRead(start.Scaling);
        ColumnSums.Read(sums, protocol, "The file that scales inputs");
    }
}
