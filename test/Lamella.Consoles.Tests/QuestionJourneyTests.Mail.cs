namespace Lamella.Consoles.Tests;

/// <summary>Birch and the researcher name their addresses, and a real mail server takes what they are told.</summary>
public sealed partial class QuestionJourneyTests
{
    private const string StewardAddress = "steward@birch.test", PathologistAddress = "pathologist@birch.test",
        ResearcherAddress = "researcher@hub.test";

    private SmtpServer mail = null!;

    private async Task<SmtpServer> StartMailAsync()
    {
        await Birch.ClickAsync("Choose who is told by e-mail");
        await Birch.TypeAsync("Data steward", StewardAddress);
        await Birch.TypeAsync("Pathologist", PathologistAddress);
        await Birch.InspectAsync("contacts");
        await Birch.ClickAsync("Save the contacts");
        await Operator.ClickAsync("Overview");
        await Operator.ClickAsync("Get told by e-mail");
        await Operator.TypeAsync("E-mail address", ResearcherAddress);
        await Operator.InspectAsync("contact");
        await Operator.ClickAsync("Save the address");

        mail = new SmtpServer(PathOf("mail"));
        await mail.StartAsync();
        mail.Serve(PathOf("c"));
        return mail;
    }

    private async Task SeeWhoIsToldAsync()
    {
        await Operator.SeeAsync($"An e-mail went to {StewardAddress}");
        await Operator.ClickAsync("Write to cedar");
        await Operator.InspectAsync("answers-waiting");
    }

    /// <summary>Waits for a message, which must be the only one of its kind.</summary>
    private async Task HearAsync(string address, string headline)
    {
        int Count() => mail.Read().Count(message => $"{message.To}" == address
            && message.Subject!.StartsWith(headline, StringComparison.Ordinal));
        await Eventually.HoldsAsync(() => Count() > 0, otherwise: () => headline);
        Assert.Equal(1, Count());
    }
}
