using System.CommandLine;

Lamella.Storage.Disk.KeepNewFilesPrivate();
return await CommandRunner.RunAsync(new RootCommand("Lamella at a hospital: joins a federation, and runs the site.")
{
    SiteVerb.Create([SiteConsole.CreateVerb(), ViewerProgram.CreateVerb()]),
    LedgerVerb.Create(PatientTraceReader.OpenAsync),
}, args);
