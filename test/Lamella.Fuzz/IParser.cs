namespace Lamella.Fuzz;

/// <summary>One of Lamella's own parsers, which reads files from others.</summary>
internal interface IParser
{
    /// <summary>Gets the parsers by name.</summary>
    static IReadOnlyDictionary<string, Func<IParser>> All { get; } = new Dictionary<string, Func<IParser>>
    {
        ["safetensors"] = () => new SafetensorsTarget(),
        ["pytorch"] = () => new TorchTarget(),
        ["dicom"] = () => new DicomTarget(),
        ["tiff"] = () => new TiffTarget(),
        ["onnx"] = () => new OnnxTarget(),
        ["ledger"] = () => new LedgerTarget(),
    };

    /// <summary>Creates valid files.</summary>
    IEnumerable<byte[]> CreateExamples(ScratchFile scratch);

    /// <summary>Reads a file whole.</summary>
    /// <exception cref="LamellaException">The file is invalid. Any other exception is a bug.</exception>
    void Parse(byte[] file, ScratchFile scratch);

    /// <summary>Reads a file, and returns false if it is refused with an error code. Running out of memory is a bug too.</summary>
    bool Accepts(byte[] file, ScratchFile scratch)
    {
        try
        {
            Parse(file, scratch);
            return true;
        }
        catch (LamellaException refusal) when (refusal.GetBaseException() is not OutOfMemoryException)
        {
            return false;
        }
    }
}
