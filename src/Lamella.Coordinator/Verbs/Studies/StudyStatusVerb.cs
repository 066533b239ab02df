using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study status STUDY --at FOLDER</c>: shows a study's status.</summary>
internal static class StudyStatusVerb
{
    public static Command Create()
    {
        var (study, at) = (StudyVerbOptions.Study(), StudyVerbOptions.Coordinator());
        var json = VerbJson.CreateOption();
        var command = new Command("status", "Show a study's sites and runs, and why a run is waiting.") { study, at, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            var view = await client.GetStudyAsync(parsed.GetRequiredValue(study), cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(view, parsed.InvocationConfiguration.Output);
            else
                StudyStatusWriter.Write(view, parsed.InvocationConfiguration.Output);
        });
        return command;
    }
}
