namespace Lamella.Pathology.Tests;

/// <summary>Overviews of 8 um/px with dark tissue on the left, and a square of 121 px from 220, 40 on the right.</summary>
public sealed class PaleTissueTests
{
    private const int Left = 220, Top = 40, Side = 121;

    [Theory]
    [InlineData("pale")]
    [InlineData("fat")]
    [InlineData("fat on white")]
    [InlineData("immunostain")]
    public void Faint_tissue_beside_dark_is_found_and_the_glass_around_it_is_not(string kind)
    {
        var slide = Paint(PaintedSlide.Glass);
        if (kind == "fat on white")
            slide.Pure(180, 0, 220, 200, 255);
        if (kind == "pale")
            slide.Fill(Left, Top, Side, Side, (238, 220, 232));
        for (var at = 0; at < Side && kind.StartsWith("fat", StringComparison.Ordinal); at += 12)
        {
            slide.Fill(Left + at, Top, 1, Side, (232, 220, 232));
            slide.Fill(Left, Top + at, Side, 1, (232, 220, 232));
        }

        if (kind == "immunostain")
        {
            slide.Fill(Left, Top, Side, Side, (226, 227, 234));
            slide.Dots(Left, Top, Side, every: 4, dot: 1, (195, 203, 224));
            slide.Dots(Left, Top, Side, every: 15, dot: 1, (150, 120, 100));
        }

        Assert.InRange(Find(slide, TissueMethod.Otsu).Share(Left, Top, Left + Side, Top + Side), 0, 0.05);
        var mask = Find(slide, TissueMethod.Adaptive);
        Assert.InRange(mask.Share(Left, Top, Left + Side, Top + Side), 0.97, 1);
        Assert.InRange(mask.Count - Find(Paint(PaintedSlide.Glass), TissueMethod.Otsu).Count, 0, (Side + 2) * (Side + 2));
    }

    [Theory]
    [InlineData("shadow", 240, 239, 241)]
    [InlineData("shadow", 236, 234, 215)]
    [InlineData("dust", 240, 239, 241)]
    [InlineData("dust", 236, 234, 215)]
    [InlineData("medium", 240, 239, 241)]
    [InlineData("fill", 222, 228, 242)]
    [InlineData("fill", 240, 233, 240)]
    [InlineData("fibre", 240, 239, 241)]
    [InlineData("ink", 240, 239, 241)]
    [InlineData("gap", 240, 239, 241)]
    public void What_is_no_tissue_adds_nothing_to_the_threshold(string kind, int red, int green, int blue)
    {
        var slide = Paint((red, green, blue));
        Action paint = kind switch
        {
            "shadow" => () => slide.Fill(Left, Top, Side, Side, (red * 9 / 10, green * 9 / 10, blue * 9 / 10)),
            "dust" => () => slide.Dots(Left, Top, Side, every: 6, dot: 1, (140, 140, 140)),
            "medium" => () => slide.Dots(Left, Top, Side, every: 6, dot: 4, (236, 231, 212)),
            "fill" => () => slide.Pure(Left, Top, Side, Side, 255),
            "fibre" => () => slide.Fill(Left, Top, 4, Side, (225, 200, 230)),
            "ink" => () => InkWithFringe(slide),
            _ => () => slide.Tissue(170, Top, 100, Side),
        };
        paint();
        Assert.Equal(Find(slide, TissueMethod.Otsu).Tissue, Find(slide, TissueMethod.Adaptive).Tissue);
    }

    [Theory]
    [InlineData(2, 0.5)]
    [InlineData(6, 8)]
    [InlineData(12, 8)]
    public void Noisy_glass_has_no_tissue(double noise, double micronsPerPixel)
    {
        foreach (var glass in new[] { PaintedSlide.Glass, (236, 234, 215) })
            Assert.Equal(0, Find(new PaintedSlide(300, 200, glass, noise), TissueMethod.Adaptive, micronsPerPixel).Count);
    }

    [Fact]
    public void A_picture_without_a_usable_block_has_no_tissue()
    {
        var options = new TissueOptions { Method = TissueMethod.Adaptive };
        Assert.Equal(0, TissueFinder.Find(RgbImage.Blank(100, 80, 0), 8, options).PixelsOfTissue);
        Assert.Equal(0, TissueFinder.Find(RgbImage.Blank(1, 1, 240), 0.05, options).PixelsOfTissue);
    }

    [Fact]
    public void Real_fat_is_tissue()
    {
        var tiles = Directory.GetFiles(SharedData.Require("crc_val_he_7k"), "ADI*.jpg").Order().Select(StainPainter.LoadSized).ToList();
        var fat = new PaintedSlide(5 * 224, 4 * 224, (236, 230, 238));
        foreach (var (i, (rgb, width, _)) in tiles.Take(6).Index())
        {
            for (var y = 0; y < width; y++)
                rgb.AsSpan(3 * y * width, 3 * width).CopyTo(fat.Image.Row(((1 + (i / 3)) * width) + y)[(3 * (1 + (i % 3)) * width)..]);
        }

        Assert.InRange(Find(fat, TissueMethod.Otsu, 0.5).Share(224, 224, 896, 672), 0, 0.4);
        Assert.InRange(Find(fat, TissueMethod.Adaptive, 0.5).Share(224, 224, 896, 672), 0.85, 1);
    }

    [Fact]
    public void New_contracts_use_the_method_and_a_file_without_the_key_does_not()
    {
        Assert.Contains("tissue gaps", ExtractionContract.Usual.ToFeatureContract(1).Preprocessing);
        Assert.Equal(TissueMethod.Otsu, JsonSerializer.Deserialize<ExtractionContract>("""{"Format":""}""")!.Tissue);
    }

    private static void InkWithFringe(PaintedSlide slide)
    {
        slide.Fill(Left, Top, 42, Side, (200, 210, 236));
        slide.Fill(Left + 6, Top + 6, 30, Side - 12, (30, 60, 170));
    }

    private static PaintedSlide Paint((int R, int G, int B) glass)
    {
        var slide = new PaintedSlide(400, 200, glass, noise: 1);
        slide.Tissue(40, Top, 120, Side);
        return slide;
    }

    private static TissueMask Find(PaintedSlide slide, TissueMethod method, double micronsPerPixel = 8) =>
        TissueFinder.Find(slide.Image, micronsPerPixel, new TissueOptions { Method = method }).Mask;
}
