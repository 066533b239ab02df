namespace Lamella.Consoles.Tests;

/// <summary>The journey begins with a pilot at Alder, whose question asks the others.</summary>
public sealed partial class QuestionJourneyTests
{
    private const string PilotHospital = "alder";

    private string Pilot => PathOf("data", PilotHospital, "pilot");

    /// <param name="weights">The encoder's folder, which the researcher shares only afterwards.</param>
    private async Task RunPilotAsync(string weights)
    {
        var (exit, output, errors) = await LamellaProcess.RunAsAsync(["env", $"LAMELLA_HOME={PathOf("home")}"],
            "pilot", PathOf("data", PilotHospital, "slides"), PathOf("data", PilotHospital, "clinical.csv"), "--outcome", "response",
            "--predictors", "age,ki67,node", "--encoder", weights, "--license", "Apache-2.0", "--yes", "--out", Pilot);
        Assert.True(exit == 0, output + errors);
    }

    private async Task ChoosePilotAsync()
    {
        await Operator.ClickAsync("Start from your pilot");
        await PilotQuestionTests.ChooseAsync(Operator, Path.Combine(Pilot, PilotQuestion.FileName));
    }

    private async Task AnswerWithPilotAsync()
    {
        var steward = People[PilotHospital];
        await steward.ClickAsync(MistypedTitle);
        await steward.SeeAsync("Your slides are extracted");
        await steward.InspectAsync("question-pilot");
        await steward.ClickAsync("Count with the pilot");
        await steward.SeeAsync($"{FirstPatients[PilotHospital]} eligible patients");
        await steward.ClickAsync("Send noisy counts");
    }

    private void RequireOnlyPilotFeatures()
    {
        var site = new SiteFolder(PathOf(PilotHospital));
        Assert.False(Directory.Exists(site.Stores));
        Assert.Equal([Path.Combine(Pilot, "store")], new CohortStore(site).List().Select(cohort => cohort.Store).Distinct());
    }
}
