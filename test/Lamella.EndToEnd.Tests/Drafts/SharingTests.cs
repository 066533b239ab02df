using System.Text.RegularExpressions;

namespace Lamella.EndToEnd.Tests;

public sealed class SharingTests : FolderTests
{
    private static readonly string[] Hospitals = ["ash", "oak", "yew"];

    [Fact]
    public void An_own_study_keeps_its_small_counts_for_its_members()
    {
        var rows = Enumerable.Range(0, 60).Select(i => $"P{i},{(i < 2 ? "" : $"{40 + (i * 7 % 37)}")},{i % 3 / 2}");

        var report = Simulate(rows.Prepend("patient,age,response"));

        Assert.DoesNotContain("2 (3 %)", report);
        Assert.Contains("\"age, missing\",1 to 4", File.ReadAllText(PathOf("results", "patients.csv")));
        Assert.Contains("2 (3 %)", File.ReadAllText(PathOf("results", FileAudiences.MembersReport)));
        Assert.Contains(ModelRiskTexts.OnlyMembers, File.ReadAllText(PathOf("results", "passport", PassportFolder.Card)));
    }

    [Fact]
    public void No_public_file_of_an_own_study_has_the_day_of_a_death()
    {
        // Each day has five digits, and so is no other number of the report.
        var days = Enumerable.Range(0, 70).Select(i => 10_007 + (i * 29 % 70 * 131)).ToList();
        var rows = days.Select((day, i) => $"P{i},{40 + (day % 37)},{day},{(i % 4 == 0 ? 0 : 1)}");
        File.WriteAllLines(PathOf("table.csv"), rows.Prepend("patient,age,days,death"));
        var deaths = days.Where((_, i) => i % 4 != 0).Select(day => $"{day}").ToList();
        IEnumerable<string> ListDeaths(string file) => Regex.Split(File.ReadAllText(file), @"[^\w.]").Intersect(deaths);

        SimulateTable("--time", "days", "--event", "death");

        var offered = File.ReadAllText(PathOf("results", SharingNote.FileName)).Split("## ")[1];
        var names = Regex.Matches(offered, "(?m)^- `(.+)`").Select(item => item.Groups[1].Value).ToList();
        var files = names.Except(["figures"]).Select(name => PathOf("results", name));
        Assert.Contains("survival.csv", names);
        Assert.All(files.Concat(Directory.GetFiles(PathOf("results", "figures"), "*.svg")), file => Assert.Empty(ListDeaths(file)));
        Assert.True(File.ReadLines(PathOf("results", "survival.csv")).Count() > 6);
        Assert.Equal(deaths.Order(), ListDeaths(PathOf("results", FileAudiences.MembersFindings)).Order());
    }

    [Fact]
    public void An_own_study_with_a_rare_outcome_has_no_public_file()
    {
        var rows = Enumerable.Range(0, 60).Select(i => $"P{i},{40 + (i * 7 % 37)},{(i % 15 == 0 ? 1 : 0)}");

        var report = Simulate(rows.Prepend("patient,age,response"));

        Assert.Contains("for members only", report);
        Assert.DoesNotContain("- `", File.ReadAllText(PathOf("results", SharingNote.FileName)).Split("## ")[1]);
    }

    [Fact]
    public void A_name_that_looks_like_markup_stays_text()
    {
        var rows = Enumerable.Range(0, 60).Select(i => $"P{i},{40 + (i * 7 % 37)},{(i < 2 ? "" : $"{i % 7}.5")},{i % 3 / 2}");

        var report = Simulate(rows.Prepend("patient,age,<b>size</b> [a](b) *mm*,response"));

        var files = Directory.GetFiles(PathOf("results"), "*.md", SearchOption.AllDirectories);
        Assert.All(files, file => Assert.DoesNotMatch(@"<b>|\[a\]|\*mm\*", File.ReadAllText(file)));
        Assert.Contains("&lt;b&gt;size&lt;/b&gt; [a](b) *mm*", report);
    }

