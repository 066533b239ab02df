using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Opens ONNX Runtime on a checked model.</summary>
internal static class OnnxSession
{
    /// <summary>
    /// Keeps ONNX Runtime from reporting its use to its makers. It reads this once, when it starts, and from the environment of the C
    /// library, which .NET does not change.
    /// </summary>
    internal const string TelemetryVariable = "ORT_DISABLE_TELEMETRY";

    static OnnxSession()
    {
        if (OperatingSystem.IsWindows())
            OrtEnv.Instance().DisableTelemetryEvents();
        else if (SetVariable(TelemetryVariable, "1", 1) != 0)
            throw new InvalidOperationException($"{TelemetryVariable} cannot be set.");
    }

    /// <summary>Loads ONNX Runtime for processors.</summary>
    public static void StartRuntime() => OrtEnv.Instance();

    /// <summary>Opens an encoder. Its weights may be in files beside it.</summary>
    /// <exception cref="LamellaException">The runtime refuses the model, or does not support the device.</exception>
    public static InferenceSession Open(byte[] model, string path, OnnxEncoderOptions options)
    {
        try
        {
            return Open(model, options.Threads, memoryArena: true, options.CudaRuntime, OnnxWeights.FolderOf(path), usesCudnn: true);
        }
        catch (OnnxRuntimeException fault) when (options.CudaRuntime is { } folder)
        {
            // If the processor accepts the model, the GPU is at fault.
            Open(model, path, options with { CudaRuntime = null }).Dispose();
            throw CudaFault.Explain(folder, fault.Message, fault);
        }
        catch (Exception fault) when (fault is not (OutOfMemoryException or LamellaException))
        {
            // The native library throws several kinds of exceptions.
            throw LoaderFault.Find(fault) ?? Refused(path, "is not a valid model for ONNX Runtime", fault);
        }
    }

    /// <summary>Opens a model.</summary>
    public static InferenceSession Open(byte[] model, int threads, bool memoryArena = true, string? cudaRuntime = null,
        string? weightFolder = null, bool usesCudnn = false)
    {
        if (cudaRuntime is not null)
            CudaRuntime.Load(cudaRuntime);
        using var session = new SessionOptions
        {
            IntraOpNumThreads = threads,
            InterOpNumThreads = 1,
            ExecutionMode = ExecutionMode.ORT_SEQUENTIAL,
            EnableCpuMemArena = memoryArena,
            LogSeverityLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL,
        };
        // Spinning threads would block the decoder's core.
        session.AddSessionConfigEntry("session.intra_op.allow_spinning", "0");
        // Without this, processors that lack VNNI let sums of 8-bit products overflow.
        session.AddSessionConfigEntry("session.x64quantprecision", "1");
        // Prevents the runtime from detecting its own second format, which is unchecked.
        session.AddSessionConfigEntry("session.load_model_format", "ONNX");
        if (weightFolder is not null)
            session.AddSessionConfigEntry("session.model_external_initializers_file_folder_path", weightFolder);
        if (cudaRuntime is not null)
            CudaRuntime.Use(cudaRuntime, session, usesCudnn);
        return new InferenceSession(model, session);
    }

    /// <summary>Runs a model with one input, and gets its first output. Thread-safe.</summary>
    public static IDisposableReadOnlyCollection<OrtValue> Run(InferenceSession session, OrtValue input)
    {
        SignalStack.Enlarge();
        using var options = new RunOptions();
        return session.Run(options, session.InputNames, [input], [session.OutputNames[0]]);
    }

    public static LamellaException Refused(string path, string reason, Exception? inner = null) =>
        new(ErrorCodes.EncoderRefused, $"The encoder '{path}' {reason}{(inner is null ? "" : $" ({PrintableText.Of(inner.Message)})")}.",
            "Export it as ONNX with one float input [n, 3, h, w] and one output [n, d].", inner);

    [DllImport("libc", EntryPoint = "setenv", CharSet = CharSet.Ansi, BestFitMapping = false, ThrowOnUnmappableChar = true)]
    private static extern int SetVariable([MarshalAs(UnmanagedType.LPUTF8Str)] string name,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string value, int replaces);
}
