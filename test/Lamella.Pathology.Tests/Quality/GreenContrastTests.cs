namespace Lamella.Pathology.Tests;

public sealed class GreenContrastTests
{
    [Theory]
    [InlineData(16)]
    [InlineData(17)]
    [InlineData(33)]
    [InlineData(56)]
    public void Every_side_gives_the_mean_of_the_plain_squares(int side)
    {
        var rgb = new byte[side * side * 3];
        new Random(side).NextBytes(rgb);
        var sum = 0.0;
        for (var y = 0; y < side - 1; y++)
        {
            for (var x = 0; x < side - 1; x++)
                sum += Math.Pow(Green(x + 1, y) - Green(x, y), 2) + Math.Pow(Green(x, y + 1) - Green(x, y), 2);
        }

        var (fine, _) = GreenContrast.Measure(rgb, side, new short[side * side], new short[side * side / 4]);

        Assert.Equal(sum / ((side - 1) * (side - 1)), fine);

        int Green(int x, int y) => rgb[(3 * ((y * side) + x)) + 1];
    }
}
