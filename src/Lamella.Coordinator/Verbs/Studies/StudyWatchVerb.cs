using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study watch STUDY --at FOLDER</c>: shows a study's progress until its runs have ended and are scored.</summary>
internal static class StudyWatchVerb
{
    public static Command Create()
    {
        var (study, at) = (StudyVerbOptions.Study(), StudyVerbOptions.Coordinator());
        var command = new Command("watch",
            "Show a study's progress at every site, until its runs have ended and their models are scored.") { study, at };
        command.SetAction(async (parsed, cancellation) =>
        {
            using var client = StudyVerbOptions.CreateClient(parsed.GetRequiredValue(at));
            var last = await StudyMonitor.FollowAsync(client, parsed.GetRequiredValue(study), parsed.InvocationConfiguration.Output,
                cancellation);
            foreach (var site in last.Sites.Where(s => s.ScoresDue > 0))
            {
                parsed.InvocationConfiguration.Output.WriteLine($"{site.Site} has not scored {site.ScoresDue} models; "
                    + (site.IsConnected ? "run there: ./lamella site status FOLDER."
                        : "it is not connected, and sends the scores when it reconnects."));
            }

            return last.Status is StudyStatus.Completed or StudyStatus.CompletedDegraded ? 0 : 1;
        });
        return command;
    }
}
