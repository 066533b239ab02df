namespace Lamella.Coordinator.Console;

/// <summary>Proposes the study that tests a finished model, as <c>study evaluate</c> and <c>study propose</c> do together.</summary>
internal static class ExternalValidation
{
    public static async Task<Done> ProposeAsync(Act act)
    {
        var study = await ProposeAsync(act.Call, act["study"], new(act.GetAll("sites"), act["purpose"], act.Find("model")));
        return new Done(StudyPage.AddressOf(study.Study), $"Study {study.Name} is proposed. Each hospital now decides for itself.");
    }

    /// <param name="study">The study that trained the model.</param>
    /// <exception cref="LamellaException">It has no such model, or a hospital is unknown.</exception>
    public static async Task<StudyView> ProposeAsync(HttpContext call, string study, ValidationRequest request)
    {
        var client = call.GetClient();
        var results = await call.RequestServices.GetRequiredService<FetchedResults>().RequireAsync(call, study);
        var federation = await client.GetFederationAsync(CancellationToken.None);
        RequireMembers(request.Sites, ListMembers(federation));
        var folder = Path.Combine(results.Folder, results.FindPassport(request.Model) ?? throw new LamellaException(
            ErrorCodes.RequestRefused, $"Study {results.Study.Name} has no such model.", "Choose a model that the study's page lists."));
        var protocol = Draft(PassportFolder.Open(folder), ChooseName(results.Study.Name, federation), request.Sites);
        foreach (var file in new[] { StartSpec.ModelName, StartSpec.ScalingName }.Select(n => Path.Combine(folder, n)).Where(File.Exists))
            await client.ImportModelAsync(File.OpenRead(file), CancellationToken.None);
        return await client.ProposeAsync(protocol, request.Purpose, call.GetName(), CancellationToken.None);
    }

    /// <summary>Lists the hospitals that can be asked.</summary>
    public static List<string> ListMembers(FederationView federation) =>
        [.. federation.Sites.Where(site => site.Removal is null).Select(site => site.Site)];

    private static void RequireMembers(IReadOnlyList<string> sites, List<string> members)
    {
        if (sites.Count == 0 || sites.Except(members).Any())
            throw new LamellaException(ErrorCodes.UsageWrong,
                sites.Count == 0 ? "No hospital is chosen." : $"Unknown hospital: {string.Join(", ", sites.Except(members))}.",
                $"Nothing was proposed. Choose among: {string.Join(", ", members)}.");
    }

    private static string ChooseName(string trained, FederationView federation) => Enumerable.Range(1, federation.Studies.Count + 1)
        .Select(number => $"{trained}-validation{(number == 1 ? "" : $"-{number}")}")
        .Except(federation.Studies.Select(s => s.Name)).First();

    private static StudyProtocol Draft(PassportFolder model, string name, IReadOnlyList<string> sites)
    {
        var (trained, passport) = (model.ReadProtocol(), model.Passport);
        _ = PassportFolder.RequireShared(trained);
        var start = new StartSpec(passport.Files[StartSpec.ModelName], passport.Files.GetValueOrDefault(StartSpec.ScalingName))
        {
            Origin = passport.TrainedSha256,
        };
        var protocol = EvaluationProtocol.Create(trained, passport.Strategy, name, sites, start);

        // The reader refuses what cannot be tested.
        return ProtocolReader.ParseOrThrow(ProtocolYaml.Write(protocol, protocol.Seeds), "the validation's protocol");
    }
}

/// <summary>Requests an external validation.</summary>
/// <param name="Sites">The hospitals that test the model.</param>
/// <param name="Model">One of the study's models; null for the primary one.</param>
internal sealed record ValidationRequest(IReadOnlyList<string> Sites, string Purpose, string? Model = null);
