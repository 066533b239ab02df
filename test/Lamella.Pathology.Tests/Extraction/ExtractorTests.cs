namespace Lamella.Pathology.Tests;

public sealed class ExtractorTests : ExtractionTests
{
    private readonly SlideZoo zoo;

    public ExtractorTests() => zoo = new SlideZoo(Slides);

    /// <summary>
    /// Worked by hand: tissue from (300, 200), 1,000 x 800 px at .5 um/px, tiles of 224 px from the corner: columns 2 to 4 lie wholly in
    /// it, so do rows 1 to 3.
    /// </summary>
    [Fact]
    public void A_slide_becomes_a_bag_of_its_tiles()
    {
        zoo.Good();

        var summary = Extract();

        Assert.Equal((1, 0, 0), (summary.Made, summary.Kept, summary.Refused));
        var bag = Bag("good.tif");
        var positions = Enumerable.Range(0, bag.Count).Select(i => (bag.Coordinates![2 * i], bag.Coordinates[(2 * i) + 1])).ToHashSet();
        Assert.Subset(positions, (from x in new[] { 448, 672, 896 } from y in new[] { 224, 448, 672 } select (x, y)).ToHashSet());
        Assert.Equal(bag.Count, positions.Count);
        Assert.Equal(summary.Tiles, bag.Count);
        Assert.Equal(Contract.ToFeatureContract(64).Hash(), bag.Contract.Hash());
    }

    [Fact]
    public void Run_again_it_keeps_what_is_there_and_adds_what_is_new()
    {
        zoo.Good();
        Extract();
        var before = Row("good.tif");
        zoo.ThirdLevels();

        var summary = Extract();

        Assert.Equal((1, 1, 0), (summary.Made, summary.Kept, summary.Refused));
        Assert.Equal(before.BagSha256, Row("good.tif").BagSha256);
        Assert.Equal(before.Examined, Row("good.tif").Examined);
    }

    [Fact]
    public void A_copy_under_another_name_counts_once_and_a_renamed_file_keeps_its_bag()
    {
        File.Copy(zoo.Good(), SlideOf("other name.tif"));
        Extract();

        Assert.Equal(FindingCodes.Duplicate, Assert.Single(Row("other name.tif").Findings).Code);
        Assert.Single(Directory.GetFiles(Path.Combine(Store, "bags")));

        File.Delete(SlideOf("other name.tif"));
        File.Move(SlideOf("good.tif"), SlideOf("renamed.tif"));
        var summary = Extract();

        Assert.Equal(1, summary.Kept);
        Assert.Equal(0, summary.Tiles);
        Assert.DoesNotContain(Catalogue(), row => Path.GetFileName(row.File) == "good.tif");
    }

