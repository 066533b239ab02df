namespace Lamella.Cli.Tests;

public sealed class SlideFoldersTests
{
    [Theory]
    [InlineData(2, "/pacs/export/0/series /pacs/export/1/series /scans/2026")]
    [InlineData(10_000, "/pacs/export /scans/2026")]
    public void An_archive_with_a_folder_for_each_series_fits_into_a_sandbox(int series, string expected) =>
        Assert.Equal(expected.Split(' '),
            SlideFolders.Cover(Enumerable.Range(0, series).Select(i => $"/pacs/export/{i}/series/1.dcm").Append("/scans/2026/A1.svs")));
}
