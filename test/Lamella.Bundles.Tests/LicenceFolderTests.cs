namespace Lamella.Bundles.Tests;

public sealed class LicenceFolderTests : FolderTests
{
    private const string Source = """<repository url="https://example.org/library" commit="abc" />""";
    private const string Licence = """<license type="expression">(First OR Second)</license>""";

    [Fact]
    public void A_package_that_only_names_its_licences_gets_their_texts_its_copyright_and_its_source()
    {
        Write(Licence + Source + "<copyright>The library's authors</copyright>");

        Assert.Equal("Terms of First", File.ReadAllText(PathOf("licenses", "standard", "First.txt")));
        Assert.Equal("Terms of Second", File.ReadAllText(PathOf("licenses", "standard", "Second.txt")));
        var index = File.ReadAllText(PathOf("licenses", "README.txt"));
        Assert.Contains("Copyright: The library's authors", index);
        Assert.Contains("Source: https://example.org/library at commit abc", index);
    }

    [Theory]
    [InlineData(Source, "Library")]
    [InlineData(Licence, "Library")]
    [InlineData(Source + """<license type="expression">Third</license>""", "Third")]
    public void A_package_without_a_licence_its_text_or_a_source_stops_the_bundle(string metadata, string named) =>
        Assert.ThrowsCode(ErrorCodes.BundleFailed, () => Write(metadata), named);

    private void Write(string metadata)
    {
        using var cache = new PackageCache();
        cache.Add("Library", "1.0.0", metadata);
        foreach (var name in new[] { "First", "Second" })
            File.WriteAllText(PathOf(name + ".json"), $$"""{"licenseText": "Terms of {{name}}"}""");
        LicenceFolder.Write(NuGetComponents.Read(cache.Assets), new StandardLicences(Folder), Folder);
    }
}
