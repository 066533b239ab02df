using Lamella.Cli;

Lamella.Storage.Disk.KeepNewFilesPrivate();
return await CommandRunner.RunAsync(Commands.All(), args);
