namespace Lamella.Coordinator.Console;

/// <summary>
/// Decides who may take a study's model from the console, and records each download. A model without differential privacy reveals
/// patients, so it goes only to the researcher who proposed its study. The study's hospitals get it from their own sites.
/// </summary>
internal static class ModelDownloads
{
    /// <summary>The folders and files of a study's results from which a model can be put together.</summary>
    private static readonly string[] Parts = [ResultsModels.FolderName, StudyDownload.Passport, CoefficientTable.FileName];

    public static bool IsAllowed(HttpContext call, StudyView study)
    {
        if (study.HasGuarantee)
            return true;

        // The ledger knows a proposer only by name, and an identity provider can give two people the same.
        var namesakes = call.RequestServices.GetRequiredService<PeopleFile>().List().Count(person => study.IsBy(person.Name));
        return call.User.IsInRole(CoordinatorConsole.Researcher) && study.IsBy(call.GetName()) && namesakes <= 1;
    }

    /// <exception cref="LamellaException">The person may not have the study's models.</exception>
    public static void Require(HttpContext call, StudyView study)
    {
        if (!IsAllowed(call, study))
            throw ModelRelease.Refuse(study.Name, study.By);
    }

    /// <summary>Gets whether a path within a study's results has a model. Its card describes it, and has no weights.</summary>
    public static bool HasModel(string path) => Path.GetFileName(path) != PassportFolder.Card && path.Split('/').Intersect(Parts).Any();

    /// <summary>Records the download before it begins, and also a refusal.</summary>
    /// <exception cref="LamellaException">The person may not have it.</exception>
    public static Task RecordAsync(HttpContext call, StudyView study) => call.RequestServices.GetRequiredService<ActLog>().RecordAsync(call,
        $"Download a model of study {study.Name} ({Readable.Hash(study.Study)})", () =>
        {
            Require(call, study);
            return Task.FromResult(true);
        }, _ => "Downloaded.");
}
