namespace Lamella.Pathology;

/// <summary>
/// Checks an ONNX file before ONNX Runtime, which is native code, loads it. It accepts only known fields (<see cref="OnnxLayout"/>) and
/// ONNX's own operators. It refuses operators of other domains, functions (which can expand without limit), sparse tensors, training
/// information, and data outside the model's folder.
/// </summary>
/// <remarks>
/// It does not limit the time and memory for running a valid model, so a malicious one can still end the process. Add only encoders from a
/// trusted source.
/// </remarks>
internal static class OnnxGuard
{
    /// <summary>Reads a file into memory, up to the size limit. These bytes are then checked, hashed and loaded.</summary>
    /// <exception cref="LamellaException">The file is missing, unreadable or too large.</exception>
    public static byte[] Read(string path, OnnxLimits? limits = null)
    {
        RequireFile(path);
        var most = (limits ?? new OnnxLimits()).MaxFileBytes;
        try
        {
            using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
            if (stream.Length > most)
                throw Refused(OnnxRule.FileTooLarge, path, $"it has {stream.Length} bytes; the maximum is {most}");
            var model = GC.AllocateUninitializedArray<byte>((int)stream.Length);
            stream.ReadExactly(model);
            return model;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new LamellaException(ErrorCodes.EncoderRefused, $"The encoder '{path}' is unreadable.", "Check this user's permissions, "
                + "and that no other program is writing to the file.", fault);
        }
    }

    /// <summary>Accepts a model, or throws and names the rule that it violates.</summary>
    /// <param name="limits">The limits; null for the defaults.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.EncoderRefused"/>.</exception>
    public static OnnxFacts Inspect(ReadOnlySpan<byte> model, string path, OnnxLimits? limits = null)
    {
        var bounds = limits ?? new OnnxLimits();
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bounds.MaxDepth, 64);
        if (model.Length > bounds.MaxFileBytes)
            throw Refused(OnnxRule.FileTooLarge, path, $"it has {model.Length} bytes; the maximum is {bounds.MaxFileBytes}");
        return new OnnxWalk(path, bounds).Run(model);
    }

    internal static string RequireFile(string path) => File.Exists(path) ? path
        : throw new LamellaException(ErrorCodes.FileMissing, $"The encoder '{path}' does not exist.", "Check the path.");

    internal static LamellaException Refused(OnnxRule rule, string path, string reason) =>
        new(ErrorCodes.EncoderRefused, $"The encoder '{path}' is refused: {reason} (rule {rule}).", Remedy(rule));

    private static string Remedy(OnnxRule rule) => rule switch
    {
        OnnxRule.FileTooLarge => "Export it with its weights in a file beside it; see docs/guides/researcher/encoders.md.",
        OnnxRule.ExternalData => "Put the files with its weights into the model's folder, as they were exported, not as links.",
        OnnxRule.OperatorDomain => "Export it with standard ONNX operators only: no custom operators, and no "
            + "optimisation for a specific runtime.",
        OnnxRule.Functions => "Inline its functions (onnx.inliner.inline_local_functions) and save the model.",
        OnnxRule.Training => "Export it for inference, in eval mode.",
        OnnxRule.Sparse => "Export it with dense weights.",
        OnnxRule.IrVersion or OnnxRule.Opset => "Export it again with opset_version=17.",
        OnnxRule.Malformed or OnnxRule.UnknownField or OnnxRule.TwiceGiven or OnnxRule.NoGraph or OnnxRule.TensorSize =>
            "Download or export it again and compare its SHA-256 with the publisher's.",
        _ => "The file is unusual for an encoder. Ask its publisher.",
    };
}
