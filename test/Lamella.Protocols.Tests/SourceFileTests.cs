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
}
