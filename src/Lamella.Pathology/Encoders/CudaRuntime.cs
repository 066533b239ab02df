using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>
/// Runs encoders on NVIDIA cards, with the libraries of ONNX Runtime's CUDA package, and those of CUDA and cuDNN that the system does not
/// have.
/// </summary>
internal static class CudaRuntime
{
    /// <summary>The runtime's file.</summary>
    internal static readonly string Library = CardLibraries.CudaEncoders.Library;

    private const string Provider = "CUDAExecutionProvider";
    private static readonly Lock Loading = new();
    private static string? loaded;

    /// <summary>Makes a session run on the card.</summary>
    /// <param name="usesTf32">See <see cref="OnnxEncoderOptions.UsesTf32"/>.</param>
    /// <exception cref="LamellaException">The runtime or the card does not work.</exception>
    public static void Use(string folder, SessionOptions session, bool usesTf32)
    {
        try
        {
            if (!OrtEnv.Instance().GetAvailableProviders().Contains(Provider))
                throw CudaFault.Explain(folder, "its ONNX Runtime does not support CUDA", inner: null);
            using var options = new OrtCUDAProviderOptions();
            options.UpdateOptions(new Dictionary<string, string> { ["use_tf32"] = usesTf32 ? "1" : "0" });
            session.AppendExecutionProvider_CUDA(options);
        }
        catch (Exception fault) when (fault is OnnxRuntimeException or DllNotFoundException)
        {
            throw CudaFault.Explain(folder, fault.Message, fault);
        }
    }

    /// <summary>Loads the runtime in place of the one for processors; must come before any other use of ONNX Runtime.</summary>
    public static void Load(string folder)
    {
        lock (Loading)
        {
            if (loaded is not null)
                return;
            try
            {
                NativeLibrary.SetDllImportResolver(typeof(InferenceSession).Assembly,
                    (name, _, _) => name == "onnxruntime" ? LoaderFault.Load(Path.Combine(folder, Library)) : 0);
            }
            catch (InvalidOperationException fault)
            {
                throw CudaFault.Explain(folder, "this process already uses the one for processors", fault);
            }

            OrtEnv.DisableDllImportResolver = true;
            LoadDependencies(folder);
            loaded = folder;
        }
    }

    /// <summary>
    /// Loads the libraries of CUDA and cuDNN, which find each other by name once they are loaded. Each pass loads those whose own
    /// dependencies are there.
    /// </summary>
    private static void LoadDependencies(string folder)
    {
        var left = Directory.GetFiles(folder, "libcu*.so*").Concat(Directory.GetFiles(folder, "libnv*.so*")).ToList();
        while (left.RemoveAll(file => NativeLibrary.TryLoad(file, out _)) > 0)
        {
        }
    }
}
