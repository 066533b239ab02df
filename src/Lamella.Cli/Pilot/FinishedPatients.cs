namespace Lamella.Cli;

/// <summary>Names the results and the patients for a command that shows tiles. A pilot's folder knows its own.</summary>
/// <param name="Data">The folder at which the paths of the maps start; null if unknown.</param>
/// <param name="Site">The hospital; null if unknown.</param>
internal sealed record FinishedPatients(string Results, string? Data, string? Site)
{
    /// <summary>Completes the options. Those for a folder that is neither a pilot nor a validation stay as they are.</summary>
    /// <exception cref="LamellaException">A pilot has several hospitals, and none is named.</exception>
    public static FinishedPatients Find(string folder, string? data, string? site)
    {
        if (ValidationFolder.Find(folder) is { } validation)
            return new FinishedPatients(validation.Results, data ?? validation.FindData(), site ?? validation.Name.Value);
        if (PilotProject.FindStudy(folder) is not { IsFinished: true } pilot)
            return new FinishedPatients(folder, data, site);

        var sites = ResultsProtocol.Read(pilot.Results).Sites;
        if (site is null && sites.Length > 1)
        {
            throw new LamellaException(ErrorCodes.UsageWrong, "The pilot has several hospitals.",
                $"Choose one with --site: {string.Join(", ", sites.Select(one => one.Id))}.");
        }

        return new FinishedPatients(pilot.Results, data ?? pilot.FindData(), site ?? sites[0].Id.Value);
    }
}
