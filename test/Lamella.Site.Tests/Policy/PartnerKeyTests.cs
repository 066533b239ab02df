namespace Lamella.Site.Tests;

/// <summary>A partner whose key changes after a site has approved a study with it.</summary>
public sealed class PartnerKeyTests : IDisposable
{
    private static readonly SiteId Me = EgressStudy.Me, Other = EgressStudy.Other;

    private readonly PolicedSite site = new();

    public void Dispose() => site.Dispose();

    [Fact]
    public void A_partner_with_another_key_stops_the_study_here_until_it_is_approved_again()
    {
        var study = site.Ledger.Propose(PolicedSite.Protocol, Other);
        site.Hear();
        Approve();
        site.Ledger.OpenRound(new RunId(study, "fedavg", 1));
        site.Hear();
        Assert.NotNull(site.Hands.Trained);

        // The same key again changes nothing.
        site.Ledger.Append(new SiteEnrolled(Other, SimulatedSignatures.SignerOf(Other.Value).PublicKey));
        site.Hear();
        Assert.NotNull(site.Hands.Trained);

        site.Ledger.Append(new SiteEnrolled(Other, SimulatedSignatures.SignerOf("somebody").PublicKey));
        site.Hear();
        Assert.Null(site.Hands.Trained);
        var revoked = Assert.IsType<ApprovalRevoked>(Assert.Single(site.Agent.Unsent).Statement);
        Assert.Contains($"{Other} has another key", revoked.Reason);
        site.Ledger.AppendStatement(Me, (_, _) => revoked);
        site.Hear();

        // Whoever approves now has seen the new key.
        Approve();
        Assert.IsType<StudyApproved>(site.Agent.View.Studies[study].Answers[Me]);
        site.Agent.Tick();
        Assert.IsType<StudyApproved>(site.Agent.View.Studies[study].Answers[Me]);
    }

    private void Approve()
    {
        site.Answer(PolicedSite.Approval(PolicedSite.Protocol), "steward");
        site.Ledger.AppendStatement(Me, (_, _) => site.Agent.Unsent.Single().Statement);
        site.Hear();
    }
}
