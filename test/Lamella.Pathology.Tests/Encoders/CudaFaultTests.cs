namespace Lamella.Pathology.Tests;

public sealed class CudaFaultTests
{
    [Theory]
    [InlineData("CUDA failure 100: no CUDA-capable device is detected", "there is no device")]
    [InlineData("Failed to allocate memory for requested buffer of size 77070336", "the GPU's memory is full")]
    [InlineData("libcudnn.so.9: cannot open shared object file", "cuDNN is missing")]
    [InlineData("libcublasLt.so.13: cannot open shared object file", "a library of CUDA is missing")]
    [InlineData("no kernel image is available for execution on the device", "no code for this kind of GPU")]
    [InlineData("libonnxruntime.so: file too short", "a library is damaged")]
    [InlineData("something that nobody has seen", "does not work")]
    public void The_cause_at_the_end_of_a_long_message_is_named_and_quoted(string ending, string cause)
    {
        var fault = CudaFault.Explain("runtime", string.Concat(Enumerable.Repeat("void Call(Place place) ", 40)) + ending, inner: null);

        Assert.Contains(cause, fault.Fault);
        Assert.EndsWith($"{ending}.", fault.Fault);
    }

    [Fact]
    public void The_test_encoder_runs_on_the_processor() => Assert.True(double.IsNormal(ProbeEncoder.MeasureGflops()));
}
