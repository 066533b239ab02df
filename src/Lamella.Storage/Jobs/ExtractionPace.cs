namespace Lamella.Storage;

/// <summary>What encodes the tiles of an extraction, and what limits its speed.</summary>
/// <param name="Device">A GPU or the threads of a processor, with the arithmetic.</param>
/// <param name="IsReadingSlower">Whether the encoder waits for tiles. Otherwise the readers wait for the encoder.</param>
internal sealed record ExtractionPace(string Device, bool IsReadingSlower)
{
    public string Describe() => $"on {PrintableText.Of(Device)}, limited by {(IsReadingSlower ? "reading" : "encoding")}";
}
