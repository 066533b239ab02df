namespace Lamella.Coordinator.Console;

/// <summary>Keeps the figures of every ended study for lists and comparisons. They are small, unlike its whole results.</summary>
internal sealed class StudyFigures(FetchedResults results, TimeProvider time)
{
    /// <summary>A live list asks every second, which must not repeat a fetch that fails.</summary>
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, Reading> readings = [];

    /// <summary>Waits for a study's current figures.</summary>
    /// <exception cref="LamellaException">Its results cannot be fetched.</exception>
    public Task<ComparedStudy> ReadAsync(StudyProgress progress)
    {
        lock (readings)
        {
            if (FindCurrent(progress) is { IsFaulted: false } known)
                return known;
            var work = Task.Run(() => FetchAsync(progress));
            readings[progress.Study.Study] = new Reading(progress.Edition, time.GetUtcNow(), work);
            return work;
        }
    }

    /// <summary>
    /// Gets a study's figures if they are read, and otherwise null. It starts to read one study at a time, so that a long list does not
    /// delay the page of a single study.
    /// </summary>
    public ComparedStudy? Find(StudyProgress progress)
    {
        if (!progress.HasResults)
            return null;
        lock (readings)
        {
            var work = FindCurrent(progress);
            if (work is null && readings.Values.All(reading => reading.Work.IsCompleted))
                work = ReadAsync(progress);
            return work is { IsCompletedSuccessfully: true } ? work.Result : null;
        }
    }

    /// <summary>Says why <see cref="Find"/> has no figures.</summary>
    public string DescribeAbsence(StudyProgress progress)
    {
        if (progress.Study.Retired is not null)
            return "Retired recipe";
        if (!progress.HasResults)
            return progress.Study is { IsOver: true, HasModel: false } ? "None" : "Not yet";
        lock (readings)
            return FindCurrent(progress) is { IsFaulted: true } ? "The report could not be written" : "Reading the result …";
    }

    private Task<ComparedStudy>? FindCurrent(StudyProgress progress)
    {
        if (!readings.TryGetValue(progress.Study.Study, out var reading) || reading.Edition != progress.Edition)
            return null;
        var isRetryDue = reading.Work.IsFaulted && time.GetUtcNow() > reading.Started + RetryAfter;
        return isRetryDue ? null : reading.Work;
    }

    private async Task<ComparedStudy> FetchAsync(StudyProgress progress)
    {
        if (progress.Study.Retired is { } notice)
            throw new LamellaException(ErrorCodes.RequestRefused, notice, "Compare results that were fetched earlier, with 'compare'.");

        var fetched = await results.Fetch(progress);
        var protocol = ProtocolReader.ReadFinished(Path.Combine(fetched.Folder, ProtocolYaml.FileName));
        return ComparedStudy.Read(protocol.Study, fetched.Folder, protocol);
    }

    private sealed record Reading(string Edition, DateTimeOffset Started, Task<ComparedStudy> Work);
}
