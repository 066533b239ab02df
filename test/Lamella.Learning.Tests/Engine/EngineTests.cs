using TorchSharp;

namespace Lamella.Learning.Tests;

public sealed class EngineTests
{
    [Fact]
    public void Threads_are_those_asked_for()
    {
        TorchEngine.UseThreads(1);
        Assert.Equal(1, torch.get_num_threads());
        Assert.Equal(1, torch.get_num_interop_threads());
    }

    [Fact]
    public void An_engine_that_does_not_load_says_what_to_do()
    {
        var fault = TorchEngine.Unavailable(new TypeInitializationException("torch", new DllNotFoundException("GLIBCXX_3.4.32 not found")));
        Assert.Equal(ErrorCodes.EngineUnavailable, fault.Code);
        Assert.Contains("GLIBCXX_3.4.32", fault.Fault);
        Assert.NotEmpty(fault.Remedy);
    }
}
