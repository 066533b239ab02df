using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Keeps jobs of one kind with all that resumes them, a file for each.</summary>
/// <param name="ending">How the names of these files end.</param>
internal sealed class SavedJobs<T>(string folder, string ending, ILogger log)
    where T : class
{
    /// <summary>Reads the jobs. A damaged file is logged and skipped, so that it does not stop the site.</summary>
    /// <param name="pattern">Selects their names.</param>
    public List<T> List(string pattern = "*") =>
        Directory.Exists(folder) ? [.. Directory.GetFiles(folder, pattern + ending).Select(Read).OfType<T>()] : [];

    public void Save(string name, T job) => JsonFile.Replace(Path.Combine(folder, name + ending), job, LocalJson.Options);

    public void Delete(string name) => DurableFile.Delete(Path.Combine(folder, name + ending));

    private T? Read(string file)
    {
        try
        {
            return JsonFile.Read<T>(file, LocalJson.Options, "Delete the file, and start the job again.");
        }
        catch (LamellaException fault)
        {
            log.Failed(fault.Code, fault.Fault, fault.Remedy);
            return null;
        }
    }
}
