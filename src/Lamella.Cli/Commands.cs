using System.CommandLine.Help;

namespace Lamella.Cli;

/// <summary>Lists the program's commands, by who needs them.</summary>
internal static class Commands
{
    public static RootCommand All()
    {
        var site = SiteVerb.Create([SiteConsole.CreateVerb(), ViewerProgram.CreateVerb()]);
        var coordinator = CoordinatorVerb.Create(CoordinatorConsole.CreateVerb(StudyRehearseVerb.RunAsync));
        var study = StudyVerb.Create(StudyDraftVerbs.All());
        CommandGroup[] groups =
        [
            new("Start here", [DemoVerb.Create(), PilotVerb.Create(), ValidateVerb.Create()]),
            new("For researchers", [study, SimulateVerb.Create(), CompareVerb.Create(), EncoderVerb.Create(), BagsVerb.Create()]),
            new("For pathologists", [PredictVerb.Create(), ExplainVerb.Create(), ReviewTilesVerb.Create(), PassportVerb.Create()]),
            new("For a hospital's data steward and administrator", [site, SlidesVerb.Create()]),
            new("For the consortium's administrator", [coordinator, LedgerVerb.Create(PatientTraceReader.OpenAsync)]),
        ];

        var root = new RootCommand("Lamella trains histopathology models across hospitals; slides and labels stay at the hospitals.");
        foreach (var command in groups.SelectMany(group => group.Commands))
            root.Add(command);
        root.Options.OfType<HelpOption>().Single().Action = new GroupedHelp(groups);
        return root;
    }
}
