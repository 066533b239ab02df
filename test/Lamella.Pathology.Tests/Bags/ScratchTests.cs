namespace Lamella.Pathology.Tests;

public sealed class ScratchTests
{
    [Fact]
    public void The_memory_of_a_large_slide_stays_outside_the_managed_heap()
    {
        const int Values = 10_000 * 1536;
        var before = GC.GetAllocatedBytesForCurrentThread();

        using var memory = new Scratch<float>(Values);
        memory.Span[^1] = 7;

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
        Assert.Equal(7, memory.Span[Values - 1]);
    }
}
