using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using static Lamella.Consoles.Tests.IdentityProvider;

namespace Lamella.Consoles.Tests;

/// <summary>The hospital's console with an identity provider, which knows a steward, an administrator and a person of the ward.</summary>
public sealed partial class SignOnTests : ConsoleTests
{
    private const string SignIn = "/sign-in/provider", SignedOut = "<h1>Sign in</h1>", Sign = "Sign as";

    private IdentityProvider provider = null!;
    private RunningConsole console = null!;

    [Fact]
    public async Task An_approval_waits_with_what_was_typed_until_its_own_steward_has_signed_in_again()
    {
        await StartWithAsync(Standard);
        var steward = await EnterAsync("registry");
        Assert.Contains("Your roles do not allow this", await steward.OpenAsync("/people"));
        Assert.Contains("Single sign-on has failed", await steward.OpenAsync("/sign-in/provider/return?code=1&state=2"));
        Assert.DoesNotContain(Log.Messages, message => message.Number == 3001);
        await MatchAsync(steward.Visitor);
        await steward.OpenAsync(Study);

        await steward.PressAsync("Approve and sign", ("until", "2071-03-04"), ("metrics", "test-metrics"));
        Assert.Contains("Single sign-on has failed", await steward.ProveAsync(""));
        await steward.ClickAsync("Sign in again");
        Assert.Contains("this form is another person's", await steward.ProveAsync("it"));
        await steward.ClickAsync("Sign in again");
        Assert.Contains("Grade and response", await steward.ProveAsync("registry"));
        Assert.False(File.Exists(Site.Answers));

        Assert.Matches("(?s)Approved and signed.*2071", await steward.PressAsync(Sign));
        Assert.Contains("Staff of registry", await File.ReadAllTextAsync(Site.Answers));
        Assert.Contains(Button, await steward.PressAsync("Revoke and stop", ("reason", "The next person at this computer")));
    }

    [Theory, Trait("Tier", "long")]
    [InlineData(Entra, "Staff of registry", "The claim 'roles' has: nurses.")]
    [InlineData(Keycloak, "Staff of registry", "The claim 'groups' has: /nurses.")]
    [InlineData(Adfs, "registry@clinic.example", "unique_name, upn. The claim 'groups' has: nurses.")]
    public async Task A_recipe_gives_roles_signatures_a_reason_for_no_role_and_a_sign_out(string kind, string name, string reason)
    {
        await StartWithAsync(kind);
        var (steward, ward) = (await EnterAsync("registry"), await EnterAsync("ward"));

        Assert.Contains("no role in this console", await ward.OpenAsync(SignIn));
        Assert.Contains(reason, await (await EnterAsync("it")).OpenAsync("/people"));
        Assert.Contains(Log.Messages, message => message.Number == 3003 && message.Message.Contains(reason));
        await steward.OpenAsync(Study);
        await steward.PressAsync("Reject and sign", ("reason", "Kein \"Votum\" für <uns> & andere"));
        Assert.Contains($"{Sign} {name}", await steward.ProveAsync("registry"));
        Assert.Contains("Rejected:", await steward.PressAsync(Sign));
        Assert.Contains("You are signed out.", await steward.PressAsync("Sign out"));
        Assert.Contains(Button, await steward.OpenAsync(SignIn));
    }

    [Theory, Trait("Tier", "long")]
    [InlineData(Entra, "needs the claim auth_time")]
    [InlineData(Adfs, "must obey prompt=login")]
    public async Task An_open_session_at_the_provider_does_not_sign(string kind, string reason)
    {
        await StartWithAsync(kind);
        var steward = await EnterAsync("registry", age: 900);
        steward.Edit = address => address.Replace("&prompt=login", "").Replace("&max_age=0", "");

        var page = await AskForTokenAsync(steward);

        Assert.Contains("has not confirmed that you have just signed in", page);
        Assert.DoesNotContain(Sign, page);
        Assert.Contains(Log.Messages, message => message.Message.Contains(reason));
    }

    [Fact, Trait("Tier", "long")]
    public async Task A_token_that_is_dated_back_does_not_make_a_sign_in_new()
    {
        await StartWithAsync(Entra);
        var steward = await EnterAsync("registry");

        // To the console, both the sign-in and the token's time of issue are then three minutes old.
        Time.Ahead = TimeSpan.FromMinutes(3);
        await AskForTokenAsync(steward);
        Assert.Contains("has not confirmed that you have just signed in", await steward.ProveAsync("registry"));

        // A new sign-in counts although the token is older, and although the clocks differ by 20 seconds.
        await steward.ClickAsync("Sign in again");
        Assert.Contains(Sign, await steward.ProveAsync("registry", age: -160));
    }

