namespace Lamella.Pathology.Tests;

public sealed class BagStoreTests : FolderTests
{
    [Fact]
    public void A_bag_per_patient()
    {
        Write("b", "a");
        var store = BagStore.Open(Folder);
        Assert.Equal(["a", "b"], store.Patients);
        Assert.Equal("a", store.Load("a").PatientId);
        Assert.Same(store.Load("a"), store.Load("a"));
        Assert.Equal(BagExamples.Contract(3), store.RequireOneContract(["a", "b"]));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1 << 20)]
    public void Features_are_copied_whatever_is_kept(int cacheBytes)
    {
        BagFile.Write(PathOf("a.h5"), BagExamples.Bag("a", 5, 3));
        BagFile.Write(PathOf("b.h5"), BagExamples.Bag("b", 2, 3, start: 100));
        var store = BagStore.Open(Folder, new BagStoreOptions { CacheBytes = cacheBytes });
        foreach (var patient in new[] { "b", "a", "b", "a" })
        {
            var copy = new float[patient == "a" ? 15 : 6];
            store.CopyFeatures(patient, copy);
            Assert.Equal(store.Load(patient).Features.ToArray(), copy);
        }
    }

    [Fact]
    public void Missing_bags_are_named_all_at_once()
    {
        Write("a");
        Assert.ThrowsCode(ErrorCodes.BagMissing, () => BagStore.Open(Folder).Require(["z", "a", "y"]), "2 patients", "y, z");
    }

    [Fact]
    public void Slides_that_are_linked_to_other_ids_are_said_to_be()
    {
        File.WriteAllText(PathOf(SlideStoreFolder.ContractName), "{}");
        Directory.CreateDirectory(PathOf("bags"));
        BagFile.Write(PathOf("bags", "s.h5"), BagExamples.Bag("s", 1, 3));
        var store = BagStore.Open(PathOf("bags"), new BagStoreOptions { Bags = [new(PathOf("bags", "s.h5"), "H1")] });

        var fault = Assert.ThrowsCode(ErrorCodes.BagMissing, () => store.Require(Enumerable.Range(100, 20).Select(i => $"{i}")));

        Assert.Contains("'patient:'", fault.Remedy);
        Assert.DoesNotContain("119", fault.Message);
    }

    [Fact]
    public void Slides_of_a_patient_are_joined_in_ordinal_order_and_remember_their_slide()
    {
        BagFile.Write(PathOf("s2.h5"), BagExamples.Bag("s2", 2, 3, start: 100));
        BagFile.Write(PathOf("s10.h5"), BagExamples.Bag("s10", 1, 3));
        var store = BagStore.Open(Folder, new BagStoreOptions { Bags = [new(PathOf("s2.h5"), "p"), new(PathOf("s10.h5"), "p")] });
        var bag = store.Load("p");
        Assert.Equal(["p"], store.Patients);
        Assert.Equal(["s10", "s2"], bag.Slides);
        Assert.Equal([0, 1, 1], bag.SlideIndex!);
        Assert.Equal([0f, .25f, .5f, 100f, 100.25f, 100.5f, 100.75f, 101f, 101.25f], bag.Features.ToArray());
        Assert.Equal([0, 224, 0, 224, 448, 672], bag.Coordinates!);
    }

    [Fact]
    public void Slides_without_a_bag_are_named()
    {
        var fault = Assert.Throws<LamellaException>(
            () => BagStore.Open(Folder, new BagStoreOptions { Bags = [new(PathOf("s2.h5"), "p"), new(PathOf("s1.h5"), "p")] }));
        Assert.Contains("2 slides", fault.Fault);
        Assert.Contains("s1, s2", fault.Fault);
    }

    [Fact]
    public void The_cap_keeps_a_seeded_draw_in_the_original_order()
    {
        BagFile.Write(PathOf("p.h5"), BagExamples.Bag("p", 50, 3));
        var draws = Enumerable.Range(0, 3).Select(seed => Capped((ulong)seed)).ToArray();
        Assert.Equal(draws[0], Capped(0));
        Assert.NotEqual(draws[0], draws[1]);
        foreach (var draw in draws)
        {
            Assert.Equal(20, draw.Distinct().Count());
            Assert.Equal(draw.Order(), draw);
        }

        int[] Capped(ulong seed)
        {
            var bag = BagStore.Open(Folder, new BagStoreOptions { MaxTiles = 20, Seed = seed }).Load("p");
            // Row r starts with r * 3 / 4 and lies at x = 448 r.
            var rows = Enumerable.Range(0, bag.Count).Select(i => (int)(bag.Row(i)[0] / 0.75f)).ToArray();
            Assert.Equal(rows.Select(row => row * 448), Enumerable.Range(0, bag.Count).Select(i => bag.Coordinates![2 * i]));
            Assert.Equal(rows.Select(row => (byte)(row % 2)), bag.TileLabels!);
            return rows;
        }
    }

    [Fact]
    public void Every_tile_is_as_likely_as_every_other_to_be_kept()
    {
        BagFile.Write(PathOf("p.h5"), BagExamples.Bag("p", 10, 1));
        var hits = new int[10];
        for (ulong seed = 0; seed < 400; seed++)
        {
            foreach (var value in BagStore.Open(Folder, new BagStoreOptions { MaxTiles = 3, Seed = seed })
                .Load("p").Features.ToArray())
                hits[(int)(value * 4)]++;
        }

        Assert.All(hits, hit => Assert.InRange(hit, 75, 165));
    }

    [Theory]
    [InlineData("um/px")]
    [InlineData("dimension")]
    public void Different_contracts_are_refused_and_the_field_is_named(string field)
    {
        Write("a");
        BagFile.Write(PathOf("b.h5"), field == "um/px" ? BagExamples.Bag("b", 2, 3, mpp: .25) : BagExamples.Bag("b", 2, 4));
        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => BagStore.Open(Folder).RequireOneContract(["a", "b"]), "b.h5", field);
    }

    [Fact]
    public async Task Loading_from_several_threads_gives_whole_bags()
    {
        string[] patients = ["a", "b", "c", "d"];
        Write(patients);
        var store = BagStore.Open(Folder, new BagStoreOptions { CacheBytes = 50 });
        var loaded = await Task.WhenAll(
            Enumerable.Range(0, 64).Select(i => Task.Run(() => store.Load(patients[i % 4]))));
        Assert.All(loaded, bag => Assert.Equal(bag.PatientId[0] - 'a', bag.Features.Span[0]));
    }

    private void Write(params string[] patients)
    {
        foreach (var patient in patients)
            BagFile.Write(PathOf(patient + ".h5"), BagExamples.Bag(patient, 2, 3, start: patient[0] - 'a'));
    }
}
