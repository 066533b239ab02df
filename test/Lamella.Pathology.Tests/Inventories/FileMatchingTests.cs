namespace Lamella.Pathology.Tests;

/// <summary>The one rule that gives slides and bags their patients.</summary>
public sealed class FileMatchingTests : FolderTests
{
    [Theory]
    [InlineData("LU-20417", "lu-20417.svs")]
    [InlineData("LU-20417", "2024 LU-20417_A1 (HE).ndpi")]
    [InlineData("LU-20417", "lu_20417.h5")]
    [InlineData("LU-20417", "LU20417HE.svs")]
    [InlineData("LU-20417", "LU-20417/block 2/HE.svs")]
    [InlineData("H417/24", "H417_24.svs")]
    [InlineData("20417", "\u60a3\u800520417\u5207\u7247.svs")]
    [InlineData("20417", "00020417_HE.svs")]
    [InlineData("Jo\u00e3o-17", "JOA\u0303O-17_b.pt")]
    [InlineData("Gie\u00dfen-17", "GIESSEN-17.svs")]
    [InlineData("\u0130ZM-204", "izm-204.svs")]
    [InlineData("\u0130ZM-204", "i\u0307zm-204.svs")]
    [InlineData("D\u0131\u015f-204", "DI\u015e-204.svs")]
    [InlineData("417", "Patient 417 HE.svs")]
    [InlineData("17", "17_HE.npy")]
    [InlineData("K4", "K4 - 2021-03-04 10.15.22.ndpi")]
    [InlineData("K4", "HE K4_B2.tif")]
    [InlineData("K4", "K4/HE.tif")]
    public void An_id_is_found_in_any_spelling_and_with_text_around_it(string id, string file) =>
        Assert.Equal([id], Match($"patient\n{id}\nLU-99999", file));

    [Theory]
    [InlineData("LU-20417", "LU-204170.svs")]
    [InlineData("LU-20417", "FLU-20417.svs")]
    [InlineData("20417", "a3f20417c9.svs")]
    [InlineData("17", "17-03-2024 scan.svs")]
    [InlineData("17", "Silva_17.svs")]
    [InlineData("17", "17/HE.svs")]
    [InlineData("A1", "H24-977_A1_HE.svs")]
    public void An_id_inside_another_word_a_date_or_the_number_of_a_batch_does_not_count(string id, string file) =>
        Assert.Equal([InventoryReasons.NoRow], Match($"patient\n{id}\nLU-99999", file));

    [Theory]
    [InlineData("K-100 K-200", "K-100 and K-200.svs")]
    [InlineData("K-100 K-200", "K-100/K-200.svs")]
    [InlineData("K-100 K-100-2", "K-100_2.svs")]
    [InlineData("Ab-100 aB-100", "AB-100.svs")]
    [InlineData("17 2", "17_2.svs")]
    [InlineData("K4 K17", "K4_K17.svs")]
    [InlineData("K4 K17", "K17_K4.svs")]
    [InlineData("A1 A5", "A5/HE_A1.svs")]
    [InlineData("A1 A5", "A5/A1/HE.svs")]
    public void A_file_that_fits_two_patients_gets_neither(string ids, string file) =>
        Assert.Equal([InventoryReasons.TwoOwners], Match($"patient\n{ids.Replace(' ', '\n')}", file));

    [Fact]
    public void Ids_that_differ_only_in_letter_case_keep_their_own_files() =>
        Assert.Equal(["Ab-100", "aB-100"], Match("patient\nAb-100\naB-100", "Ab-100.svs", "aB-100.svs"));

    [Fact]
    public void Other_zeros_do_not_add_a_strangers_file_to_a_patient_who_has_her_own() =>
        Assert.Equal(["K-107", InventoryReasons.NoRow], Match("patient\nK-107\nK-108", "K-107.svs", "K-00107.svs"));

    [Fact]
    public void A_column_says_which_slides_are_meant_and_text_around_its_name_counts_only_without_a_better_file()
    {
        var found = Match("patient,slide\nA,S-100\nB,S-200.svs", "s-100.h5", "S-100_Ki67.h5", "S-200_features.h5");

        Assert.Equal(["A", InventoryReasons.NoRow, "B"], found);
    }

