namespace Lamella.Pathology.Tests;

/// <summary>Tests of a store in which patients a and b have the same file of a slide, and patient c has her own.</summary>
public sealed class SharedFileTests : SlideCohortTests
{
    public SharedFileTests()
    {
        Directory.Delete(PathOf("store"), recursive: true);
        var zoo = new SlideZoo(Directory.CreateDirectory(PathOf("slides")).FullName);
        File.Copy(zoo.Good("a1.tif"), PathOf("slides", "b1.tif"));
        File.Move(zoo.Big(), PathOf("slides", "c1.tif"));
        Map = SlideStoreFolder.In(Map with { Tables = [new TableMap(PathOf("patients.csv"), "id")] }, PathOf("store"));
        Protocol = Protocol with
        {
            Inputs = new InputSpec { Bags = new BagInput { Dimension = BuiltInEncoder.Features } },
            RequireSlides = true,
        };
    }

    [Fact]
    public void It_serves_neither_in_a_study_or_a_prediction_until_the_table_is_corrected()
    {
        Extract(ofB: "b1");

        Assert.Equal("c", Ids(Read()));
        Assert.Equal("c", Ids(NewCohortReader.Read(Protocol, Site, Map)));
        Assert.Equal(2, SlideStore.ReadRows(PathOf("store")).Count(row => row.Findings.Any(own => own.Words.Contains("another patient"))));

        Extract(ofB: "");

        Assert.Equal("a c", Ids(Read()));
    }

    [Fact]
    public void A_study_that_has_begun_keeps_it_and_a_new_one_with_the_guarantee_stops()
    {
        Extract(ofB: "");
        var known = new KnownPatients { Begun = RosterWriter.Create([1], [(1, Read())]) };
        Extract(ofB: "b1");

        Assert.Equal("a c", Ids(CohortReader.ReadWith(Protocol, Site, Map, Folder, 1, Site, known)));

        Protocol = Protocol with { Privacy = new PrivacySpec { Epsilon = 5 } };
        Assert.ThrowsCode(ErrorCodes.PatientContradicts, () => Read(), "identical copies of a slide: lines 2.");
    }

    /// <param name="ofB">The slide that the table gives patient b.</param>
    private void Extract(string ofB)
    {
        Write("patients.csv", $"id,slide,relapse\na,a1,yes\nb,{ofB},yes\nc,c1,no");
        var contract = new ExtractionContract { MaxTiles = 4 };
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        var job = new ExtractionJob
        {
            SlideFolder = PathOf("slides"),
            Contract = contract,
            Encoder = encoder,
            Patients = SlidePatients.Read(PathOf("patients.csv")),
            SkipsUnlinked = true,
        };
        using var store = SlideStore.OpenForWriting(PathOf("store"), contract);
        Extractor.Run(job, store, CancellationToken.None);
    }
}
