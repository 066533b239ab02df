using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study update STUDY --at FOLDER --out FILE</c>: drafts the update of a finished study.</summary>
internal static class StudyUpdateVerb
{
    public static Command Create()
    {
        var study = StudyVerbOptions.Study();
        var at = StudyVerbOptions.Coordinator();
        var file = new Option<string>("--out") { Description = "New file for the protocol.", Required = true };
        var train = CreateHospitals("--train", "Further hospitals that train.");
        var external = CreateHospitals("--external", "Hospitals that only test.");
        var without = CreateHospitals("--without", "Hospitals to leave out.");
        var command = new Command("update", "Draft a study that trains again, and compares both models on the new patients.")
        {
            study, at, file, train, external, without,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            var path = parsed.GetRequiredValue(file);
            if (Path.Exists(path))
                throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{path}' exists already.", "Choose another file with --out.");

            var place = parsed.GetRequiredValue(at);
            using var client = StudyVerbOptions.CreateClient(place);
            var choices = new UpdateChoices(parsed.GetValue(train), parsed.GetValue(external), parsed.GetValue(without));
            var draft = await client.DraftUpdateAsync(parsed.GetRequiredValue(study), choices, cancellation);
            DurableFile.ReplaceText(path, draft.Protocol);

            var output = parsed.InvocationConfiguration.Output;
            foreach (var note in draft.Notes)
                output.WriteLine(note);

            output.WriteLine($"Drafted {path}. Propose it:");
            output.WriteLine($"  ./lamella study propose {ShellWord.Quote(path)} --at {ShellWord.Quote(place)} --purpose TEXT --by NAME");
        });
        return command;
    }

    private static Option<string[]> CreateHospitals(string name, string description) =>
        new(name) { Description = description, AllowMultipleArgumentsPerToken = true };
}
