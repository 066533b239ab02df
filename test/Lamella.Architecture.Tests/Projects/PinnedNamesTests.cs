using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace Lamella.Architecture.Tests;

/// <summary>
/// The names of properties and enum members that are written to ledgers, protocols, files and <c>--json</c> stay as they are: earlier
/// versions wrote them, other sites and scripts read them.
/// </summary>
public sealed class PinnedNamesTests
{
    /// <summary>Types that are written, with all that they contain. The name of a project is the namespace of its types.</summary>
    private static readonly string[] Roots =
    [
        // Hashed, and signed or approved.
        "Federation.LedgerEvent", "Federation.StudyProtocol", "Federation.ColumnSums", "Site.EgressRecord", "Site.StudyReview",
        "Pathology.ExtractionContract", "Federation.StudyQuestion",

        // Files of a site, of its worker and of a coordinator.
        "Storage.JobSpec", "Storage.JobResult", "Storage.WorkerMessage", "Federation.UpdateMade", "Site.SiteCohort", "Site.CohortBinding",
        "Site.UpdateOrigin", "Site.DrawnPatients", "Site.PurgeProof", "Site.ReleaseRegister+Register",
        "Site.ReleaseRegister+ReleasedScores", "Site.SiteSettings", "Site.WorkerIncident", "Site.StudyApprovals+FirstApproval",
        "Site.StudyApprovals+AnswerLogEntry", "Coordinator.CoordinatorSettings", "Coordinator.Invitations+Entry",
        "Pathology.RegisteredEncoder", "Pathology.Finding", "Pathology.SlideMeasures", "Site.ClusterWorker+Asked",
        "Worker.TestedPatients", "Site.KeyConfirmation", "Evidence.RetiredResults",

        // Files of a console, and its API.
        "Web.PeopleFile+Content", "Storage.ActivityEntry", "Web.ProviderSettings", "Coordinator.StudyProgress", "Commands.LedgerExcerpt",
        "Federation.QuestionState", "Coordinator.QuestionRequest", "Protocols.DraftChoices", "Protocols.AnsweredDraft", "Site.SiteQuestion",

        // A hospital's results and predictions.
        "Storage.OwnFigures", "Site.HospitalResult", "Site.SavedExtraction", "Site.SavedPrediction", "Site.PredictionRequest",
        "Evidence.PredictionList",

        // Results.
        "Simulation.ArmRecord", "Simulation.OutputFolder+Identity", "Evidence.StudyResults", "Evidence.ModelFigures",
        "Evidence.StudyDossier",
        "Evidence.TileKey", "Evidence.TileAnswers", "Evidence.ModelPassport", "Evidence.PassportSignature",
        "Evidence.TestedTissue", "Simulation.StudyTiles", "Evidence.ReportFindings",

        // Output of --json.
        "Pathology.SlideScan", "Worker.ExtractionReport", "Storage.SlidesExtracted", "Pathology.SlideRecord",
        "Pathology.CohortSnapshot", "Pathology.SlideInspection", "Site.RollCall",
        "Commands.HealthReport", "Site.SiteStatus", "Site.EgressAuditResult", "Coordinator.FederationView", "Coordinator.StudyView",
        "Commands.VerifyOutput", "Commands.LedgerShowVerb+Output", "Cli.SlidesReportVerb+Output", "Cli.SlidesExtractVerb+Output",

        // Words of study files, and a class of the report's style sheet.
        "Federation.HeadOptions", "Evidence.VerdictKind",

        // Words of a manifest's digest, and of the contract that is proposed for other tools' bags.
        "Federation.InitLaw", "Pathology.BagLayout",
    ];

    private readonly JsonSerializerOptions options = new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
    private readonly Dictionary<Type, string> found = [];

    [Fact]
    public void Written_names_are_the_pinned_ones()
    {
        foreach (var root in Roots)
            Add(Assembly.Load("Lamella." + root[..root.IndexOf('.')]).GetType("Lamella." + root, throwOnError: true)!);

        RecordedLines.Compare("test/Lamella.Architecture.Tests/Projects/pinned-names.txt", found.Values);
    }

    private void Add(Type type, string? kind = null)
    {
        foreach (var part in type.GetGenericArguments().Append(type.GetElementType()).OfType<Type>())
            Add(part);
        if (type.Namespace?.StartsWith("Lamella.", StringComparison.Ordinal) is not true || found.ContainsKey(type))
            return;
        if (type.IsEnum)
        {
            found.Add(type, Line(NameOf(type), Enum.GetNames(type)));
            return;
        }

        // A type with a converter of its own is written as one text.
        var contract = options.GetTypeInfo(type);
        if (contract.Kind != JsonTypeInfoKind.Object)
            return;
        var properties = contract.Properties.Where(p => p.Get is not null).ToList();
        found.Add(type, Line(kind is null ? NameOf(type) : $"{NameOf(type)} = {kind}",
            properties.Select(p => p.Name).Order(StringComparer.Ordinal)));
        properties.ForEach(p => Add(p.PropertyType));
        foreach (var derived in contract.PolymorphismOptions?.DerivedTypes ?? [])
            Add(derived.DerivedType, (string?)derived.TypeDiscriminator);
    }

    private static string Line(string name, IEnumerable<string> members) => $"{name}: {string.Join(", ", members)}".TrimEnd();

    private static string NameOf(Type type) => type.DeclaringType is { } outer ? $"{NameOf(outer)}.{type.Name}" : type.Name;
}
