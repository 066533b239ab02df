using System.Runtime.Intrinsics;

namespace Lamella.Pathology.Tests;

public sealed class ResamplerTests
{
    [Fact]
    public void Every_step_and_start_gives_the_bytes_of_the_plain_sums()
    {
        var random = new Random(44);
        var resampler = new Resampler();
        for (var trial = 0; trial < 400; trial++)
        {
            var width = random.Next(1, 50);
            var height = random.Next(1, 50);
            var isHalved = trial % 8 == 0;
            var across = isHalved ? Halve(width) : Draw(random, width);
            var down = isHalved ? Halve(height) : Draw(random, height);

            // Black beside white makes the weights overshoot.
            var bgrx = random.GetItems<byte>([0, 255, (byte)random.Next(256)], width * height * 4);
            var rgb = new byte[across.First.Length * down.First.Length * 3];

            resampler.Run(bgrx, width, across, down, rgb);

            Assert.Equal(Resample(bgrx, width, across, down), rgb);
        }
    }

    [Fact]
    public void Other_processors_multiply_pairs_alike()
    {
        var pixels = Vector128.Create((short)255, 3, -1200, 17000, 0, -5, 9, 9).AsInt32();
        var weights = Vector128.Create((short)16384, -1024, -700, 20000, 5, 5, 0, -1).AsInt32();

        Assert.Equal(Vector128.Create(4174848, 340840000, -25, -9), WeightPairs.MultiplyAnywhere(pixels, weights));
    }

    private static AxisWeights Halve(int inputs) => AxisWeights.Make(start: inputs % 2, step: 2, Math.Max(1, inputs / 2), inputs);

    private static AxisWeights Draw(Random random, int inputs)
    {
        var isWhole = random.Next(3) == 0;
        var step = isWhole ? random.Next(1, 5) : 0.3 + (5 * random.NextDouble());
        var start = isWhole ? 0 : random.NextDouble();
        return AxisWeights.Make(start, step, Math.Max(1, (int)(inputs / step)), inputs);
    }

    private static IEnumerable<byte> Resample(byte[] bgrx, int width, AxisWeights across, AxisWeights down)
    {
        for (var row = 0; row < down.First.Length; row++)
        {
            for (var column = 0; column < across.First.Length; column++)
            {
                for (var channel = 2; channel >= 0; channel--)
                {
                    var level = Weigh(across, column, 20, x => Weigh(down, row, 8, y => bgrx[(((y * width) + x) * 4) + channel]));
                    yield return (byte)Math.Clamp(level, 0, 255);
                }
            }
        }
    }

    private static int Weigh(AxisWeights axis, int output, int shift, Func<int, int> input)
    {
        var sum = Enumerable.Range(0, axis.Taps).Sum(tap => axis.Weights[(output * axis.Taps) + tap] * input(axis.First[output] + tap));
        return (sum + (1 << (shift - 1))) >> shift;
    }
}
