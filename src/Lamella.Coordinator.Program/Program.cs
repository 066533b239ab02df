using System.CommandLine;

return await CommandRunner.RunAsync(new RootCommand("Lamella's coordinator.")
{
    CoordinatorVerb.Create(CoordinatorConsole.CreateVerb()),
    StudyVerb.Create(),
    LedgerVerb.Create(),
}, args);
