using TorchSharp;

namespace Lamella.Learning.Tests;

public sealed class EngineTests
{
    [Fact]
    public void Variables_set_inside_the_process_are_not_in_force()
    {
        if (!OperatingSystem.IsLinux())
            throw new SkipTestException("it takes Linux");
        var before = ThreadVariables.Create(3).Keys.ToDictionary(name => name, Environment.GetEnvironmentVariable);
        foreach (var (name, value) in ThreadVariables.Create(3))
            Environment.SetEnvironmentVariable(name, value);
        Assert.False(OpenMpEnvironment.IsInForce(3));
        foreach (var (name, value) in before)
            Environment.SetEnvironmentVariable(name, value);
    }

    [Fact]
    public void Threads_are_those_asked_for()
    {
        TorchEngine.UseThreads(1);
        Assert.Equal(1, TorchEngine.Threads);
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
