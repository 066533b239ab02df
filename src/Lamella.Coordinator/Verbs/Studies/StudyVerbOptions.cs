using System.CommandLine;

namespace Lamella.Coordinator;

/// <summary>Creates the options that the verbs for studies share.</summary>
internal static class StudyVerbOptions
{
    /// <summary>Path of the API below a console's address.</summary>
    public const string Api = "/api/v1";

    /// <summary>The environment variable with the token; other users of a machine can read a command's arguments.</summary>
    public const string TokenVariable = "LAMELLA_TOKEN";

    public static Option<string> Coordinator() => new("--at")
    {
        Description = $"The coordinator's folder, or the https:// address of its console, with a token in {TokenVariable}.",
        Required = true,
    };

    public static Argument<string> Study() => new("study") { Description = "The study's short name, or the first digits of its hash." };

    public static Option<string?> By() =>
        new("--by") { Description = "Your name; stored in the ledger. Required with a folder; a console takes the token's owner." };

    /// <summary>Gets the name of the person who acts; a console ignores it.</summary>
    /// <exception cref="LamellaException">It is missing.</exception>
    public static string RequireName(string? by, string at) => by ?? (ParseAddress(at) is not null ? ""
        : throw new LamellaException(ErrorCodes.UsageWrong, "Option '--by' is required.", "Add --by with your name."));

    /// <summary>Creates a client for a coordinator's folder, or for the address of its console.</summary>
    /// <exception cref="LamellaException">The folder contains no coordinator, or the token is missing or would be readable.</exception>
    public static LocalClient CreateClient(string at)
    {
        if (ParseAddress(at) is not { } address)
            return CoordinatorVerb.CreateClient(at);
        if (address.Scheme != Uri.UriSchemeHttps && !address.IsLoopback)
            throw new LamellaException(ErrorCodes.UsageWrong, $"Your token would travel to {address.Host} without encryption.",
                "Use the console's https:// address.");
        return Environment.GetEnvironmentVariable(TokenVariable)?.Trim() is { Length: > 0 } token && token.All(char.IsAsciiLetterOrDigit)
            ? new LocalClient(new Uri(address, Api + "/"), token)
            : throw new LamellaException(ErrorCodes.SignInRefused, $"The variable {TokenVariable} has no token.",
                $"Create one at {new Uri(address, "/tokens")}, then run: export {TokenVariable}=TOKEN");
    }

    private static Uri? ParseAddress(string at) =>
        Uri.TryCreate(at, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" ? address : null;
}
