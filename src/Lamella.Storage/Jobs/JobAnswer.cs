namespace Lamella.Storage;

/// <summary>
/// Gives a type to the result of a kind of job that has no part of its own in <see cref="JobResult"/>. It is declared once. The worker
/// writes with it and the asker reads with it, so they cannot disagree about the type or its JSON.
/// </summary>
internal sealed class JobAnswer<T>(JsonSerializerOptions? format = null)
    where T : class
{
    /// <param name="job">The job's id.</param>
    public JobResult Write(string job, T answer) => new(job) { Slides = JsonSerializer.SerializeToElement(answer, format) };

    /// <summary>Reads the answer; null if the result has none of this type.</summary>
    public T? Read(JobResult result)
    {
        try
        {
            return result.Slides?.Deserialize<T>(format);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
