using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>study propose|status|watch|cancel|fetch|dossier</c>: manages studies with hospitals.</summary>
internal static class StudyVerb
{
    /// <param name="others">Verbs that need no coordinator; they are listed first.</param>
    public static Command Create(params IEnumerable<Command> others)
    {
        var command = new Command("study",
            "Write and check study protocols, propose them to hospitals, watch their progress, and download the results.");
        foreach (var verb in others.Concat([
            .. StudyQuestionVerbs.All(),
            StudyProposeVerb.Create(), StudyStatusVerb.Create(), StudyWatchVerb.Create(), StudyCancelVerb.Create(), StudyFetchVerb.Create(),
            StudyUpdateVerb.Create(),
            StudyTissueVerb.Create(),
            StudyContactVerb.Create(),
            StudyDossierVerb.Create(),
        ]))
        {
            command.Add(verb);
        }

        return command;
    }
}
