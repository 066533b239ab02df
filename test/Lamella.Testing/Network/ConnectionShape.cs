namespace Lamella.Testing;

/// <summary>How a relayed line behaves. The default neither slows nor cuts.</summary>
internal sealed record ConnectionShape
{
    /// <summary>Maximum number of bytes a second each way, over all connections; 0: no bound.</summary>
    public double BytesPerSecond { get; init; }

    /// <summary>How long each byte is on its way; a round trip takes twice that.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>
    /// Bytes, both ways together, after which all connections are cut without a word, again and again; 0: never. A time would cut more
    /// often on a busy machine.
    /// </summary>
    public long BytesBetweenCuts { get; init; }

    /// <summary>Whether connections are closed unless their TLS handshake offers HTTP/2, as by a strict firewall.</summary>
    public bool IsHttp2Only { get; init; }

    /// <summary>Whether a peer that closes its connection is passed on as an orderly end, and not as a reset.</summary>
    public bool EndsInOrder { get; init; }
}
