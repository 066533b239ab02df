using System.CommandLine;

namespace Lamella.Cli.Tests;

public sealed class EncoderVerbTests : FolderTests
{
    [Fact]
    public void An_encoder_is_added_listed_and_shown()
    {
        var file = SharedData.Require("backbone", "squeezenet1_1_features.onnx");

        var (code, said) = Run("add", file, "--license", "MIT", "--name", "squeezenet");
        Assert.Equal(0, code);
        Assert.Contains("1152 features", said);
        Assert.Equal(0, Run("add", file, "--license", "MIT").Code);

        Assert.Contains("squeezenet  1152 features, 2.9 MB, raw (0..255), MIT", Run("list").Output);
        using var list = JsonDocument.Parse(Run("list", "--json").Output);
        var sha256 = list.RootElement[0].GetProperty("sha256").GetString()!;
        Assert.Equal("raw", list.RootElement[0].GetProperty("scaling").GetString());

        Assert.Contains(sha256, Run("show", sha256[..8]).Output);
        using var shown = JsonDocument.Parse(Run("show", "squeezenet", "--json").Output);
        Assert.Equal("MIT", shown.RootElement.GetProperty("licence").GetString());
    }

    [Fact]
    public void An_empty_registry_says_what_to_do_and_what_is_unknown_is_refused()
    {
        Assert.Contains("encoder add FILE --license TEXT", Run("list").Output);
        using var list = JsonDocument.Parse(Run("list", "--json").Output);
        Assert.Equal(0, list.RootElement.GetArrayLength());
        Assert.ThrowsCode(ErrorCodes.EncoderUnknown, () => Run("show", "abcdef"));
        Assert.ThrowsCode(ErrorCodes.FileMissing, () => Run("add", PathOf("none.onnx"), "--license", "MIT"));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(1, "--leave-out", "fold")]
    [InlineData(0, "--leave-out")]
    public void A_contract_leaves_out_the_defects_that_are_asked_for(int defects, params string[] option)
    {
        Run(["contract", "builtin", "--out", PathOf("contract.json"), .. option]);
        Assert.Equal(defects, ExtractionContract.Read(PathOf("contract.json")).LeaveOut!.Count);
    }

    [Fact]
    public void A_licence_is_asked_for()
    {
        using var errors = new StringWriter();
        Assert.Equal(1, EncoderVerb.Create(Folder).Parse(["add", "x.onnx"])
            .Invoke(new InvocationConfiguration { Error = errors, Output = TextWriter.Null }));
        Assert.Contains("--license", errors.ToString());
    }

    private (int Code, string Output) Run(params string[] args)
    {
        using var output = new StringWriter();
        var code = EncoderVerb.Create(PathOf("encoders")).Parse(args)
            .Invoke(new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
        return (code, output.ToString());
    }
}
