using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Runs encoders on NVIDIA GPUs, with the libraries that <c>encoder gpu</c> has collected in a folder.</summary>
internal static class CudaRuntime
{
    /// <summary>The version of ONNX Runtime. It is that of the package for processors.</summary>
    public const string Version = "1.32.0";

    /// <summary>The library with the kernels of convolutions.</summary>
    public const string Cudnn = "libcudnn.so.9";

    private const string Provider = "CUDAExecutionProvider";
    private static readonly Lock Loading = new();
    private static bool isLoaded;

    /// <summary>Gets whether a folder has all that a model needs. Only the graph for vision transformers does without cuDNN.</summary>
    /// <param name="folder">The runtime's folder; null for none.</param>
    public static bool CanRun(string? folder, byte[] model) => folder is not null && (HasCudnn(folder) || StoredVit.IsIn(model));

    /// <summary>Gets whether an encoder has convolutions, as far as Lamella knows.</summary>
    public static bool NeedsCudnn(RegisteredEncoder encoder) => encoder.Blocks is null || !StoredVit.IsIn(OnnxGuard.Read(encoder.File));

    public static bool HasCudnn(string folder) => File.Exists(Path.Combine(folder, Cudnn));

    /// <summary>Makes a session run on the GPU.</summary>
    /// <param name="usesCudnn">False for Lamella's own graph, whose features must not depend on whether cuDNN is installed.</param>
    /// <exception cref="LamellaException">The runtime or the GPU does not work.</exception>
    public static void Use(string folder, SessionOptions session, bool usesCudnn)
    {
        try
        {
            if (!OrtEnv.Instance().GetAvailableProviders().Contains(Provider))
                throw CudaFault.Explain(folder, "its ONNX Runtime does not support CUDA", inner: null);
            var version = OrtEnv.Instance().GetVersionString();
            if (version != Version)
                throw CudaFault.ExplainVersion(folder, version);

            // TF32 would round the factors of float32 to ten bits.
            using var options = new OrtCUDAProviderOptions();
            var settings = new Dictionary<string, string> { ["use_tf32"] = "0", ["enable_cudnn"] = usesCudnn ? "1" : "0" };
            options.UpdateOptions(settings);
            session.AppendExecutionProvider_CUDA(options);
        }
        catch (Exception fault) when (fault is OnnxRuntimeException)
        {
            throw CudaFault.Explain(folder, fault.Message, fault);
        }
    }

    /// <summary>Loads the runtime in place of the one for processors; must come before any other use of ONNX Runtime.</summary>
    /// <exception cref="LamellaException">The runtime does not load.</exception>
    public static void Load(string folder)
    {
        lock (Loading)
        {
            if (isLoaded)
                return;
            try
            {
                var runtime = LoaderFault.Load(Path.Combine(folder, CardLibraries.CudaEncoders.Library));
                NativeLibrary.SetDllImportResolver(typeof(InferenceSession).Assembly, (name, _, _) => name == "onnxruntime" ? runtime : 0);
            }
            catch (DllNotFoundException fault)
            {
                throw CudaFault.Explain(folder, LoaderFault.Describe(fault), fault);
            }
            catch (InvalidOperationException fault)
            {
                throw CudaFault.Explain(folder, "this process already uses the one for processors", fault);
            }

            OrtEnv.DisableDllImportResolver = true;
            LoadDependencies(folder);
            CudaDriver.SleepWhileWaiting();
            isLoaded = true;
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
