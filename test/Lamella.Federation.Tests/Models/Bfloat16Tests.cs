namespace Lamella.Federation.Tests;

public sealed class Bfloat16Tests
{
    [Theory]
    [InlineData(1f, 0x3f80)]
    [InlineData(-2.5f, 0xc020)]
    [InlineData(1.00390625f, 0x3f80)]
    [InlineData(1.01171875f, 0x3f82)]
    [InlineData(1.0039064f, 0x3f81)]
    [InlineData(float.MaxValue, 0x7f80)]
    public void Numbers_round_to_the_nearest_and_ties_to_even(float value, int bits) => Assert.Equal(bits, Bfloat16.Round(value));

    [Fact]
    public void No_NaN_becomes_a_number() =>
        Assert.True(float.IsNaN(Bfloat16.Widen(Bfloat16.Round(BitConverter.UInt32BitsToSingle(0x7fffffff)))));

    [Fact]
    public void With_feedback_a_thousand_roundings_lose_no_more_than_one()
    {
        const float Step = 1.003f;
        var (lost, sent) = (new float[1], 0.0);
        for (var round = 0; round < 1000; round++)
        {
            float[] update = [Step];
            Bfloat16.RoundWithFeedback(update, lost);
            sent += update[0];
        }

        Assert.Equal(1, Bfloat16.Widen(Bfloat16.Round(Step)));
        Assert.Equal(1000.0 * Step, sent, tolerance: 1.0 / 256);
    }
}
