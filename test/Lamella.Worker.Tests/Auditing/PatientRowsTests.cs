namespace Lamella.Worker.Tests;

public class PatientRowsTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(12)]
    public void A_row_is_found_only_under_its_shuffle_also_across_the_end(int patients)
    {
        // Each patient has two rows. Row i is (5, i, i, i), and its constant column is ignored.
        var count = 2 * patients;
        var rows = new PatientRows([.. Enumerable.Range(0, count).SelectMany(i => new float[] { 5, i, i, i }).Chunk(8)
            .Select((values, p) => ($"p{p}", (IBagSource)new MemoryBag(values, 4)))]);
        for (var i = 0; i < count; i++)
        {
            for (var shuffle = 0; shuffle < 3; shuffle++)
            {
                HashSet<string>[] found = [[], [], []];
                float[] near = [.. Enumerable.Range(0, 4).Select(c => ((i + (shuffle * c)) % count) + .005f)];
                rows.Match([[5, 1, 1, 1.2f], near, [5, float.NaN, 0, 0], [5, 0]], found);
                Assert.Equal($"p{i / 2}", Assert.Single(found[shuffle]));
                Assert.Equal(1, found.Sum(f => f.Count));
            }
        }
    }
}
