namespace Lamella.Bundles;

/// <summary>The source tree from which a bundle is built.</summary>
internal sealed record SourceTree(string Root)
{
    /// <summary>The time used if the tree has no commit: the earliest time in zip files.</summary>
    private static readonly DateTimeOffset NoTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Gets the folder for build output, separate from that of normal builds.</summary>
    public string Artifacts => Path.Combine(Root, "artifacts", "bundle");

    /// <summary>Gets the folder with what bundles need for licences that packages do not bring.</summary>
    public string Licences => Path.Combine(Root, "eng", "bundle", "licences");

    /// <summary>Finds the source tree that contains this program.</summary>
    /// <exception cref="LamellaException">The program is not in a source tree.</exception>
    public static SourceTree Find()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "Lamella.slnx")))
                return new SourceTree(folder.FullName);
        }

        throw BundleFault.Of("This program is not in Lamella's source tree, from "
            + "which bundles are built.", "Run the command in a checkout: ./lamella bundle ...");
    }

    /// <summary>Gets the time for all files in a bundle: <c>SOURCE_DATE_EPOCH</c>, or else the time of the last commit.</summary>
    public async Task<DateTimeOffset> TimeAsync(CancellationToken cancellation)
    {
        if (Environment.GetEnvironmentVariable("SOURCE_DATE_EPOCH") is { Length: > 0 } said)
            return Seconds(said) ?? throw new LamellaException(ErrorCodes.UsageWrong, "SOURCE_DATE_EPOCH is not a number.",
                "Set it to seconds since 1970, or unset it.");
        var (exit, output) = await ChildProgram.TryRunAsync("git", ["-C", Root, "log", "-1", "--format=%ct"], cancellation);
        return exit == 0 && Seconds(output.Trim()) is { } time ? time : NoTime;
    }

    private static DateTimeOffset? Seconds(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            && seconds <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
