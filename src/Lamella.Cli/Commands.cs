namespace Lamella.Cli;

/// <summary>Lists the program's commands.</summary>
internal static class Commands
{
    public static RootCommand All() => new("Lamella trains histopathology models across hospitals; slides and "
        + "labels stay at the hospitals.")
    {
        DemoVerb.Create(),
        SlidesVerb.Create(),
        BagsVerb.Create(),
        EncoderVerb.Create(),
        LedgerVerb.Create(PatientTraceReader.OpenAsync),
        CoordinatorVerb.Create(CoordinatorConsole.CreateVerb(StudyRehearseVerb.RunAsync)),
        SiteVerb.Create([SiteConsole.CreateVerb(), ViewerProgram.CreateVerb()]),
        SimulateVerb.Create(),
        CompareVerb.Create(),
        PredictVerb.Create(),
        ExplainVerb.Create(),
        PassportVerb.Create(),
        ReviewTilesVerb.Create(),
        StudyVerb.Create(StudyDraftVerbs.All()),
    };
}