    [Fact]
    public void A_column_that_gives_a_patient_a_file_with_anothers_id_is_questioned()
    {
        var rows = Enumerable.Range(101, 6).Select(i => $"K-{i},K-{i}.svs").Append("K-107,K-108_b.svs").Append("K-108,K-108.svs");
        string[] files = [.. rows.Select(row => row.Split(',')[1])];

        var found = Match($"patient,slide\n{string.Join('\n', rows)}", files);

        Assert.Equal(["K-106", InventoryReasons.TwoOwners, "K-108"], found[^3..]);
    }

    [Fact]
    public void An_owner_settles_a_file_and_must_be_in_the_table()
    {
        NamedFile[] files = [new("K-100_K-200.svs", "/K-100_K-200.svs", [])];
        SlidePatients Read(string owner) => SlidePatients.Read(new TableMap(Write("patient\nK-100\nK-200"), ""), slideColumn: null,
            new Dictionary<string, string> { ["K-100_K-200.svs"] = owner });

        Assert.Equal("K-200", Read("K-200").Match(files[0]).Link?.Patient);
        Assert.Equal(InventoryReasons.NoOwner, Read("none").Match(files[0]).Describe("").Reason);
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Read("K-300").RequireKnownOwners(files), "K-300");
    }

    /// <summary>Removing any row must leave every other patient her files, or else the table with that row is refused.</summary>
    [Fact]
    public void In_isolation_no_row_changes_the_files_of_another()
    {
        string[] pool = ["K-1", "K-01", "k-1", "K-1-2", "K-10", "K-10-2", "K10", "2", "17", "K-100", "K-100A"];
        string[] tails = ["", "_HE", "_2", "-2", "A", " K-10"];
        var accepted = 0;
        for (var seed = 0UL; seed < 300; seed++)
        {
            var random = new RandomStream(seed, "", "isolation", 0);
            var ids = new List<string>();
            var names = new List<string>();
            for (var i = 0; i < 3; i++)
            {
                ids.Add(pool[random.NextInt(pool.Length)]);
                names.Add(pool[random.NextInt(pool.Length)] + tails[random.NextInt(tails.Length)] + ".h5");
            }

            var files = names.Distinct().Select(name => NamedFile.OfBag(".", name)).ToList();
            var whole = MatchInIsolation(ids, files);
            var fewer = MatchInIsolation([.. ids.Where(id => id != ids[0]).Append("nobody")], files);
            if (whole.Concat(fewer).Any(match => !match.Claims.IsEmpty))
                continue;

            accepted++;
            var expected = whole.Select(match => match.Link?.Patient == ids[0] ? null : match.Link?.Patient);
            Assert.Equal(expected, fewer.Select(match => match.Link?.Patient));
        }

        Assert.InRange(accepted, 100, 290);
    }

    [Fact]
    public void In_isolation_a_row_that_gets_no_file_takes_none_from_a_short_id()
    {
        string[] names = ["K4.h5", "K4_LU020.h5", "LU-020.h5"];

        var found = MatchInIsolation(["K4", "LU-020"], [.. names.Select(name => NamedFile.OfBag(".", name))]);

        Assert.Equal(["K4", "K4", "LU-020"], found.Select(match => match.Link?.Patient));
    }

    private List<FileMatch> MatchInIsolation(List<string> ids, List<NamedFile> files)
    {
        var table = SlidePatients.Read(Write($"patient\n{string.Join('\n', ids)}")).With(slideColumn: null, files);
        return files.ConvertAll(table.MatchInIsolation);
    }

    /// <returns>Each file's patient, or why it has none.</returns>
    private List<string> Match(string table, params string[] files)
    {
        var named = files.Select(file => new NamedFile(file, "/scans/" + file, [])).ToList();
        var links = SlideColumnChoice.ForSlides([SlidePatients.Read(Write(table))], named, new Dictionary<string, string>());
        return [.. named.Select(file => links.Match(file).Describe(file.Path)).Select(file => file.IsUsed ? file.Patient : file.Reason)];
    }

    private string Write(string table)
    {
        File.WriteAllText(PathOf("table.csv"), table + "\n");
        return PathOf("table.csv");
    }
}
