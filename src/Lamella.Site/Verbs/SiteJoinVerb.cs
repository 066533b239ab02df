using System.CommandLine;

namespace Lamella.Site;

/// <summary><c>site join FOLDER</c>: creates the site's key, which never leaves it, and gets a certificate.</summary>
internal static class SiteJoinVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var file = new Option<FileInfo?>("--code-file")
        {
            Description = "File with the join code; if missing, the command asks for the code or reads it from standard input."
        };
        var code = new Option<string?>("--code")
        {
            Description = "The join code. Other users of this machine can read it, so prefer --code-file."
        };
        var proxy = new Option<string?>("--proxy")
        {
            Description = "The hospital's proxy, http://host:port; saved in site.json, where you can add a user and password."
        };
        var command = new Command("join", "Join a federation with a join code. Creates the site's key, or uses the credential "
            + "lamella-site-key; the key never leaves this machine.") { folder, file, code, proxy };
        command.SetAction(async (parsed, cancellation) =>
        {
            FolderOwner.RequireOwner(parsed.GetRequiredValue(folder));
            var typed = parsed.GetValue(code);
            if (typed is not null)
                parsed.InvocationConfiguration.Error.WriteLine("Warning: other users of this machine can read a command's arguments, and "
                    + "so the join code. Use --code-file, or paste the code when asked.");
            var joining = typed is null ? ReadCode(parsed.GetValue(file)) : JoinCode.Parse(typed);
            var place = new SiteFolder(parsed.GetRequiredValue(folder));
            var (output, isNew) = (parsed.InvocationConfiguration.Output, !SiteIdentity.Exists(place.Identity));
            RequireSame(place, joining);
            if (parsed.GetValue(proxy) is { } through)
                SiteSettings.SetProxy(place.Settings, through);
            if (SiteSettings.DescribeIgnoredProxy(SiteSettings.Read(place.Settings).Proxy is not null) is { } ignored)
                parsed.InvocationConfiguration.Error.WriteLine(ignored);
            await FollowAsync(place, joining, output, cancellation);

            // A running site writes to the same log; two writers would damage it.
            using var held = SiteLock.Acquire(place);
            using var log = new EgressLog(place.EgressLog, TimeProvider.System);
            using var identity = await EgressGate.JoinAsync(joining, place.Identity, log, SiteSettings.Read(place.Settings).ToProxy(),
                cancellation);
            DefaultPolicy.WriteIfMissing(place.Policy, identity.Address);
            output.WriteLine($"{identity.Site} has joined. Its certificate is valid until "
                + $"{identity.Certificate.NotAfter.ToUniversalTime():yyyy-MM-dd} and renews itself.");
            if (identity.JoinedAsAdmitted)
                output.WriteLine("Its key is admitted already, so nobody needs to compare words.");
            else
                ShowWords(output, identity.Site, identity.Words);
            if (isNew && identity.JoinedUnderKnownName && new LostRecords(place, identity.Site).Describe() is var lost)
                parsed.InvocationConfiguration.Error.WriteLine($"Warning: {lost.Code} {lost.Fault} {lost.Remedy}");
            output.WriteLine($"Read this hospital's policy and adapt it: {place.Policy}");
            var quoted = ShellWord.Quote(parsed.GetRequiredValue(folder));
            output.WriteLine("It admits only studies with differential privacy, unless the data steward records the consortium's "
                + $"agreement: ./lamella site policy {quoted} --agreement TITLE");
            output.WriteLine($"Next: ./lamella site run {quoted}");
            output.WriteLine($"Then say who gets an e-mail when a study waits: ./lamella site contacts {quoted} --steward ADDRESS");
        });
        return command;
    }

    /// <summary>Reads a join code from a file, or asks for it where none is named.</summary>
    internal static JoinCode ReadCode(FileInfo? file) => JoinCode.Parse(file switch
    {
        null => ConsoleInput.ReadLine("Join code"),
        { Exists: true } => File.ReadLines(file.FullName).FirstOrDefault(""),
        _ => throw new LamellaException(ErrorCodes.FileMissing, $"File not found: '{file.FullName}'.", "Check the path."),
    });

    /// <summary>Shows the six words that the coordinator's administrator needs to admit the site.</summary>
    internal static void ShowWords(TextWriter output, SiteId site, string words)
    {
        output.WriteLine();
        output.WriteLine($"  {words}");
        output.WriteLine();
        output.WriteLine("Read these six words to the coordinator's administrator by telephone. To admit this site, the administrator "
            + $"runs: ./lamella coordinator admit FOLDER {site}");
    }

    /// <summary>Throws if the folder belongs to another site, because ledger and egress log belong to one.</summary>
    internal static void RequireSame(SiteFolder place, JoinCode code)
    {
        if (SiteIdentity.Exists(place.Identity) && SiteIdentity.SiteOf(place.Identity) is var site && site != code.Site)
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The folder belongs to {site}, the code is for {code.Site}.",
                "Choose another folder.");
    }

    /// <summary>Follows the site's coordinator to the address in a join code, if that is new.</summary>
    internal static async Task FollowAsync(SiteFolder place, JoinCode code, TextWriter output, CancellationToken cancellation)
    {
        if (!SiteIdentity.Exists(place.Identity))
            return;
        var (address, authority) = SiteIdentity.ReadCoordinator(place.Identity);
        authority.Dispose();
        if (address != code.Address)
            output.WriteLine(await CoordinatorMove.FollowAsync(place, code.Address, cancellation));
    }
}
