using System.CommandLine;

Lamella.Storage.Disk.KeepNewFilesPrivate();
return await CommandRunner.RunAsync(new RootCommand("Lamella's coordinator.")
{
    CoordinatorVerb.Create(CoordinatorConsole.CreateVerb()),
    StudyVerb.Create(),
    LedgerVerb.Create(),
}, args);
