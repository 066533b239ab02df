namespace Lamella.Pathology;

/// <summary>Runs the model of an <see cref="OnnxEncoder"/> in one arithmetic, on tiles that have the model's size.</summary>
internal interface IModelEncoder : IDisposable
{
    /// <summary>Gets the side of a tile in pixels; null if the model takes any.</summary>
    int? Side { get; }

    /// <summary>Gets how tiles of another size are resized; null if the model does not say.</summary>
    TileFilter? Filter { get; }

    /// <inheritdoc cref="ITileEncoder.Dimension"/>
    int Dimension { get; }

    /// <inheritdoc cref="ITileEncoder.Batch"/>
    int Batch { get; }

    /// <summary>Encodes at most one batch. Several threads may call this at once.</summary>
    /// <param name="tiles">Tiles one after the other, row by row, RGB.</param>
    /// <param name="features">Receives <see cref="Dimension"/> numbers for each tile.</param>
    /// <exception cref="LamellaException">The runtime has failed.</exception>
    void Encode(ReadOnlyMemory<byte> tiles, Memory<float> features);
}
