using System.CommandLine;

return await CommandRunner.RunAsync(new RootCommand("Lamella at a hospital: joins a federation, and runs the site.")
{
    SiteVerb.Create([SiteConsole.CreateVerb(), ViewerProgram.CreateVerb()]),
    LedgerVerb.Create(PatientTraceReader.OpenAsync),
}, args);
