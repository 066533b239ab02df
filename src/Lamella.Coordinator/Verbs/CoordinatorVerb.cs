using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary><c>coordinator</c>: manages a federation's coordinator. Each of its commands has a class of its own.</summary>
internal static class CoordinatorVerb
{
    public static Command Create() => new("coordinator", "Set up and run a federation's coordinator; admit and revoke sites.")
    {
        CoordinatorInitVerb.Create(),
        CoordinatorRunVerb.Create(),
        CoordinatorInviteVerb.Create(),
        CoordinatorAdmitVerb.Create(),
        CoordinatorRevokeVerb.Create(),
        CoordinatorMailVerb.Create(),
        CoordinatorStatusVerb.Create(),
        CoordinatorHealthVerb.Create(),
    };

    /// <param name="other">A verb of another project, such as the console's.</param>
    public static Command Create(Command other)
    {
        var command = Create();
        command.Add(other);
        return command;
    }

    public static Argument<string> Folder() => new("folder") { Description = "The coordinator's folder." };

    /// <summary>Creates a client for the running coordinator.</summary>
    /// <exception cref="LamellaException">The folder contains no coordinator.</exception>
    public static LocalClient CreateClient(string folder) =>
        new(CoordinatorFolder.Open(folder).Socket, $"./lamella coordinator run {ShellWord.Quote(folder)}");
}
