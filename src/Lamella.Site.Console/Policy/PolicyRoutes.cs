using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the policy's page, with its form and its text.</summary>
internal static class PolicyRoutes
{
    private const string AgreementAct = "Change the recorded agreement of the consortium", BudgetAct = "Change the privacy budget";

    public static void MapPolicy(this WebApplication app)
    {
        app.MapPage<PolicyPage>("/policy").Allow(Staff);
        app.MapAct<PolicyPage>("/policy", "Change the policy", act => SaveAsync(act, act.GetText("policy"))).Allow(Administrator);
        app.MapAct<PolicyPage>("/policy/choices", "Change the policy", SaveChoicesAsync).Allow(Administrator);
        var staff = app.MapGroup("").Allow(Staff);
        staff.MapAct<PolicyPage>("/policy/agreement", AgreementAct, act => SaveAgreementAsync(act, "/policy")).RequireSignature();
        staff.MapAct<PolicyPage>("/policy/budget", BudgetAct, act => SaveBudgetAsync(act, "/policy")).RequireSignature();
        var stewards = app.MapGroup("").Allow(Steward);
        stewards.MapAct<StudyPage>("/studies/{study}/agreement", AgreementAct,
            act => SaveAgreementAsync(act, StudyRoutes.AddressOf(act["study"]))).RequireSignature();
        stewards.MapAct<StudyPage>("/studies/{study}/budget", BudgetAct, RaiseBudgetAsync).RequireSignature();
    }

    /// <summary>Sets the budget for a study whose check has failed on it, and checks again.</summary>
    private static async Task<Done> RaiseBudgetAsync(Act act)
    {
        var done = await SaveBudgetAsync(act, StudyRoutes.AddressOf(act["study"]));
        await act.Client.StartCheckAsync(new ReviewRequest(act["study"], act["cohort"]), CancellationToken.None);
        return done;
    }

    private static async Task<Done> SaveBudgetAsync(Act act, string back)
    {
        var policy = await SaveChoiceAsync(act, PolicyChoice.Budget);
        return new Done(back, $"The budget is in force. {PrivacyChoices.DescribeBudget(policy.Budget)}");
    }

    private static async Task<Done> SaveAgreementAsync(Act act, string back)
    {
        var policy = await SaveChoiceAsync(act, PolicyChoice.Agreement);
        if (policy.Agreement is null)
            return new Done(back, "No agreement is recorded. Studies that were approved under one have stopped.");
        return new Done(back, $"The agreement “{policy.Agreement}” is recorded. Each study still needs your approval.");
    }

    private static async Task<SitePolicy> SaveChoiceAsync(Act act, PolicyChoice choice)
    {
        var text = await act.Client.GetPolicyAsync(CancellationToken.None);
        var changed = PolicyForm.Apply(text, act.Form, [choice]);
        await act.Client.ReplacePolicyAsync(new PolicyChange(changed, PolicyChange.HashOf(text)), CancellationToken.None);
        return PolicyReader.ParseOrThrow(changed, SiteFolder.PolicyName);
    }

    private static async Task<Done> SaveChoicesAsync(Act act)
    {
        var text = await act.Client.GetPolicyAsync(CancellationToken.None);
        return await SaveAsync(act, PolicyForm.Apply(text, act.Form, PolicyChoice.All));
    }

    private static async Task<Done> SaveAsync(Act act, string text)
    {
        await act.Client.ReplacePolicyAsync(new PolicyChange(text, act["before"]), CancellationToken.None);
        return new Done("/policy", $"The policy is saved and in force (SHA-256 {Readable.Hash(PolicyChange.HashOf(text))}).");
    }
}