    /// <summary>Also in a store that has used the other file so far, and in later runs without the table.</summary>
    [Fact]
    public void Of_identical_files_the_one_with_a_patient_is_used()
    {
        File.Copy(zoo.Good("AA_backup.tif"), SlideOf("P0001_HE.tif"));
        File.WriteAllText(PathOf("clinical.csv"), "patient\nP0001\n");
        ExtractionJob WithTable(ExtractionJob job) => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) };

        var scanned = Scan(WithTable).Slides;
        Extract();
        Assert.Equal(SlideOf("AA_backup.tif"), Assert.Single(Row("P0001_HE.tif").Findings).UsedFile);
        Extract(WithTable);
        Extract();

        Assert.Equal("P0001", Row("P0001_HE.tif").Patient);
        Assert.Equal(Row("P0001_HE.tif").PatientPseudonym, Bag("P0001_HE.tif").PatientId);
        using (var store = SlideStore.OpenForReading(Store))
            Assert.Equal(SlideOf("P0001_HE.tif"), Assert.Single(store.Catalogue.SlidesByName()).Value.File);
        var copy = Assert.Single(Row("AA_backup.tif").Findings);
        Assert.Equal((FindingCodes.Duplicate, SlideOf("P0001_HE.tif")), (copy.Code, copy.UsedFile));
        Assert.Equal(["P0001_HE.tif", null], scanned.Select(slide => slide.Findings[0].UsedFile));
    }

    [Fact]
    public void A_slide_without_a_patient_has_the_same_findings_in_a_scan()
    {
        zoo.Good("A001.tif");
        File.Move(zoo.Big(), SlideOf("B002.tif"));
        File.WriteAllText(PathOf("clinical.csv"), "patient\nA001\nA003\n");
        ExtractionJob WithTable(ExtractionJob job) => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) };

        var scan = Scan(WithTable);
        Extract(WithTable);

        Assert.Equal(new SlideOwners(2, "patient", null), scan.Owners);
        Assert.Equal(["A001", ""], scan.Slides.Select(slide => slide.Patient));
        Assert.DoesNotContain(scan.Slides[0].Findings, finding => finding.Code == FindingCodes.NoPatient);
        Assert.Contains(scan.Slides[1].Findings, finding => finding.Code == FindingCodes.NoPatient);
        Assert.Equal(Catalogue().SelectMany(row => row.Findings), scan.Slides.SelectMany(slide => slide.Findings));
    }

    [Fact]
    public void A_folder_without_slides_is_an_error()
    {
        File.WriteAllText(SlideOf("clinical.csv"), "patient\nA001\n");

        Assert.ThrowsCode(ErrorCodes.FileMissing, () => Scan());
        Assert.ThrowsCode(ErrorCodes.FileMissing, () => Extract());
    }

    [Fact]
    public void A_damaged_slide_stops_none_of_the_others()
    {
        zoo.DamagedPixels();
        zoo.Good();
        zoo.TextAsSvs();
        zoo.Truncated();

        var summary = Extract();

        Assert.Equal(1, summary.Made);
        var others = Catalogue().Where(row => row.BagSha256.Length == 0 && row.Findings[0].Code != FindingCodes.Duplicate).ToList();
        Assert.Equal(3, others.Count);
        Assert.All(others, row =>
        {
            Assert.Equal(SlideVerdict.Refused, row.Verdict);
            Assert.Contains(row.Findings, finding => finding.Code is FindingCodes.Damaged or FindingCodes.Unreadable);
            Assert.DoesNotContain(row.Findings,
                finding => finding.Words.Contains(Path.GetFileName(row.File), StringComparison.OrdinalIgnoreCase));
        });
    }

    [Fact]
    public void Half_a_bag_is_never_taken_for_one()
    {
        zoo.Good();
        Extract();
        var row = Row("good.tif");
        var path = Path.Combine(Store, "bags", row.Slide + ".h5");
        File.WriteAllBytes(path, File.ReadAllBytes(path)[..^100]);
        File.WriteAllText(path + ".part", "half");

        var summary = Extract();

        Assert.Equal(1, summary.Made);
        Assert.Equal(row.BagSha256, Row("good.tif").BagSha256);
        Assert.Single(Directory.GetFiles(Path.Combine(Store, "bags")));
    }

    /// <summary>What a run leaves that was killed between a bag and its row.</summary>
    [Fact]
    public void A_bag_without_its_row_is_adopted()
    {
        zoo.Good();
        Extract();
        var row = Row("good.tif");
        using (var catalogue = SlideCatalogue.Open(Path.Combine(Store, "private", "catalogue.db")))
            catalogue.Remove(SlideOf("good.tif"));

        var summary = Extract();

        Assert.Equal((0, 1, 0L), (summary.Made, summary.Kept, summary.Tiles));
        Assert.Equal(row.BagSha256, Row("good.tif").BagSha256);
    }

    [Fact]
    public void Whose_slide_it_is_may_be_learnt_later_without_encoding_anew()
    {
        zoo.Good("A007_HE_2.tif");
        Extract();
        Assert.Equal(Row("A007_HE_2.tif").Slide, Bag("A007_HE_2.tif").PatientId);
        File.WriteAllText(PathOf("clinical.csv"), "patient_id,age\nA007,61\nA00,50\n");

        var summary = Extract(job => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) });

        Assert.Equal((0, 1, 0L), (summary.Made, summary.Kept, summary.Tiles));
        var row = Row("A007_HE_2.tif");
        Assert.Equal("A007", row.Patient);
        Assert.Equal(row.PatientPseudonym, Bag("A007_HE_2.tif").PatientId);
        Assert.StartsWith("p-", row.PatientPseudonym);
        Assert.Equal($"slide,patient,name,stain,specimen,glass\n{row.Slide},A007,A007_HE_2.tif,H&E,,\n",
            File.ReadAllText(Path.Combine(Store, "slides.csv")));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Path.Combine(Store, "slides.csv")));
        Assert.DoesNotContain("A007",
            System.Text.Encoding.Latin1.GetString(File.ReadAllBytes(Path.Combine(Store, "bags", row.Slide + ".h5"))));
    }

    [Fact]
    public void Regions_decide_which_tissue_counts_and_annotations_are_truth()
    {
        zoo.Good();
        Directory.CreateDirectory(PathOf("regions"));
        File.WriteAllText(PathOf("regions", "good.geojson"), """
            {"type":"FeatureCollection","features":[
              {"type":"Feature","geometry":{"type":"Polygon","coordinates":[[[448,224],[896,224],[896,672],[448,672],[448,224]]]},
              "properties":{"classification":{"name":"Region*"}}},
              {"type":"Feature","geometry":{"type":"Polygon","coordinates":[[[448,224],[672,224],[672,672],[448,672],[448,224]]]},
              "properties":{"classification":{"name":"Tumor"}}}]}
            """);

        Extract(job => job with { RegionFolder = PathOf("regions"), TruthClass = "Tumor" });

        var bag = Bag("good.tif");
        var truth = Enumerable.Range(0, bag.Count)
            .ToDictionary(i => (bag.Coordinates![2 * i], bag.Coordinates[(2 * i) + 1]), i => bag.TileLabels![i]);
        Assert.Equal([((448, 224), 1), ((448, 448), 1), ((672, 224), 0), ((672, 448), 0)],
            truth.Select(t => (t.Key, (int)t.Value)).Order());
    }

    [Theory]
    [InlineData("good.geojson")]
    [InlineData("good.tif.geojson")]
    public void Regions_are_found_by_the_slides_name_with_its_ending_and_without(string name)
    {
        zoo.Good();
        Directory.CreateDirectory(PathOf("regions"));
        File.WriteAllText(PathOf("regions", name), """
            {"type":"Feature","geometry":{"type":"Polygon","coordinates":[[[448,224],[896,224],[896,672],[448,672],[448,224]]]},
            "properties":{"classification":{"name":"Region*"}}}
            """);
        Extract(job => job with { RegionFolder = PathOf("regions") });
        Assert.Equal(4, Bag("good.tif").Count);
    }

    [Fact]
    public void Regions_that_belong_to_no_slide_are_named_and_a_fault_unless_allowed()
    {
        zoo.Good();
        Directory.CreateDirectory(PathOf("regions"));
        File.WriteAllText(PathOf("regions", "godo.geojson"), "{}");
        ExtractionJob With(ExtractionJob job) => job with { RegionFolder = PathOf("regions") };

        Assert.ThrowsCode(ErrorCodes.RegionsInvalid, () => Extract(With), "godo.geojson");
        Assert.Empty(Catalogue());
        Assert.Equal(["godo.geojson"], Extract(job => With(job) with { AllowsUnusedRegions = true }).UnusedRegions);
    }

    [Fact]
    public void Regions_that_could_belong_to_several_patients_are_used_for_none()
    {
        zoo.Good();
        Directory.CreateDirectory(SlideOf("another"));
        File.Copy(SlideOf("good.tif"), SlideOf("another", "good.tif"));
        Directory.CreateDirectory(PathOf("regions"));
        File.WriteAllText(PathOf("regions", "good.geojson"), "{}");
        Assert.ThrowsCode(ErrorCodes.RegionsInvalid, () => Extract(job => job with { RegionFolder = PathOf("regions") }));
        Assert.Empty(Catalogue());
    }

    [Fact]
    public void Slides_of_formats_that_are_not_read_get_a_verdict_with_a_way_out()
    {
        zoo.Good();
        foreach (var name in new[] { "a.czi", "b.vsi", "c.qptiff", "d.isyntax" })
            File.WriteAllText(SlideOf(name), name);
        foreach (var (folder, part) in new[] { ("_b_", "frame.ets"), ("e.ome.zarr", "0.jpg") })
        {
            Directory.CreateDirectory(SlideOf(folder));
            File.WriteAllText(SlideOf(folder, part), "part of a slide");
        }

        string[] unread = ["a.czi", "b.vsi", "c.qptiff", "d.isyntax", "e.ome.zarr"];
        Assert.Equal(unread,
            Scan().Slides.Where(s => s.Findings.Any(f => f.Code == FindingCodes.FormatUnsupported)).Select(s => s.File));
        var summary = Extract();
        Assert.Equal((1, unread.Length, 0, 0), (summary.Made, summary.Refused, summary.Unreachable, summary.Gone));
        Assert.All(unread, name =>
            Assert.Equal(FindingCodes.FormatUnsupported, Row(name).Findings.Single(f => f.Verdict == SlideVerdict.Refused).Code));
        Assert.Equal((0, 1, 0), Extract() is var again ? (again.Made, again.Kept, again.Unreachable) : default);
    }

    [Fact]
    public void Most_tiles_are_a_seeded_draw()
    {
        zoo.Good();
        Contract = Contract with { MaxTiles = 4 };
        Extract();
        Assert.Equal((4, Row("good.tif").Measures.TilesFound - 4),
            (Row("good.tif").TilesInBag, (int?)Row("good.tif").TilesLeftOut));
        var first = Bag("good.tif").Coordinates!;
        Directory.Delete(Store, recursive: true);

        Extract();

        Assert.Equal(8, first.Length);
        Assert.Equal(first, Bag("good.tif").Coordinates);
    }

    [Fact]
    public void Overrides_have_the_last_word()
    {
        zoo.WithoutResolution();
        zoo.Good();
        zoo.Big();
        File.WriteAllText(PathOf("overrides.csv"),
            "slide,mpp,exclude,region\nno-mpp,0.5,,\ngood.tif,,yes,\nbig.tif,,,448 224 448 448\n");

        Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });

        Assert.True(Row("no-mpp.tif").TilesInBag > 8);
        Assert.Equal(FindingCodes.Excluded, Assert.Single(Row("good.tif").Findings).Code);
        Assert.Equal(4, Row("big.tif").TilesInBag);

        // An exclusion lasts until it is lifted.
        Extract();
        Assert.Equal(0, Row("good.tif").TilesInBag);
        File.WriteAllText(PathOf("overrides.csv"), "slide,exclude\ngood.tif,no\n");
        Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });
        Assert.NotEqual(0, Row("good.tif").TilesInBag);
    }

    [Fact]
    public void A_store_takes_bags_of_one_contract_from_one_program_at_a_time()
    {
        zoo.Good();
        Extract();
        using (var held = SlideStore.OpenForWriting(Store, Contract))
            Assert.ThrowsCode(ErrorCodes.StoreUnusable, () => Extract());

        Contract = Contract with { MinimumTissue = 0.9 };
        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => Extract());
    }

    [Fact]
    public void A_lost_key_is_said_and_not_replaced()
    {
        zoo.Good();
        Extract();
        File.Delete(Path.Combine(Store, "private", "pseudonym.key"));

        Assert.ThrowsCode(ErrorCodes.StoreUnusable, () => Extract());
    }

    [Fact]
    public void A_cohort_is_frozen_by_its_bags()
    {
        zoo.Good("A001.tif");
        File.WriteAllText(PathOf("clinical.csv"), "patient\nA001\n");
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) });
        using var store = SlideStore.OpenForReading(Store);

        var (one, again) = (store.Freeze("first", withWarnings: true, TimeProvider.System),
            store.Freeze("first", withWarnings: true, TimeProvider.System));

        Assert.Equal(one.Hash, again.Hash);
        Assert.NotEqual(one.Hash, (one with { Slides = [one.Slides[0] with { BagSha256 = new string('0', 64) }] }).Hash);
    }

    [Fact]
    public void A_scan_says_what_extraction_then_does()
    {
        zoo.Good();
        zoo.AllBackground();
        var scan = Scan();
        Extract();

        Assert.Equal(Catalogue().Select(row => (Path.GetFileName(row.File), row.Verdict, row.TilesInBag)),
            scan.Slides.Select(slide => (slide.File, slide.Verdict, slide.Tiles)));
        Assert.Equal(scan.Slides.Sum(slide => slide.Tiles), scan.Estimate.Tiles);
        Assert.True(scan.Estimate is { ReadRate: > 0, EncodeRate: > 0, Bytes: > 0 });
        Assert.True(scan.Estimate.Time > TimeSpan.Zero);
    }

    [Fact]
    public void Stopped_it_leaves_finished_bags_and_goes_on_from_them()
    {
        foreach (var name in new[] { "a.tif", "b.tif", "c.tif" })
            zoo.Good(name);
        // Slides of the same bytes are duplicates; another quality makes them others.
        zoo.Big();
        using var stop = new CancellationTokenSource();

        Assert.ThrowsAny<OperationCanceledException>(
            () => Extract(job => job with { Progress = new StopAfter(1, stop) }, stop.Token));
        var done = Catalogue().Count(row => row.BagSha256.Length > 0);
        var summary = Extract();

        Assert.InRange(done, 1, 1);
        Assert.Equal((1, 1), (summary.Kept, summary.Made));
        Assert.Equal(2, Directory.GetFiles(Path.Combine(Store, "bags")).Length);
    }

    [Fact]
    public void Without_the_table_what_is_known_of_patients_stays()
    {
        zoo.Good("A007.tif");
        File.WriteAllText(PathOf("clinical.csv"), "patient\nA007\n");
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("clinical.csv")) });
        var before = Row("A007.tif");

        Extract();

        Assert.Equal((before.Patient, before.BagSha256), (Row("A007.tif").Patient, Row("A007.tif").BagSha256));
        Assert.Contains("A007", File.ReadAllText(Path.Combine(Store, "slides.csv")));
    }

    /// <summary>What a run leaves that was killed after a bag's patient was renamed and before its row.</summary>
    [Fact]
    public void A_bag_whose_row_names_another_patient_is_mended()
    {
        zoo.Good("A007.tif");
        File.WriteAllText(PathOf("wrong.csv"), "patient,slide\nB009,A007.tif\n");
        File.WriteAllText(PathOf("right.csv"), "patient,slide\nA007,A007.tif\n");
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("right.csv")) });
        var right = Row("A007.tif");
        Extract(job => job with { Patients = SlidePatients.Read(PathOf("wrong.csv")) });
        using (var catalogue = SlideCatalogue.Open(Path.Combine(Store, "private", "catalogue.db")))
            catalogue.Save(right);

        Extract(job => job with { Patients = SlidePatients.Read(PathOf("right.csv")) });

        Assert.Equal(right.PatientPseudonym, Bag("A007.tif").PatientId);
        Assert.Equal(right.BagSha256, Row("A007.tif").BagSha256);
    }

    [Fact]
    public void Two_folders_with_the_same_names_in_one_store_are_two_slides()
    {
        zoo.Good("Slide001.tif");
        Extract();
        var other = Directory.CreateDirectory(PathOf("other")).FullName;
        File.Move(new SlideZoo(other).ThirdLevels(), Path.Combine(other, "Slide001.tif"));

        Extract(job => job with { SlideFolder = other });

        Assert.Equal(2, Catalogue().Count(row => row.BagSha256.Length > 0));
    }

    [Fact]
    public void An_excluded_slide_and_a_replaced_one_leave_nothing_behind()
    {
        zoo.Good("a.tif");
        zoo.ThirdLevels();
        Extract();
        var replaced = Row("thirds.tif").Slide;
        File.Move(zoo.Big(), SlideOf("thirds.tif"), overwrite: true);
        File.WriteAllText(PathOf("overrides.csv"), "slide,exclude\na.tif,yes\nslip.tif,yes\n");

        var summary = Extract(job => job with { Overrides = OverrideTable.Read(PathOf("overrides.csv")) });

        Assert.Equal(["slip.tif"], summary.UnusedOverrides);
        Assert.Equal([Row("thirds.tif").Slide + ".h5"],
            Directory.GetFiles(Path.Combine(Store, "bags")).Select(Path.GetFileName));
        Assert.DoesNotContain(Directory.GetFiles(Path.Combine(Store, "overviews")),
            file => file.Contains(replaced) || file.Contains(Row("a.tif").Slide));
    }

    [Fact]
    public void A_slide_that_cannot_be_reached_keeps_its_bag()
    {
        Directory.CreateDirectory(PathOf("mount"));
        File.Move(zoo.Good(), PathOf("mount", "good.tif"));
        File.CreateSymbolicLink(SlideOf("late.tif"), PathOf("mount", "good.tif"));
        Extract();
        Directory.Move(PathOf("mount"), PathOf("away"));

        var summary = Extract(job => job with { Retry = new() { MaxAttempts = 1 } });

        Assert.Equal((1, 1), (summary.Kept, summary.Unreachable));
        Assert.NotEmpty(Row("late.tif").BagSha256);
    }

    [Fact]
    public void A_mended_copy_is_looked_at_again_and_a_changed_bag_is_in_no_cohort()
    {
        var damaged = zoo.DamagedPixels();
        Extract();
        Assert.Equal(0, Row(Path.GetFileName(damaged)).TilesInBag);
        var digest = Row(Path.GetFileName(damaged));
        File.SetLastWriteTimeUtc(damaged, DateTime.UnixEpoch);

        Extract();

        Assert.NotEqual(digest.Examined, Row(Path.GetFileName(damaged)).Examined);

        zoo.Good();
        Extract();
        File.AppendAllText(Path.Combine(Store, "bags", Row("good.tif").Slide + ".h5"), "x");
        using var store = SlideStore.OpenForReading(Store);
        Assert.ThrowsCode(ErrorCodes.StoreUnusable, () => store.Freeze("c", withWarnings: true, TimeProvider.System));
    }

    [Fact]
    public void Regions_that_cannot_be_read_refuse_their_slide_and_no_other()
    {
        zoo.Good();
        zoo.ThirdLevels();
        Directory.CreateDirectory(PathOf("regions"));
        File.WriteAllText(PathOf("regions", "good.geojson"), "{");

        var summary = Extract(job => job with { RegionFolder = PathOf("regions") });

        Assert.Equal((1, 1), (summary.Made, summary.Refused));
        Assert.Equal(FindingCodes.RegionsInvalid, Row("good.tif").Findings[0].Code);
    }

    [Fact]
    public void A_picture_of_a_label_is_not_opened_and_one_that_is_refused_is_shown_only_with_names()
    {
        File.Move(new PixelZoo(Slides).Jpeg(), SlideOf("H19-12_label.jpg"));
        new PixelZoo(Slides).Strips();

        Extract();

        Assert.Equal(FindingCodes.LabelPicture, Row("H19-12_label.jpg").Findings[0].Code);
        Assert.Empty(Directory.GetFiles(Path.Combine(Store, "overviews")));
        var refused = Row("strips.tif").Slide;
        Assert.Equal([refused + ".jpg", refused + ".mask.png"],
            Directory.GetFiles(Path.Combine(Store, "private", "overviews")).Select(Path.GetFileName).Order());
    }

    [Fact]
    public void Stains_are_normalised_where_the_contract_says_so_and_a_slide_without_two_is_refused()
    {
        zoo.Good();
        Extract();
        var plain = Bag("good.tif");
        Directory.Delete(Store, recursive: true);
        new PixelZoo(Slides).Grey();
        Contract = Contract with { NormaliseTo = StainMatrix.Reference };

        Extract(job => job with { MicronsPerPixel = 0.5 });

        var normalised = Bag("good.tif");
        Assert.Equal(plain.Coordinates, normalised.Coordinates);
        Assert.NotEqual(plain.Features.ToArray(), normalised.Features.ToArray());
        Assert.Contains("macenko", normalised.Contract.Preprocessing);
        Assert.Contains(Row("grey.tif").Findings, finding => finding.Code == FindingCodes.StainUnknown);
    }

    [Fact]
    public void The_time_to_expect_is_known_before_the_first_slide_is_finished()
    {
        zoo.Good();
        var reports = new Reports();
        Contract = Contract with { TileSize = 32 };

        Extract(job => job with { Progress = reports });

        Assert.Equal(0, reports.First(report => report.Left > TimeSpan.Zero).SlidesDone);
    }

    private sealed class Reports : List<Lamella.Pathology.ExtractionProgress>, IProgress<Lamella.Pathology.ExtractionProgress>
    {
        public void Report(Lamella.Pathology.ExtractionProgress value) => Add(value);
    }

    private sealed class StopAfter(int slides, CancellationTokenSource stop) : IProgress<Lamella.Pathology.ExtractionProgress>
    {
        public void Report(Lamella.Pathology.ExtractionProgress value)
        {
            if (value.SlidesDone >= slides)
                stop.Cancel();
        }
    }
}
