using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study propose PROTOCOL --at FOLDER --purpose TEXT --by NAME</c>: proposes a study to the hospitals.</summary>
internal static class StudyProposeVerb
{
    public static Command Create()
    {
        var file = new Argument<string>("protocol") { Description = "The study protocol (YAML or JSON)." };
        var at = StudyVerbOptions.Coordinator();
        var purpose = new Option<string>("--purpose")
        {
            Description = "What the study is for, in one sentence; hospitals approve this text.",
            Required = true
        };
        var by = StudyVerbOptions.By();
        var set = new Option<string[]>("--set")
        {
            Description = "key=value that replaces a part of the protocol.",
            AllowMultipleArgumentsPerToken = true
        };
        var replaces = new Option<string?>("--replaces")
        {
            Description = "The open study that this protocol corrects. It is cancelled, and hospitals see what has changed.",
        };
        var command = new Command("propose",
            "Propose a study to the sites in its protocol. Its runs start when enough sites have approved.")
        {
            file, at, purpose, by, set, replaces,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var person = StudyVerbOptions.RequireName(parsed.GetValue(by), parsed.GetRequiredValue(at));
            var protocol = ProtocolReader.ReadOrThrow(parsed.GetRequiredValue(file), parsed.GetValue(set) ?? []);
            var start = StartFiles.Find(parsed.GetRequiredValue(file), protocol);
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            foreach (var path in start)
                await client.ImportModelAsync(File.OpenRead(path), cancellation);
            var request = new ProposalRequest(ProtocolEncoding.EncodeText(protocol), parsed.GetRequiredValue(purpose), person);
            var view = await client.ProposeAsync(request with { Replaces = parsed.GetValue(replaces) }, cancellation);
            var output = parsed.InvocationConfiguration.Output;
            StudyStatusWriter.Write(view, output);
            output.WriteLine();
            var all = (await client.GetFederationAsync(cancellation)).Studies.Select(s => new NamedStudy(s.Name, s.Study, s.Status));
            var (name, place) = (StudyNames.GetArgument(all, view.Name, view.Study), ShellWord.Quote(parsed.GetRequiredValue(at)));
            if (view.IsOver)
            {
                output.WriteLine($"This study has ended already. Get its report: ./lamella study fetch {name} --at {place} --out fetched");
                return;
            }

            if (PrivacyLimits.NeedsAgreement(protocol))
                output.WriteLine(PrivacyLimits.AgreementNeeded);
            output.WriteLine($"Each hospital decides for itself: ./lamella site approve FOLDER {name} --cohort NAME --by NAME --role ROLE");
            output.WriteLine($"Watch it: ./lamella study watch {name} --at {place}");
        });
        return command;
    }
}
