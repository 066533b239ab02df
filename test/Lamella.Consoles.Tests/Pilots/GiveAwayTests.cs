using System.Text.RegularExpressions;
using Lamella.Simulation;

namespace Lamella.Consoles.Tests;

/// <summary>A pilot's model for outsiders depends on its patients only through bounded sums, and has a budget.</summary>
[Trait("Tier", "long")]
public sealed class GiveAwayTests : ProjectTests
{
    private static readonly List<int> All = [.. Enumerable.Range(0, Patients)];

    private string Given => Path.Combine(Pilot, "give-away");

    [Fact]
    public async Task With_the_same_noise_a_changed_patient_changes_only_the_weights()
    {
        var first = await GiveWithFixedNoiseAsync("first", "K-000,61,yes,rare");

        // Her id and her rare code are in no sum.
        var unseen = await GiveWithFixedNoiseAsync("unseen", "A-999,61,yes,unique");
        var changed = await GiveWithFixedNoiseAsync("changed", "K-000,97,no,unique");

        Assert.Equal(first, unseen);
        Assert.NotEqual(first["model.safetensors"], changed["model.safetensors"]);
        Assert.Equal(first["protocol.json"], changed["protocol.json"]);
        Assert.All([PassportFolder.Facts, "card.html"], file => Assert.Equal(RemoveHashes(first[file]), RemoveHashes(changed[file])));
        Assert.DoesNotContain(first.Values, text => text.Contains("rare"));

        static string RemoveHashes(string text) => Regex.Replace(text, "[0-9a-f]{64}", "");
    }

    [Fact]
    public async Task Its_noise_is_secret_and_the_studies_of_a_project_share_a_budget()
    {
        WriteTable(Table, "patient,age,response,relapse", All, patient => $"{DescribePatient(patient)},{Answer(patient % 3 == 0)}");
        WriteBags("features", All);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        await RunPilotAsync("features", "--outcome", "relapse", "--predictors", "age");
        var relapse = Path.Combine(Pilot, "studies", "relapse");
        var weights = Path.Combine(Given, "model.safetensors");

        Assert.Equal(0, (await GiveAsync(Pilot)).Exit);
        var first = File.ReadAllBytes(weights);
        Directory.Delete(Given, recursive: true);
        await GiveAsync(Pilot);
        Assert.Equal(first, File.ReadAllBytes(weights));

        // Epsilon 8 and 4.9 together are 10.
        var refusal = await GiveAsync(relapse, "--epsilon", "8");
        Assert.Contains("--epsilon 4.9", refusal.Errors);
        Assert.Equal(0, (await GiveAsync(relapse, "--epsilon", "4.9")).Exit);
        Assert.Contains(ErrorCodes.BudgetSpent, (await GiveAsync(Pilot, "--epsilon", "3")).Errors);
        Assert.Equal(first, File.ReadAllBytes(weights));

        File.Delete(Path.Combine(Pilot, "give-away.json"));
        await GiveAsync(Pilot);
        Assert.NotEqual(first, File.ReadAllBytes(weights));

        string[] data = ["--slides", PathOf("features"), "--table", Table];
        var output = await RunAsync(typed: null, ["predict", Given, .. data, "--out", PathOf("predicted")]);
        Assert.True(File.Exists(PathOf("predicted", "predictions.csv")), output);
        Assert.Equal(Patients, ReadRows(PathOf("predicted", "predictions.csv")).Count);
    }

    [Fact]
    public async Task Neither_a_title_nor_other_ids_bring_a_second_model()
    {
        WriteTable(Table, "patient,age,response", All, DescribePatient);
        WriteBags("features", All);
        await RunPilotAsync("features", "--outcome", "response", "--predictors", "age");
        await GiveAsync(Pilot);
        var weights = Path.Combine(Given, "model.safetensors");
        var first = File.ReadAllBytes(weights);
        var record = Path.Combine(Pilot, "give-away.json");
        var booked = File.ReadAllText(record);

        var protocol = Path.Combine(Pilot, "study.yaml");
        File.WriteAllText(protocol, Regex.Replace(File.ReadAllText(protocol), "(?m)^title:.*", "title: Another title"));
        await RunPilotAsync("features");
        Directory.Delete(Given, recursive: true);
        Assert.Equal(0, (await GiveAsync(Pilot)).Exit);
        Assert.Equal(first, File.ReadAllBytes(weights));

        // The same slides, under ids that have nothing in common with the first ones.
        foreach (var (patient, file) in Directory.GetFiles(PathOf("features")).Order(StringComparer.Ordinal).Index())
            File.Move(file, PathOf("features", $"Z{Patients - patient:000}{Path.GetExtension(file)}"));
        WriteTable(Table, "patient,age,response", All,
            patient => DescribePatient(patient).Replace(IdOf(patient), $"Z{Patients - patient:000}"));
        await RunPilotAsync("features");
        Assert.Contains("replace the model in the folder give-away", (await GiveAsync(Pilot)).Errors);
        Assert.Equal(first, File.ReadAllBytes(weights));
        Assert.Equal(booked, File.ReadAllText(record));

        File.WriteAllText(record, """{"models":null}""");
        Assert.Contains("is damaged", (await GiveAsync(Pilot)).Errors);
    }

