using static Lamella.Site.Console.SiteConsole;

namespace Lamella.Site.Console;

/// <summary>Maps the policy's page, with its form and its text.</summary>
internal static class PolicyRoutes
{
    public static void MapPolicy(this WebApplication app)
    {
        app.MapPage<PolicyPage>("/policy").Allow(Staff);
        app.MapAct<PolicyPage>("/policy", "Change the policy", act => SaveAsync(act, act.GetText("policy"))).Allow(Administrator);
        app.MapAct<PolicyPage>("/policy/choices", "Change the policy", SaveChoicesAsync).Allow(Administrator);
    }

    private static async Task<Done> SaveChoicesAsync(Act act)
    {
        var text = await act.Client.GetPolicyAsync(CancellationToken.None);
        return await SaveAsync(act, PolicyForm.Apply(text, act.Form));
    }

    private static async Task<Done> SaveAsync(Act act, string text)
    {
        await act.Client.ReplacePolicyAsync(new PolicyChange(text, act["before"]), CancellationToken.None);
        return new Done("/policy", $"The policy is saved and in force (SHA-256 {Readable.Hash(PolicyChange.HashOf(text))}).");
    }
}