    [Fact, Trait("Tier", "long")]
    public async Task A_proof_is_for_one_form_of_one_person_and_for_minutes()
    {
        await StartWithAsync(Keycloak);
        provider.SetGroups("registry", "data-stewards", "it");
        var steward = await EnterAsync("registry");
        await AskForTokenAsync(steward);
        await steward.ProveAsync("registry");
        var page = steward.Address.PathAndQuery;

        Assert.Contains("This form has expired", await (await EnterAsync("it")).OpenAsync(page));
        Assert.Contains(Button, await steward.PressAsync(Sign, ("days", "1")));
        await steward.OpenAsync(page);
        Time.Ahead = TimeSpan.FromMinutes(6);
        Assert.Contains(Button, await steward.PressAsync(Sign));
        await PutQuestionAsync(QuestionTests.Question);
        var form = await steward.Visitor.ReadFormAsync("/", "/sign-out");
        string[] signed = [$"{Study}/purge", $"{Study}/tissue/release", "/questions/first/answer", "/questions/first/rejection",
            "/roll-call", "/patients/withdrawal", "/people", "/people/link"];
        foreach (var route in signed)
            Assert.Contains($"url={SignIn}", (await steward.Visitor.PostAsync(route, form)).Page);
    }

    [Fact, Trait("Tier", "long")]
    public async Task Sessions_and_tokens_lapse_without_a_sign_in_and_end_with_the_role()
    {
        await StartWithAsync(Keycloak);
        var (steward, elsewhere) = (await EnterAsync("registry"), await EnterAsync("registry"));
        await AskForTokenAsync(steward);
        await steward.ProveAsync("registry");
        var program = console.Visit();
        program.Http.DefaultRequestHeaders.Authorization = new("Bearer", Token().Match(await steward.PressAsync(Sign)).Groups[1].Value);
        Task<string> AskAsync() => program.ReadAsync("/api/v1/questions");

        Time.Ahead = TimeSpan.FromHours(8);
        Assert.Contains(SignedOut, await steward.OpenAsync("/"));
        Time.Ahead = TimeSpan.FromDays(6.9);
        Assert.Equal("[]", await AskAsync());
        Time.Ahead = TimeSpan.FromDays(7);
        Assert.Contains("The token is suspended", await AskAsync());
        await elsewhere.OpenAsync(SignIn);
        Assert.Equal("[]", await AskAsync());

        provider.SetGroups("registry");
        Assert.Contains("no role in this console", await steward.OpenAsync(SignIn));
        Assert.Contains(SignedOut, await elsewhere.OpenAsync("/"));
        Assert.Contains("missing, unknown or expired", await AskAsync());
    }

    [Fact, Trait("Tier", "long")]
    public async Task After_a_restart_a_person_stored_without_a_limit_gets_one_and_can_sign_out()
    {
        await StartWithAsync(Keycloak);
        var steward = await EnterAsync("registry");
        PeopleFile People() => console.App.Services.GetRequiredService<PeopleFile>();
        People().Save(People().List().Single() with { ConfirmedUntil = null });
        await StopAsync(console.App);
        console = await StartAsync(SiteConsole.Kind, _ => console.Options, more: null);

        Assert.InRange((People().List().Single().ConfirmedUntil!.Value - Time.GetUtcNow()).TotalDays, 6.9, 7);
        await steward.OpenAsync("/");
        await steward.PressAsync("Sign out");
        Assert.Contains("You are signed out.", await steward.PressAsync("End the session"));
    }

    [GeneratedRegex("data-copy[^>]*>([0-9a-f]{64})")]
    private static partial Regex Token();

    private static async Task<string> AskForTokenAsync(SignOnBrowser browser)
    {
        await browser.OpenAsync("/tokens");
        return await browser.PressAsync("Create token", ("name", "laptop"), ("days", "90"));
    }

    private async Task StartWithAsync(string kind)
    {
        var address = Terminal.ChooseAddress();
        provider = Keep(await IdentityProvider.StartAsync(Folder, kind, address.Url));
        provider.SetGroups("registry", "staff", "data-stewards");
        provider.SetGroups("it", "it");
        provider.SetGroups("ward", "nurses");
        console = await StartAsync(SiteConsole.Kind, o => o with { Address = address, Provider = provider.Settings }, more: null);
    }

    private async Task<SignOnBrowser> EnterAsync(string person, int age = 0)
    {
        var browser = new SignOnBrowser(console.Visit(followsRedirects: false));
        await browser.OpenAsync(SignIn);
        await browser.ProveAsync(person, age);
        return browser;
    }
}
