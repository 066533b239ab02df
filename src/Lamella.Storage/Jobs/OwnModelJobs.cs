using System.Diagnostics.CodeAnalysis;

namespace Lamella.Storage;

/// <summary>Writes the site's <see cref="OwnModel"/> of a run as <see cref="JobFolder.SentModel"/>, which the site then encrypts.</summary>
internal sealed record OwnModelJob : RunJob
{
    public OwnModelJob()
    {
    }

    /// <summary>Creates it for the study and data of another job.</summary>
    [SetsRequiredMembers]
    public OwnModelJob(RunJob job)
        : base(job)
    {
    }
}

/// <summary>Tests the own models in <see cref="JobFolder.ReceivedModels"/> on the site's test patients.</summary>
internal sealed record RivalsJob : RunJob
{
    public RivalsJob()
    {
    }

    /// <summary>Creates it for the study and data of another job.</summary>
    [SetsRequiredMembers]
    public RivalsJob(RunJob job, ScoreOrder order)
        : base(job)
    {
        Senders = [.. order.Received.Select(sent => sent.Site)];
    }

    public static JobAnswer<RivalFigure[]> Answer { get; } = new(JobFolder.Json);

    /// <summary>Gets the hospitals of the models, in the order of the file.</summary>
    public required ImmutableArray<SiteId> Senders { get; init; }
}