    [Fact]
    public void A_small_part_of_a_test_set_is_not_public_and_its_rare_outcome_is_a_range()
    {
        // Ash and Oak hold out 12 patients each, and Yew 2. None of them has responded.
        var rows = from hospital in Hospitals
                   from i in Enumerable.Range(0, hospital == "yew" ? 32 : 42)
                   select $"{hospital}{i},{hospital},{40 + (i * 7 % 37)},{(i < 30 ? $"train,{i % 3 / 2}" : "test,0")}";

        var report = Simulate(rows.Prepend("patient,hospital,age,split,response"), "--site", "hospital");

        var ofYew = System.Xml.Linq.XDocument.Parse(report).Descendants("tr").First(row => row.Elements().First().Value == "yew");
        Assert.Equal(["yew", "trains", "withheld", "30", "withheld"], ofYew.Elements().Select(cell => cell.Value));
        Assert.Contains("response: 1,30 (33 %),0 to 4", File.ReadAllText(PathOf("results", "patients.csv")));
        Assert.DoesNotMatch("same class|32 of 116", report);
    }

    [Fact]
    public void A_private_simulation_has_no_table_of_patients_like_the_study_that_it_rehearses()
    {
        var rows = from hospital in Hospitals.Zip([50, 40, 2])
                   from i in Enumerable.Range(0, hospital.Second)
                   select $"{hospital.First}{i},{hospital.First},{40 + (i * 7 % 37)},{i % 2}";

        var report = Simulate(rows.Prepend("patient,hospital,age,response"), "--site", "hospital", "--epsilon", "5");

        Assert.False(File.Exists(PathOf("results", "patients.csv")));
        Assert.DoesNotContain("patients.csv", report);
    }

    [Fact]
    public void A_private_figure_of_a_tiny_external_hospital_is_called_noise_beside_that_of_the_others()
    {
        var rows = from hospital in Hospitals.Zip([200, 200, 8])
                   from i in Enumerable.Range(0, hospital.Second)
                   select $"{hospital.First}{i},{hospital.First},{40 + (i * 7 % 37) + (15 * (i % 2))},{i % 2}";

        var report = Simulate(rows.Prepend("patient,hospital,age,response"), "--site", "hospital", "--external", "yew", "--epsilon", "8");

        Assert.Contains("This figure is mostly noise. At the training hospitals, it is 0.", report);
        Assert.DoesNotContain("of 100 pairs", report);
    }

    [Fact]
    public void A_number_that_all_patients_of_a_hospital_share_is_withheld()
    {
        var rows = from hospital in Hospitals
                   from i in Enumerable.Range(0, 30)
                   select $"{hospital}{i},{hospital},{40 + (i * 7 % 37)},{(hospital == "yew" ? 7.5 : 1.5 * (i * 11 % 29))}";

        Simulate(rows.Prepend("patient,hospital,age,response"), "--site", "hospital", "--external", "yew");

        Assert.Matches("response, mean.*,withheld", File.ReadAllText(PathOf("results", "patients.csv")));
        var ofYew = PassportFolder.Open(PathOf("results", "passport")).Passport.Results.Where(result => result.Scope == "site:yew");
        Assert.Equal([null, null], ofYew.Select(result => result.Value));
    }

    private string Simulate(IEnumerable<string> table, params string[] options)
    {
        File.WriteAllLines(PathOf("table.csv"), table);
        return SimulateTable(["--outcome", "response", .. options]);
    }

    private string SimulateTable(params string[] options)
    {
        var study = new DraftedStudy(Cli.Commands.All, PathOf("study.yaml"), Folder);
        study.Draft(["--table", PathOf("table.csv"), .. options]);
        var run = study.Run("simulate", study.File, "--data", Folder, "--out", PathOf("results"), "--set", "reporting.bootstrap=20");
        Assert.True(run.Exit == 0, run.Output);
        return File.ReadAllText(PathOf("results", ReportWriter.FileName));
    }
}
