using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary>
/// <c>study dossier STUDY [--at FOLDER] --out DIR</c>: writes the dossier for data protection officers, the same for all hospitals. <c>site
/// review</c> writes a hospital's own.
/// </summary>
internal static class StudyDossierVerb
{
    public static Command Create()
    {
        var study = new Argument<string>("study")
        {
            Description = "The study protocol (YAML or JSON); with --at, the study's short name or the first digits of its hash."
        };
        var at = new Option<string?>("--at")
        {
            Description = "Folder or console of a running coordinator; without it, the study is a file.",
        };
        var purpose = new Option<string?>("--purpose") { Description = "What the study is for; only for a file." };
        var set = new Option<string[]>("--set")
        {
            Description = "key=value that replaces a part of the protocol; only for a file.",
            AllowMultipleArgumentsPerToken = true
        };
        var output = new Option<string>("--out")
        {
            Description = $"Folder for {DossierWriter.PageName} and {DossierWriter.DocumentName}; replaces older ones.",
            Required = true
        };
        var command = new Command("dossier", "Write the dossier of a study for data protection officers: purpose, data, messages, limits, "
            + "recipients, retention and risks. At a hospital, use site review.") { study, at, purpose, set, output };
        command.SetAction(async (parsed, cancellation) =>
        {
            var (named, place) = (parsed.GetRequiredValue(study), parsed.GetValue(at));
            if (place is not null && (parsed.GetValue(purpose) is not null || parsed.GetValue(set) is { Length: > 0 }))
                throw new LamellaException(ErrorCodes.UsageWrong, "--purpose and --set cannot change a proposed study.",
                    "Remove --purpose and --set, or remove --at.");
            var subject = place is null ? OfFile(named, parsed.GetValue(set) ?? [], parsed.GetValue(purpose) ?? "")
                : await AtCoordinatorAsync(place, named, cancellation);
            var (page, document) = DossierWriter.Write(subject, Path.GetFullPath(parsed.GetRequiredValue(output)));
            parsed.InvocationConfiguration.Output.WriteLine($"{page}\n{document}");
        });
        return command;
    }

    private static DossierSubject OfFile(string path, string[] set, string purpose)
    {
        var protocol = ProtocolReader.ReadOrThrow(path, set);
        return new DossierSubject
        {
            Protocol = protocol,
            Purpose = purpose,
            Metrics = SiteMetrics.AskedBy(protocol),
            Status = "Draft, not proposed yet",
            WrittenAt = TimeProvider.System.GetUtcNow(),
        };
    }

    private static async Task<DossierSubject> AtCoordinatorAsync(string folder, string study, CancellationToken cancellation)
    {
        using var client = StudyVerbOptions.CreateClient(folder);
        var proposal = await client.GetProposalAsync(study, cancellation);
        return proposal.ToDossier(TimeProvider.System.GetUtcNow());
    }
}
