using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Lamella.Fetcher;

/// <summary>Runs the hospital's own command without a shell. What it prints is discarded, because it may name a patient.</summary>
internal sealed partial class CommandClient(SlideArchive archive, TimeProvider time) : IArchiveClient
{
    private const string Remedy = "Run it by hand under the same account to see its message, then try again.";

    /// <summary>Time between two measurements of the folder, and how long its size may stay the same, as during a recall.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250), MaxSilence = TimeSpan.FromHours(2);

    private static readonly EnumerationOptions Copied =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    public int MaxAttempts => 3;

    /// <summary>Finds one thing to fetch: a command copies all slides of an identifier together.</summary>
    public Task<FetchAnswer> SearchAsync(string id, CancellationToken cancellation) => Task.FromResult(new FetchAnswer([""]));

    public async Task FetchAsync(ArchivedSlide slide, string folder, CancellationToken cancellation)
    {
        if (!slide.Id.Split('/').All(part => PlainName().IsMatch(part)))
            throw FetchException.InvalidId("each part between slashes must start with a letter, a digit or _, and may then also "
                + "contain spaces and . - + , # = ( )");
        using var process = Start(slide.Id, folder);
        try
        {
            process.StandardInput.Close();
            _ = process.StandardOutput.BaseStream.CopyToAsync(Stream.Null, cancellation);
            _ = process.StandardError.BaseStream.CopyToAsync(Stream.Null, cancellation);
            await WatchAsync(process.WaitForExitAsync(cancellation), folder);
        }
        finally
        {
            if (!process.HasExited)
                process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
        }

        // These are rclone's codes for a missing folder and a missing file.
        if (process.ExitCode is 3 or 4 || (process.ExitCode == 0 && !Directory.EnumerateFileSystemEntries(folder).Any()))
            throw new FetchException(FetchFailure.Missing);
        if (process.ExitCode != 0)
            throw FetchException.Transient($"The archive's command ended with exit code {process.ExitCode}.", Remedy);
    }

    /// <summary>Matches names that no program takes for an option, a pattern, a parent folder or another host.</summary>
    [GeneratedRegex(@"\A\w[\w .+,#=()-]{0,254}\z")]
    private static partial Regex PlainName();

    private Process Start(string id, string folder)
    {
        var words = archive.Command.Skip(1).Select(word => word.Replace(SlideArchive.IdMark, id).Replace(SlideArchive.FolderMark, folder));
        try
        {
            return Process.Start(new ProcessStartInfo(archive.Command[0], words)
            {
                WorkingDirectory = folder,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
        }
        catch (Win32Exception)
        {
            throw new FetchException(FetchFailureKind.Archive, $"The program '{archive.Command[0]}' is missing or may not be run.",
                "Install it, or correct the archive's command in the policy. The site's service runs only programs below /usr.");
        }
    }

    private async Task WatchAsync(Task exit, string folder)
    {
        var (bytes, since) = (0L, time.GetTimestamp());
        for (var hasEnded = false; !hasEnded;)
        {
            hasEnded = await exit.EndsWithinAsync(Interval, TimeProvider.System);
            var now = new DirectoryInfo(folder).EnumerateFiles("*", Copied).Sum(file => file.Exists ? file.Length : 0);
            if (now > archive.MaxBytes)
                throw FetchException.TooLarge(archive);
            if (now != bytes)
                (bytes, since) = (now, time.GetTimestamp());
            else if (time.GetElapsedTime(since) > MaxSilence)
                throw new FetchException(FetchFailureKind.Slide, "The archive's command wrote nothing for two hours.", Remedy);
        }

        await exit;
    }
}
