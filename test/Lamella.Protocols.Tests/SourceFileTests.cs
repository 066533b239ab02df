namespace Lamella.Protocols.Tests;

public sealed class SourceFileTests : FolderTests
{
    [Fact]
    public void A_huge_document_is_refused_with_the_limit()
    {
        using (var file = File.Create(PathOf("huge.yaml")))
            file.SetLength(20_000_000);

        var fault = Assert.Throws<LamellaException>(() => SourceFile.ReadText(PathOf("huge.yaml"), "question"));

        Assert.Contains("the limit for a question is 4,000,000 characters", fault.Fault);
    }

    [Theory]
    [InlineData("title: Gr\u00f6\u00dfe\n")]
    [InlineData("title: caf\u00e9")]
    public void A_document_in_a_code_page_is_refused_with_the_way_to_save_it(string text)
    {
        File.WriteAllText(PathOf("study.yaml"), text, Encoding.Latin1);

        var fault = Assert.ThrowsCode(ErrorCodes.ProtocolInvalid, () => SourceFile.ReadText(PathOf("study.yaml"), "question"), "encoding");

        Assert.StartsWith("Save it as UTF-8", fault.Remedy);
    }
}
