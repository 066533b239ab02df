namespace Lamella.Transport;

/// <summary>Receives an update. What arrived before an early dispose is kept for the next attempt.</summary>
internal interface IUpdateUpload : IAsyncDisposable
{
    /// <summary>Gets the number of bytes received.</summary>
    long Length { get; }

    /// <summary>Appends bytes.</summary>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>Checks the complete update against its hash and stores it durably.</summary>
    ValueTask CompleteAsync();
}
