using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology;

/// <summary>Runs a trained model from its ONNX file.</summary>
/// <param name="model">The file's bytes, written by Lamella.</param>
/// <param name="threads">Threads for a prediction.</param>
internal sealed class OnnxPredictor(byte[] model, int threads = 1) : IDisposable
{
    private readonly InferenceSession session = OnnxSession.Open(model, threads);
    private readonly RunOptions run = new();

    /// <summary>Predicts for one patient, and gets the values of each output by its name.</summary>
    /// <param name="inputs">Values [rows x columns] of each input by its name.</param>
    public IReadOnlyDictionary<string, float[]> Predict(IReadOnlyDictionary<string, float[]> inputs)
    {
        var tensors = inputs.ToDictionary(i => i.Key, i =>
        {
            var columns = session.InputMetadata[i.Key].Dimensions[1];
            return OrtValue.CreateTensorValueFromMemory(i.Value, [i.Value.Length / columns, columns]);
        });
        try
        {
            using var results = session.Run(run, tensors, session.OutputNames);
            return session.OutputNames.Zip(results).ToDictionary(r => r.First, r => r.Second.GetTensorDataAsSpan<float>().ToArray());
        }
        finally
        {
            foreach (var tensor in tensors.Values)
                tensor.Dispose();
        }
    }

    public void Dispose()
    {
        session.Dispose();
        run.Dispose();
    }
}
