namespace Lamella.Cli;

/// <summary>Finds the user's token for huggingface.co where that site's own tools look for it.</summary>
internal static class MirrorToken
{
    /// <summary>Gets the token of <c>HF_TOKEN</c>, or else the one that <c>hf auth login</c> has stored; null without any.</summary>
    public static string? Find()
    {
        if (ReadVariable("HF_TOKEN") is { } token)
            return token;
        var file = GetFile();
        return File.Exists(file) ? Trim(File.ReadAllText(file)) : null;
    }

    private static string GetFile()
    {
        var user = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        var cache = ReadVariable("XDG_CACHE_HOME") ?? Path.Combine(user, ".cache");
        var home = ReadVariable("HF_HOME") ?? Path.Combine(cache, "huggingface");
        return ReadVariable("HF_TOKEN_PATH") ?? Path.Combine(home, "token");
    }

    private static string? ReadVariable(string name) => Trim(Environment.GetEnvironmentVariable(name));

    private static string? Trim(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
