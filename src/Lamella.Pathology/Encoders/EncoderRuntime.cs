namespace Lamella.Pathology;

/// <summary>Finds the runtime of ONNX encoders for a device.</summary>
internal static class EncoderRuntime
{
    /// <summary>Gets the runtime's folder if a device needs one; null for the processor.</summary>
    /// <exception cref="LamellaException">A card is asked for, but its runtime is not installed.</exception>
    public static string? Find(EncoderDevice device) => Find(device, LamellaHome.Folder(), CardLibraries.HasNvidiaCard);

    /// <inheritdoc cref="Find(EncoderDevice)"/>
    /// <param name="hasNvidiaCard">Whether the machine that encodes has one.</param>
    internal static string? Find(EncoderDevice device, string home, bool hasNvidiaCard) => device switch
    {
        EncoderDevice.Cuda => CardLibraries.CudaEncoders.Require(home),
        EncoderDevice.Auto when hasNvidiaCard => CardLibraries.CudaEncoders.Find(home),
        _ => null,
    };
}
