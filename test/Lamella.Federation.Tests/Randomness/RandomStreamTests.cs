namespace Lamella.Federation.Tests;

public class RandomStreamTests
{
    [Fact]
    public void Philox_gives_the_published_answer_for_zero_key_and_counter()
    {
        // Known-answer vector philox4x32-10 of Salmon et al.: counter 0, key 0.
        var stream = new RandomStream(key: 0, step: 0);
        Assert.Equal([0x6627e8d5u, 0xe169c58du, 0xbc57ac4cu, 0x9b00dbd8u], Enumerable.Range(0, 4).Select(_ => stream.NextUInt32()));
    }

    [Fact]
    public void Equal_names_give_equal_draws_and_other_names_other_draws()
    {
        ulong First(ulong seed, string site, string purpose, ulong step) => new RandomStream(seed, site, purpose, step).NextUInt64();
        var reference = First(1, "a", "p", 0);
        Assert.Equal(reference, First(1, "a", "p", 0));
        Assert.Distinct([reference, First(2, "a", "p", 0), First(1, "b", "p", 0), First(1, "a", "q", 0), First(1, "a", "p", 1)]);
    }

    [Theory]
    [InlineData(0, 64)]
    [InlineData(3, 101)]
    [InlineData(1, 15)]
    public void Drawing_many_at_once_gives_the_same_numbers_and_leaves_the_stream_at_the_same_place(int drawnBefore, int count)
    {
        var singly = new RandomStream(0xFEDC_BA98_7654_3210, step: 0x1_0000_0007);
        var atOnce = singly;
        var expected = new uint[drawnBefore + count + 1];
        for (var i = 0; i < expected.Length; i++)
            expected[i] = singly.NextUInt32();

        var drawn = new uint[expected.Length];
        atOnce.Fill(drawn.AsSpan(0, drawnBefore));
        atOnce.Fill(drawn.AsSpan(drawnBefore, count));
        drawn[^1] = atOnce.NextUInt32();

        Assert.Equal(expected, drawn);
    }

    [Fact]
    public void Uniform_and_normal_draws_have_their_moments()
    {
        var stream = new RandomStream(7, "", "moments", 0);
        double sum = 0, normalSum = 0, normalSquares = 0;
        const int Count = 200_000;
        for (var i = 0; i < Count; i++)
        {
            sum += stream.NextDouble();
            var z = stream.NextGaussian();
            normalSum += z;
            normalSquares += z * z;
        }

        Assert.Equal(0.5, sum / Count, 0.003);
        Assert.Equal(0, normalSum / Count, 0.01);
        Assert.Equal(1, normalSquares / Count, 0.02);
    }

    [Theory]
    [InlineData(17, 16)]
    [InlineData(17, 5)]
    [InlineData(12, 4)]
    [InlineData(3, 8)]
    [InlineData(7, 1)]
    public void So_many_batches_in_a_row_hold_at_least_so_many_rows(int rows, int batch)
    {
        var schedule = new BatchSchedule(3, new DrawSource("curie", new byte[DrawSource.SecretBytes]), rows, batch);
        Assert.Equal((rows + batch - 1) / batch, schedule.StepsPerEpoch);
        for (var batches = 1; batches <= 9; batches++)
        {
            var found = Enumerable.Range(0, 2000)
                .Min(first => Enumerable.Range(first, batches).SelectMany(s => schedule.Batch(s).ToArray()).Distinct().Count());
            Assert.InRange(BatchSchedule.GetMinRows(rows, batch, batches), 1, found);
            if (batches == 1)
                Assert.Equal(found, BatchSchedule.GetMinRows(rows, batch, batches));
        }
    }

    [Fact]
    public void Bounded_draws_stay_in_bounds_and_reach_every_value()
    {
        var stream = new RandomStream(7, "", "bounds", 0);
        var seen = Enumerable.Range(0, 10_000).Select(_ => stream.NextInt(7)).ToHashSet();
        Assert.Equal(Enumerable.Range(0, 7), seen.Order());
    }

    [Fact]
    public void Every_epoch_visits_every_row_once_in_its_own_order()
    {
        var schedule = new BatchSchedule(3, "curie", rows: 10, batch: 4);
        Assert.Equal(3, schedule.StepsPerEpoch);
        int[] Epoch(long epoch) => [.. Enumerable.Range(0, 3).SelectMany(i => schedule.Batch((epoch * 3) + i).ToArray())];
        var first = Epoch(0);
        Assert.Equal(Enumerable.Range(0, 10), first.Order());
        Assert.NotEqual(first, Epoch(1));
        Assert.Equal(first, Epoch(0));
    }
}