    [Fact]
    public void A_patient_is_followed_through_spellings_ids_and_slides()
    {
        static GivenEntry Book(string id, params string[] slides) => new("study", Epsilon: 4, [id]) { Slides = { [id] = slides } };
        double FindLeft(params GivenEntry[] earlier) => new GivenRecord([.. earlier]).FindLeft(Book("b-7", "new").ListNames());

        var ofOne = FindLeft(Book("b-7"));

        Assert.Equal(10, FindLeft(Book("b-8", "old")));
        Assert.InRange(ofOne, 8, 9);
        Assert.Equal(ofOne, FindLeft(Book("B007")));
        Assert.Equal(ofOne, FindLeft(Book("a-1", "new")));
        Assert.Equal(FindLeft(Book("b-7"), Book("b-7")), FindLeft(Book("a-1", "old"), Book("b-7", "old")));
    }

    [Fact]
    public async Task An_outsider_validates_a_survival_model_and_cannot_use_another_coding()
    {
        const string Header = "patient,smoker,months,death";
        var own = Enumerable.Range(0, 200).ToList();
        var others = Enumerable.Range(200, 60).ToList();
        static string Describe(int patient, int firstCode) =>
            $"{IdOf(patient)},{firstCode + (patient / 2 % 2)},{5 + (patient * 7 % 31) + (20 * (patient % 2))},{Math.Sign(patient % 5)}";
        WriteTable(Table, Header, own, patient => Describe(patient, firstCode: 0));
        WriteBags("features", own);
        await RunPilotAsync("features", "--time", "months", "--event", "death", "--predictors", "smoker");
        await GiveAsync(Pilot);
        WriteBags("others", others);
        Task<string> ValidateAsync(int firstCode)
        {
            WriteTable(PathOf("others.csv"), Header, others, patient => Describe(patient, firstCode));
            string[] data = ["--slides", PathOf("others"), "--table", PathOf("others.csv")];
            return RunAsync(typed: null, ["validate", Given, .. data, "--out", PathOf($"tested-{firstCode}")]);
        }

        Assert.Equal<string>(["0", "1"], PassportFolder.Open(Given).ReadProtocol().Dictionary[0].Codes);
        Assert.Contains("C-index 0.", await ValidateAsync(firstCode: 0));
        Assert.DoesNotContain("C-index 0.", await ValidateAsync(firstCode: 1));
    }

    private static async Task<(int Exit, string Errors)> GiveAsync(params string[] words)
    {
        using var output = new StringWriter();
        System.CommandLine.RootCommand verbs = [GiveVerb.Create()];
        var exit = await CommandRunner.RunAsync(verbs, ["give", .. words], output, output, CancellationToken.None);
        return (exit, output.ToString());
    }

    /// <returns>The text of each file.</returns>
    private async Task<Dictionary<string, string>> GiveWithFixedNoiseAsync(string name, string firstRow)
    {
        var table = PathOf($"{name}.csv");
        string Describe(int patient) => patient == 0 ? firstRow : $"{DescribePatient(patient)},{(patient % 3 == 0 ? "left" : "right")}";
        WriteTable(table, "patient,age,response,side", All, Describe);
        WriteBags(name, All, name: patient => patient == 0 ? firstRow.Split(',')[0] : IdOf(patient));
        var pilot = PathOf($"{name}-pilot");
        await RunAsync(typed: null, "pilot", PathOf(name), table, "--out", pilot, "--outcome", "response", "--predictors", "age,side");

        var folder = PilotProject.FindStudyAround(pilot)!;
        var study = Study.LoadResults(folder.Results, folder.FindData()).WithSlidesOf(folder.Results);
        var model = new GivenModel(study, epsilon: 8, new byte[DrawSource.SecretBytes]);
        var given = PathOf($"{name}-given");
        GivenPassport.Write(given, model.Protocol, model.Train(CancellationToken.None), model.Features);
        return Directory.GetFiles(given).ToDictionary(file => Path.GetFileName(file), file => File.ReadAllText(file, Encoding.Latin1));
    }
}
