using Microsoft.AspNetCore.Http.Extensions;

namespace Lamella.Coordinator.Console;

/// <summary>A proposed study, from which a researcher makes a changed one.</summary>
/// <param name="Replaces">Its hash if it is open. The copy of an ended study is a new one, with a free short name.</param>
internal sealed record StudyCopy(StudyProtocol Protocol, string Purpose, string? Replaces = null)
{
    /// <exception cref="LamellaException">The study does not exist.</exception>
    public static async Task<StudyCopy> ReadAsync(LocalClient client, string study, CancellationToken cancellation)
    {
        var proposal = await client.GetProposalAsync(study, cancellation);
        var protocol = proposal.ReadProtocol();
        if (proposal.Status.IsOpen())
            return new StudyCopy(protocol, proposal.Purpose, Readable.Hash(proposal.Study));

        var federation = await client.GetFederationAsync(cancellation);
        var name = FreeName.Choose(protocol.Study, "-changed", federation.Studies.Select(other => other.Name));
        return new StudyCopy(protocol with { Study = name }, proposal.Purpose);
    }

    public string ToYaml() => ProtocolYaml.Write(Protocol, Protocol.Seeds);

    /// <summary>Gets the address of the form for a draft, filled with the study's choices; null if no question fits the study.</summary>
    public string? FindDraftAddress(IEnumerable<QuestionState> questions)
    {
        var asked = questions.Where(asked => asked.CountAnswered() > 0 && IsDraftedFrom(asked.Question)).MaxBy(asked => asked.Time);
        // The form cannot change how a validation or an update is trained or protected.
        if (asked is null || Protocol.IsEvaluation || Protocol.Updates is not null)
            return null;
        var query = new QueryBuilder { { "study", Protocol.Study }, { "purpose", Purpose }, { "predictor", Protocol.Inputs.Clinical } };
        query.Add("title", Protocol.Title);
        query.Add(DraftForm.Question, Protocol.Question);
        query.Add(ProposalForm.Replaces, Replaces ?? "");
        foreach (var site in new Feasibility(asked).Usable.Select(hospital => hospital.Site.Id))
            query.Add(DraftForm.Role + site, RoleOf(site));
        var factors = Protocol.Analyses?.AdjustFor ?? [];
        query.Add("adjust", factors.DefaultIfEmpty(""));
        if (RetiredStudies.FindPrivacy(Protocol) is { } privacy)
            query.Add("epsilon", $"{privacy.Epsilon}");
        if (Protocol.Inputs.Bags is not null)
            query.Add("head", NetworkRecipe.Heads.FirstOrDefault(HasHead, "linear"));
        return $"{AskingRoutes.AddressOf(asked.Hash)}/draft{query}";
    }

    private static bool AreEqual<T>(T one, T other) => ProtocolEncoding.EncodeText(one) == ProtocolEncoding.EncodeText(other);

    private bool IsDraftedFrom(StudyQuestion question) => Protocol.Sites.All(site => question.Names(site.Id))
        && question.Updates is null
        && AreEqual(question.Dictionary, Protocol.Dictionary)
        && AreEqual(question.Include, Protocol.Include)
        && AreEqual(question.Task.OutcomeVariables, Protocol.Task.OutcomeVariables)
        && AreEqual(question.Extraction, Protocol.Inputs.Bags?.Extraction);

    private bool HasHead(string head) => Protocol.EachModel().Any(model => model.Model.Head == head);

    private string RoleOf(SiteId site)
    {
        if (Protocol.Sites.All(named => named.Id != site))
            return DraftForm.LeftOut;
        return Protocol.MainSites.Contains(site) ? DraftForm.Trains : DraftForm.Tests;
    }
}
