namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Help and messages name the program as people call it: in a checkout by its script, elsewhere as the installed wrapper says.
/// </summary>
public class CommandNameTests
{
    [Fact]
    public void An_installed_program_points_to_its_own_manual()
    {
        using var written = new StringWriter();
        using var output = new Commands.InstalledOutput(written, "/opt/tool/docs");

        output.Write("See docs/results.md#privacy, and not my/docs/results.md.");

        Assert.Equal("See /opt/tool/docs/results.md#privacy, and not my/docs/results.md.", written.ToString());
    }

    [Theory]
    [InlineData("./lamella")]
    [InlineData("lamella")]
    public async Task Usage_and_remedies_can_be_pasted(string name)
    {
        string[] wrapper = name == "lamella" ? ["env", $"LAMELLA_COMMAND={name}"] : [];
        var (_, usage, _) = await LamellaProcess.RunAsAsync(wrapper, "site", "join", "--help");
        Assert.Contains($"\n  {name} site join ", usage);

        var (exit, _, errors) = await LamellaProcess.RunAsAsync(wrapper, "site", "status", "../lamella/nowhere");
        Assert.Equal(1, exit);
        Assert.Contains($": {name} site join ../lamella/nowhere", errors.ReplaceLineEndings(" "));
    }
}
