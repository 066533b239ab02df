namespace Lamella.Cli.Tests;

public sealed class SlideExitCodeTests
{
    [Fact]
    public void Slides_that_were_unreachable_end_a_command_with_4() =>
        Assert.Equal(4, SlideExitCode.Of([new Finding(FindingCodes.Unreachable, SlideVerdict.Refused, "")]));
}
