using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Runs encoders on cards of any maker, through ONNX Runtime's plug-in for WebGPU and the system's Vulkan driver.</summary>
internal static class WebGpuRuntime
{
    /// <summary>The plug-in's file, and the package that contains it.</summary>
    internal const string Library = "libonnxruntime_providers_webgpu.so", Package = "Microsoft.ML.OnnxRuntime.EP.WebGpu@0.5.0";

    private const string Provider = "WebGpuExecutionProvider";
    private static readonly Lock Loading = new();
    private static bool isLoaded;

    /// <summary>Gets whether a folder contains this runtime.</summary>
    public static bool IsIn(string folder) => File.Exists(Path.Combine(folder, Library));

    /// <summary>Makes a session run on the card.</summary>
    /// <exception cref="LamellaException">The plug-in does not load, or finds no card.</exception>
    public static void Use(string folder, SessionOptions session)
    {
        try
        {
            var runtime = OrtEnv.Instance();
            lock (Loading)
            {
                if (!isLoaded)
                    runtime.RegisterExecutionProviderLibrary("webgpu", Path.Combine(folder, Library));
                isLoaded = true;
            }

            var card = runtime.GetEpDevices().FirstOrDefault(device => device.EpName == Provider)
                ?? throw Unavailable(folder, "this machine has no GPU that it can use", null);
            session.AppendExecutionProvider(runtime, [card], new Dictionary<string, string>());
        }
        catch (OnnxRuntimeException fault)
        {
            throw Unavailable(folder, PrintableText.Of(fault.Message), fault);
        }
    }

    public static LamellaException Unavailable(string folder, string cause, Exception? inner) => new(ErrorCodes.EngineUnavailable,
        $"The runtime for WebGPU in '{folder}' does not work: {cause}.",
        "Check the GPU's Vulkan driver: vulkaninfo --summary. Or use --device cpu.", inner);
}
