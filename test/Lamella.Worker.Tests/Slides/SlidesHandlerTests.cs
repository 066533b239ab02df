namespace Lamella.Worker.Tests;

public sealed class SlidesHandlerTests : FolderTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void With_a_table_of_other_slides_nothing_is_extracted_or_scanned(bool hasStore)
    {
        Directory.CreateDirectory(PathOf("slides"));
        File.WriteAllText(PathOf("slides", "A007_HE.tif"), "");
        File.WriteAllText(PathOf("clinical.csv"), "patient,case\n70001,A007\n70002,A008\n");
        var job = new SlidesJob
        {
            Slides = PathOf("slides"),
            Encoders = PathOf("encoders"),
            Store = hasStore ? PathOf("store") : null,
            Table = PathOf("clinical.csv"),
            SlideColumn = "",
        };

        var fault = Assert.ThrowsCode(ErrorCodes.SlideTableInvalid, () => SlidesHandler.Run("id", job, _ => { }, CancellationToken.None));

        Assert.Contains("--id \"case\"", fault.Remedy);
        Assert.False(Directory.Exists(PathOf("store")));
    }
}
