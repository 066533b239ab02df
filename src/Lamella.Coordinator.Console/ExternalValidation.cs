namespace Lamella.Coordinator.Console;

/// <summary>Proposes the study that tests a finished model, as <c>study evaluate</c> and <c>study propose</c> do together.</summary>
internal static class ExternalValidation
{
    public static async Task<Done> ProposeAsync(Act act)
    {
        var request = new ValidationRequest(act.GetAll("sites"), act["purpose"], act.Find("model"), OnlyNewPatients: act["new"] != "")
        {
            Agreement = act["agreement"] != "",
        };
        return await ProposalForm.ProposeAsync(act, await PrepareAsync(act.Call, act["study"], request));
    }

    /// <param name="study">The study that trained the model.</param>
    /// <exception cref="LamellaException">It has no such model, or a hospital is unknown.</exception>
    public static async Task<StudyView> ProposeAsync(HttpContext call, string study, ValidationRequest request)
    {
        var protocol = await PrepareAsync(call, study, request);
        return await call.GetClient().ProposeAsync(protocol, request.Purpose, call.GetName(), CancellationToken.None);
    }

    /// <summary>Lists the hospitals that can be asked.</summary>
    public static List<string> ListMembers(FederationView federation) =>
        [.. federation.Sites.Where(site => site.Removal is null).Select(site => site.Site)];

    /// <summary>Drafts the validation, and gives the coordinator its model.</summary>
    /// <exception cref="LamellaException">The study has no such model, or a hospital is unknown.</exception>
    private static async Task<StudyProtocol> PrepareAsync(HttpContext call, string study, ValidationRequest request)
    {
        var client = call.GetClient();
        var results = await call.RequestServices.GetRequiredService<FetchedResults>().RequireAsync(call, study);
        ModelDownloads.Require(call, results.Study);
        var federation = await client.GetFederationAsync(CancellationToken.None);
        RequireMembers(request.Sites, ListMembers(federation));
        var folder = Path.Combine(results.Folder, results.FindPassport(request.Model) ?? throw new LamellaException(
            ErrorCodes.RequestRefused, $"Study {results.Study.Name} has no such model.", "Choose a model that the study's page lists."));
        var suffix = request.OnlyNewPatients ? "-new-patients" : "-validation";
        var name = FreeName.Choose(results.Study.Name, suffix, federation.Studies.Select(other => other.Name));
        var protocol = Draft(PassportFolder.Open(folder), results.Study.Study, name, request);
        foreach (var file in new[] { StartSpec.ModelName, StartSpec.ScalingName }.Select(n => Path.Combine(folder, n)).Where(File.Exists))
            await client.ImportModelAsync(File.OpenRead(file), CancellationToken.None);
        return protocol;
    }

    private static void RequireMembers(IReadOnlyList<string> sites, List<string> members)
    {
        if (sites.Count == 0 || sites.Except(members).Any())
            throw new LamellaException(ErrorCodes.UsageWrong,
                sites.Count == 0 ? "No hospital is chosen." : $"Unknown hospital: {string.Join(", ", sites.Except(members))}.",
                $"Nothing was proposed. Choose among: {string.Join(", ", members)}.");
    }

    private static StudyProtocol Draft(PassportFolder model, string study, string name, ValidationRequest request)
    {
        var (trained, passport) = (model.ReadProtocol(), model.Passport);
        _ = PassportFolder.RequireShared(trained);
        var start = new StartSpec(passport.Files[StartSpec.ModelName], passport.Files.GetValueOrDefault(StartSpec.ScalingName))
        {
            Origin = passport.TrainedSha256,
        };
        var epsilon = request.Agreement ? null : EvaluationProtocol.ChooseEpsilon(trained, passport, request.Sites);
        var protocol = EvaluationProtocol.Create(trained, name, request.Sites, start, passport, epsilon);
        if (request.OnlyNewPatients)
            protocol = EvaluationProtocol.ForNewPatients(protocol, trained, study);

        // The reader refuses what cannot be tested.
        return ProtocolReader.ParseOrThrow(ProtocolYaml.Write(protocol, protocol.Seeds), "the validation's protocol");
    }
}

/// <summary>Requests an external validation.</summary>
/// <param name="Sites">The hospitals that test the model.</param>
/// <param name="Model">One of the study's models; null for the primary one.</param>
/// <param name="OnlyNewPatients">Whether those who tested the model in its study are left out too, like those who trained it.</param>
internal sealed record ValidationRequest(IReadOnlyList<string> Sites, string Purpose, string? Model = null, bool OnlyNewPatients = false)
{
    /// <summary>Gets whether the hospitals send exact totals under the consortium's agreement. Otherwise the draft decides.</summary>
    public bool Agreement { get; init; }
}
