using System.Text.RegularExpressions;

namespace Lamella.Consoles.Tests;

public sealed class HospitalTests : ConsoleTests
{
    [Fact]
    public async Task The_form_asks_for_the_codes_of_the_chosen_columns_and_shows_no_patient()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        async Task<string> SaveAsync(string grade) => (await steward.SendAsync($"{Study}/map?table=export.csv", $"{Study}/map",
            ("patient", "Fallnummer"), ("column age", "Alter"), ("column grade", grade), ("column response", "Ansprechen"),
            ("code 0 2 age", "?"), ("column training or test", "Gruppe"))).Page;

        var (none, wrong, page) = (await SaveAsync(""), await SaveAsync("Name"), await SaveAsync("Grad"));
        await MatchAsync(steward);

        Assert.Contains("No column is chosen for grade.", none);
        Assert.Contains("Name differs for every patient", wrong);
        Assert.Contains("One more step", page);
        Assert.Contains("Alter is chosen for age and for grade.", await SaveAsync("Alter"));
        Assert.Matches(@"(?s)>ja\s*</label>.*?<option value=""=yes"" selected", page);
        Assert.DoesNotMatch("F-0|Name 1|Smith", wrong + page + await steward.ReadAsync("/jobs"));
        Assert.Contains("48 patients: 36 patients for training and 12 patients for testing", await steward.ReadAsync(Study));
        Assert.Contains("grade: {1: G1, 2: G2, 3: G3}", await File.ReadAllTextAsync(Directory.GetFiles(PathOf("north", "maps")).Single()));
        Assert.Contains("<option value=\"=G3\" selected", await steward.ReadAsync($"{Study}/map?table=export.csv"));
        await File.WriteAllTextAsync(PathOf("data", "export.csv"), "id;age\na;1\nb;2\n");
        Assert.Contains("export.csv has 2 rows", await steward.ReadAsync($"{Study}/map?table=export.csv"));
        Assert.Contains("has no '../north/policy.yaml'", await steward.ReadAsync($"{Study}/map?table=../north/policy.yaml"));
    }

    [Theory]
    [InlineData("1/12", "age: {divideBy: 12}")]
    [InlineData("confirmed", "confirmed: [age]")]
    public async Task Ages_in_months_cannot_be_approved_until_the_form_has_an_answer(string answer, string line)
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var table = PathOf("data", "export.csv");
        await File.WriteAllTextAsync(table, System.Text.RegularExpressions.Regex.Replace(await File.ReadAllTextAsync(table), @"(\d+),5",
            age => $"{12 * int.Parse(age.Groups[1].Value)}"));
        await MatchAsync(steward);

        Assert.Matches("(?s)12 times too large.*probably in months.*Answer in the form", await steward.ReadAsync(Study));
        Assert.Contains("Divide by 12", await steward.ReadAsync($"{Study}/map?table=export.csv"));
        Assert.Contains(ErrorCodes.DataDoubtful, (await Assert.ThrowsAsync<InvalidOperationException>(() => Terminal.DoAsync(
            "site", "review", Site.FullName, "small", "--cohort", $"small-{Study.Split('/')[^1][..6]}", "--out", PathOf("dossier"))))
                .Message);
        await MatchAsync(steward, ("unit 2 age", answer));

        Assert.Contains("Approve and sign", await steward.ReadAsync(Study));
        Assert.Contains(line, await File.ReadAllTextAsync(Directory.GetFiles(PathOf("north", "maps")).Single()));
    }

    [Fact]
    public async Task Cases_of_one_person_cannot_be_approved_until_the_steward_answers_and_the_coordinator_learns_nothing()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        var table = PathOf("data", "export.csv");

        // The outcome repeats every seven rows, and so do each name and age within a group of 14.
        await File.WriteAllTextAsync(table, System.Text.RegularExpressions.Regex.Replace(await File.ReadAllTextAsync(table),
            @"Name (\d+);[^;]*", cells =>
            {
                var row = int.Parse(cells.Groups[1].Value);
                var person = (row / 14 * 7) + (row % 7);
                return $"Name {person};{35 + (2 * person)},5";
            }));
        await MatchAsync(steward);
        var cohort = $"small-{Study.Split('/')[^1][..6]}";
        var check = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Terminal.DoAsync("site", "check", Site.FullName, "small", "--cohort", cohort));
        var review = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Terminal.DoAsync("site", "review", Site.FullName, "small", "--cohort", cohort, "--out", PathOf("dossier")));
        await Terminal.DoAsync("site", "roster", Site.FullName, "small", "--cohort", cohort);

        Assert.Matches("(?s)may be one person.*Answer in the form", await steward.ReadAsync(Study));
        Assert.Matches("(?s)Used: 48 patients.*LML2009", check.Message);
        Assert.DoesNotMatch("F-0|Sent to the coordinator", check.Message);
        Assert.Contains(ErrorCodes.InventoryDoubtful, review.Message);
        Assert.Single(Directory.GetFiles(Site.FullName, "inventory.csv", SearchOption.AllDirectories));
        Assert.Contains("The data are right as they are", await steward.ReadAsync($"{Study}/map?table=export.csv"));
        await MatchAsync(steward, ("check patient-ids", "The data are right as they are"));

        Assert.Matches("(?s)may be one person.*Approve and sign", await steward.ReadAsync(Study));
        Assert.DoesNotContain("LML2009", await Terminal.DoAsync("study", "status", "small", "--at", CoordinatorFolder));
    }

    [Fact]
    public async Task A_steward_reads_beside_the_signature_that_withdrawals_may_be_lost_until_they_are_confirmed()
    {
        const string Warning = "withdrawn consent may be included again";
        var north = new SiteId("north");
        await StopSiteAsync();
        Directory.Delete(Site.FullName, recursive: true);
        await Coordinator.AdmitAsync(north, await Terminal.JoinAsync(Site.FullName, Coordinator.Invite(north, replace: true).Code));
        OpenPolicy.Write(Site.Policy);
        await StartSiteAsync();
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await Eventually.HoldsAsync(async () => (await steward.ReadAsync("/")).Contains(Warning));
        await MatchAsync(steward);

        Assert.Matches($"(?s){Warning}.*Approve and sign", await steward.ReadAsync(Study));
        await Terminal.DoAsync("site", "confirm-withdrawals", Site.FullName, "--by", "Steward");
        Assert.DoesNotContain(Warning, await steward.ReadAsync(Study));
    }

    [Fact]
    public async Task An_unreadable_newest_table_spoils_neither_the_study_page_nor_another_table()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await File.WriteAllTextAsync(PathOf("data", "newest.xlsx"), "");
        File.SetLastWriteTimeUtc(PathOf("data", "export.csv"), DateTime.UnixEpoch);

        Assert.Contains("Which data would the study use?", await steward.ReadAsync(Study));
        Assert.Contains("export.csv has 48 rows", await steward.ReadAsync($"{Study}/map?table=export.csv"));
        Assert.Matches("(?s)role=\"alert\".*newest.xlsx", await steward.ReadAsync($"{Study}/map?table=newest.xlsx"));
    }

    [Fact]
    public async Task Two_people_sign_when_the_policy_says_so_and_a_changed_policy_needs_a_new_dossier()
    {
        var console = await StartAsync(SiteConsole.Kind, null, ("second", "steward"));
        var (first, second, manager) =
            (await console.EnterAsync("steward"), await console.EnterAsync("second"), await console.EnterAsync("administrator"));
        async Task<string> ApproveAsync(ConsoleVisitor person) =>
            (await person.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"))).Page;
        await MatchAsync(first);
        var stale = await first.ReadFormAsync(Study, $"{Study}/approval");
        await manager.SendAsync("/policy", "/policy",
            ("policy", File.ReadAllText(Site.Policy).Replace("accounts: [\"*\"]", "accounts: [\"console:*\"], persons: 2")));

        Assert.Contains(ErrorCodes.ReviewOutdated, (await first.PostAsync($"{Study}/approval", stale)).Page);
        Assert.Contains("requires two data stewards", await second.ReadAsync(Study));
        await second.SendAsync(Study, $"{Study}/approval", ("until", "2999-01-31"));
        Assert.Contains("It replaces that of Test second", await ApproveAsync(first));
        Assert.Contains("has already approved, with account 'console:steward'", await ApproveAsync(first));
        Assert.Contains("Approved and signed", await ApproveAsync(second));
        await Eventually.HoldsAsync(() => Coordinator.State.Studies.Values.Single().Answers.Count == 1);
        var signed = Assert.IsType<StudyApproved>(Coordinator.State.Studies.Values.Single().Answers.Values.Single());
        Assert.Equal(("Test steward; Test second", "analyses exact-totals test-metrics"),
            (signed.Approver, string.Join(' ', signed.Metrics)));
    }

    [Fact]
    public async Task A_steward_decides_again_at_once_when_the_policy_allows_more()
    {
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");
        var manager = await console.EnterAsync("administrator");
        var open = PolicyReader.ReadOrThrow(Site.Policy);
        Task SaveAsync(SitePolicy policy) => manager.SendAsync("/policy", "/policy/choices",
            [.. PolicyFormTests.Fill(policy).SelectMany(field => field.Value.Select(value => (field.Key, value!)))]);
        await SaveAsync(open with { Metrics = open.Metrics.Remove("test-metrics") });
        await manager.SendAsync("/health", "/health/pause");
        await MatchAsync(steward);
        Assert.DoesNotContain("value=\"test-metrics\"", await steward.ReadAsync(Study));
        await steward.SendAsync(Study, $"{Study}/approval");

        await SaveAsync(open);

        Assert.Matches("(?s)Decide again.*value=\"test-metrics\"", await steward.ReadAsync(Study));
        Assert.Contains("Approved and signed", (await steward.SendAsync(Study, $"{Study}/approval", ("metrics", "test-metrics"))).Page);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task The_page_and_the_dossier_follow_the_answer()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        Assert.Contains("All members see, under each hospital's name, without masks", await steward.ReadAsync(Study));
        await steward.SendAsync(Study, $"{Study}/approval", ("until", "2999-01-31"), ("metrics", "training-loss"));

        await Eventually.HoldsAsync(async () => (await steward.ReadAsync(Study)).Contains("Test steward, until 1 Feb 2999"));
        Assert.Matches(@"(?s)Withheld</dt>\s*<dd>How well models predict the test patients</dd>", await steward.ReadAsync(Study));
        Assert.DoesNotContain("not approved", await steward.ReadAsync($"{Study}/dossier"));
        await steward.SendAsync(Study, $"{Study}/revocation", ("reason", "a test"));
        await Eventually.HoldsAsync(async () => (await steward.ReadAsync($"{Study}/dossier")).Contains("revoked, at north"));
    }

    [Fact]
    public async Task Console_dossier_and_terminal_open_with_the_same_page()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        string[] study = [Site.FullName, "small", "--cohort", $"small-{Study.Split('/')[^1][..6]}"];

        var inConsole = ReadBrief(await steward.ReadAsync(Study));
        var review = await Terminal.DoAsync(["site", "review", .. study, "--out", PathOf("dossier")]);
        var approval = await Terminal.DoAsync(
            ["site", "approve", .. study, "--by", "test", "--role", "steward", "--yes", "--dossier", review.Split('\n')[0]]);

        Assert.Matches(@"^Main risk .*\d+ %.* What is asked .* What you can choose ", inConsole);
        Assert.Equal(inConsole, ReadBrief(await File.ReadAllTextAsync(PathOf("dossier", DossierWriter.PageName))));
        Assert.All([review, approval], output => Assert.Contains(inConsole, JoinWords(output)));

        static string ReadBrief(string page) => JoinWords(Regex.Match(page, "(?s)<section[^>]* id=\"brief\".*?</section>").Value);

        static string JoinWords(string text) => Regex.Replace(text, @"(<[^>]*>|\s)+", " ").Trim();
    }

    [Fact]
    public async Task The_decision_opens_with_the_main_risk_and_counts_no_patient_who_withdrew_consent()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await MatchAsync(steward);
        Assert.Matches("(?s)Main risk.*this hospital's updates.*What is asked.*predicts response.*"
            + "Which data.*48 patients: age, grade and response.*What leaves.*"
            + "What members can learn.*the coordinator sees its model updates",
            Regex.Replace(await steward.ReadAsync(Study), "(?s)<details.*?</details>", ""));

        await steward.SendAsync("/patients", "/patients/withdrawal", ("patient", "F-001"), ("again", "F-001"), ("reason", "by letter"));
        await MatchAsync(steward);

        Assert.All([await steward.ReadAsync(Study), await steward.ReadAsync($"{Study}/dossier")], page =>
            Assert.Matches("(?s)^(?!.*(48|36) patients).*47 patients, not counting 1 who withdrew consent", page));
    }

    [Fact]
    public async Task The_address_of_a_refused_form_leads_to_its_page_and_the_activity_blames_no_coordinator()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");
        await steward.SendAsync("/patients", "/patients/withdrawal", ("patient", "X"), ("again", "X"), ("reason", "by letter"));

        Assert.Contains("<h1>Patients</h1>", await steward.ReadAsync("/patients/withdrawal"));
        Assert.Contains("Which data would the study use?", await steward.ReadAsync($"{Study}/approval"));
        Assert.Contains("Which data would the study use?", await steward.ReadAsync($"{Study}/map"));
        Assert.Contains("This page does not exist", await steward.ReadAsync("/patients/other"));
        Assert.Matches("(?s)Exclude a patient.*What it names was unknown", await steward.ReadAsync("/acts"));
    }

    [Fact]
    public async Task A_remedy_has_the_folder_of_this_site_and_of_no_other_program()
    {
        var steward = await (await StartAsync(SiteConsole.Kind)).EnterAsync("steward");

        Assert.Matches($"(?s)Ask the administrator to start it: <code>.*lamella site viewer {Site.FullName}",
            await steward.ReadAsync($"{Study}/roster"));
        Assert.Equal("./lamella coordinator invite FOLDER north, then ./lamella site egress verify '/a $1'",
            SiteConsole.Kind.FillFolder("./lamella coordinator invite FOLDER north, then ./lamella site egress verify FOLDER", "/a $1"));
    }

    [Fact]
    public async Task A_refused_policy_keeps_its_text_and_changes_nothing()
    {
        var manager = await (await StartAsync(SiteConsole.Kind)).EnterAsync("administrator");
        var (open, strict) = (File.ReadAllText(Site.Policy), OpenPolicy.Agreed);
        var stale = await manager.ReadFormAsync("/policy", "/policy");

        var (_, invalid) = await manager.SendAsync("/policy", "/policy", ("policy", open + "colour: </textarea>\n"));
        await manager.SendAsync("/policy", "/policy", ("policy", strict.ReplaceLineEndings("\r\n")));

        Assert.Matches(@"(?s)line \d+.*colour: </textarea>", invalid);
        Assert.Contains("has changed since you opened it", (await manager.PostAsync("/policy", stale, ("policy", strict + "#"))).Page);
        Assert.Contains("cannot switch the sandbox off", (await manager.SendAsync("/policy", "/policy", ("policy", open))).Page);
        Assert.Equal(strict, File.ReadAllText(Site.Policy));
    }

    [Fact]
    public async Task A_withdrawal_and_a_purge_leave_neither_patient_nor_study_in_the_console()
    {
        var console = await StartAsync(SiteConsole.Kind);
        var steward = await console.EnterAsync("steward");
        await StartViewerAsync();
        await MatchAsync(steward);
        await steward.SendAsync(Study, $"{Study}/approval");
        async Task<string> WithdrawAsync(string id, string? again = null) => (await steward.SendAsync("/patients", "/patients/withdrawal",
            ("patient", id), ("again", again ?? id), ("reason", "by letter"))).Page;

        Assert.Matches("(?s)The two ids differ.*0 patients excluded", await WithdrawAsync("F-008", "F-007"));
        Assert.Contains("1 patient excluded", await WithdrawAsync("F-007"));
        Assert.Contains("was excluded by Test steward", await WithdrawAsync("F-007"));
        Assert.Matches("(?s)has a patient with that id.*value=\"F-7\"", await WithdrawAsync("F-7"));
        await steward.SendAsync(Study, $"{Study}/revocation", ("reason", "a test"));
        Assert.Contains("are deleted here", (await steward.SendAsync(Study, $"{Study}/purge")).Page);
        Assert.DoesNotContain("F-0", console.ReadActs());
        Assert.Contains("\"account\":\"steward\",\"name\":\"Test steward\"", console.ReadActs());
    }
}
