namespace Lamella.Cli;

/// <summary>Gives the features of another program their slides, so that they get heatmaps, and says which get none.</summary>
/// <param name="folder">The folder of the pilot or validation.</param>
internal sealed class TilePlacer(string folder, PilotTerminal terminal, bool isUnconfined)
{
    private const int MaxNamed = 3;

    /// <summary>Gets the full path of the option's folder; null if it is not given.</summary>
    /// <exception cref="LamellaException">It does not exist.</exception>
    public static string? RequireFolder(string? slides)
    {
        if (slides is null)
            return null;
        if (!Directory.Exists(slides))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder of slides '{slides}' does not exist.", "Correct --slides.");
        return Path.GetFullPath(slides);
    }

    /// <param name="files">The names of the bags' files in <paramref name="bags"/>.</param>
    /// <returns>Whether other slides are known than at the last time.</returns>
    /// <exception cref="LamellaException">Most of the features do not fit these slides.</exception>
    public async Task<bool> PlaceAsync(string bags, ImmutableArray<string> files, string slides, double? micronsPerPixel,
        CancellationToken cancellation)
    {
        var earlier = Placement.Read(folder)?.Placed ?? ImmutableSortedDictionary<string, PlacedSlide>.Empty;
        var job = new PlacementJob(bags, files, slides, micronsPerPixel, earlier);
        var found = await ConfinedWorker.RunAsync(job, PlacementJob.Answer.Read, "slides", isUnconfined, cancellation);

        // Where most tiles miss their tissue, the others may hit theirs by chance.
        var misfits = found.Refusals.Count(refusal => refusal.Value != Placement.NoSlide);
        if (found.Placed.Count <= misfits)
        {
            var fault = $"The features do not fit the slides in '{slides}', so heatmaps would show the wrong tissue. {Describe(found)}";
            throw new LamellaException(ErrorCodes.UsageWrong, fault,
                "Name the slides from which the features were made. To go on without heatmaps, leave out --slides.");
        }

        found.Write(folder);
        terminal.Say($"The tiles of {Readable.Counted(found.Placed.Count, "slide")} lie on tissue, so these get heatmaps.");
        if (!found.Refusals.IsEmpty)
            terminal.Say($"Warning: no picture for {Readable.Counted(found.Refusals.Count, "bag")}. {Describe(found)}");
        return !found.Placed.SequenceEqual(earlier);
    }

    private static string Describe(Placement found)
    {
        var misfitsFirst = found.Refusals.OrderBy(refusal => refusal.Value == Placement.NoSlide);
        return string.Join(' ', misfitsFirst.Take(MaxNamed).Select(refusal => $"'{refusal.Key}': {refusal.Value}."));
    }
}
