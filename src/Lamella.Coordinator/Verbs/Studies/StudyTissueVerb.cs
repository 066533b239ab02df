using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study tissue STUDY --at FOLDER</c>: asks the hospitals' pathologists which tissue a study's model relies on.</summary>
internal static class StudyTissueVerb
{
    public static Command Create()
    {
        var study = StudyVerbOptions.Study();
        var at = StudyVerbOptions.Coordinator();
        var by = StudyVerbOptions.By();
        var kinds = new Option<string[]>("--kinds")
        {
            Description = $"The kinds of tissue, separated by spaces. Default: {string.Join(", ", TissueKinds.Ready)}.",
            AllowMultipleArgumentsPerToken = true,
        };
        var chosen = new Option<string?>("--class") { Description = "Of several classes, the one to set against all others." };
        var command = new Command("tissue", "Ask the hospitals' pathologists which tissue a study's model relies on.")
        {
            study, at, by, kinds, chosen,
        };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            var person = StudyVerbOptions.RequireName(parsed.GetValue(by), parsed.GetRequiredValue(at));
            var request = new TissueRequest(person, Class: parsed.GetValue(chosen));
            if (parsed.GetValue(kinds) is [_, ..] listed)
                request = request with { Kinds = [.. listed] };
            await client.AskTissueAsync(parsed.GetRequiredValue(study), request, cancellation);
            parsed.InvocationConfiguration.Output.WriteLine(
                "The hospitals are asked. When they have sent their counts, 'study fetch' writes the answer into the report.");
        });
        return command;
    }
}
