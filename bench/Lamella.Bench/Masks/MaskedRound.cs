using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary>One masked round on files, through a site's pipeline and the coordinator's job, without a ledger or a network.</summary>
internal sealed class MaskedRound
{
    private readonly string folder, model;
    private readonly FileBlobStore blobs;
    private readonly RunPlan plan;
    private readonly StudyState study;
    private readonly UpdateMade plain;
    private readonly List<CountedUpdate> masked = [];

    public MaskedRound(string folder, StudyProtocol protocol)
    {
        (this.folder, blobs, study) = (folder, new FileBlobStore(folder), SampleStudy.StateOf(protocol));
        plan = RunPlan.Of(protocol, new RunId(study.Study, protocol.Strategies[0].Name, 1));
        var keys = study.TrainingSites.ToImmutableSortedDictionary(site => site, MaskedFiles.PublicKeyOf);
        study = study with { Attempt = new AttemptState(1, keys, 0, "") { Keys = keys } };
        model = WriteVector("");
        plain = new UpdateMade(WriteVector(UpdateLayout.Delta), new VectorFormat(plan.Manifest, [UpdateLayout.Delta]).Length,
            NetworkRounds.Samples, 0, 1, null, null, 0, 0);
    }

    private RunState Run => new(plan.Run) { Masks = new MaskedRun(1) };

    /// <summary>Masks and stores a site's update.</summary>
    public void Mask(SiteId id)
    {
        var site = new StoredUpdateSite(id, blobs, plain);
        var pipeline = new UpdatePipeline(new ReleaseRegister(new SiteFolder(folder)), site, new SiteMasks(id, site));
        var order = new RoundOrder(plan.Run, 1, RoundKind.Training, model, null, null, 1, [])
        {
            Attempt = new AttemptOrder(1, study.TrainingSites.Length, [], KeepsState: true) { Context = new Head(1, model), Run = Run },
        };
        var made = pipeline.TrainAsync(order, study, site, _ => { }, CancellationToken.None).GetAwaiter().GetResult();
        masked.Add(new CountedUpdate(id, 1, made.Update, made.Samples, 1));
    }

    /// <summary>Creates the next model from the masked files of all sites.</summary>
    public void Aggregate()
    {
        var round = new RoundState(1, RoundKind.Training, model, []) { Contributions = [.. masked] };
        var run = Run with { CurrentRound = round };
        if (new RoundJobExecutor(blobs).Execute(new AggregateRound(plan.Run, 1), plan, run) is JobFailed failed)
            throw new InvalidOperationException($"{failed.Code}: {failed.Reason}");
    }

    /// <summary>Writes a vector in pieces, so that the process never holds a whole model.</summary>
    private string WriteVector(string part)
    {
        using var writer = blobs.Create();
        writer.Write(new VectorFormat(plan.Manifest, [part]).CreateHeader());
        float[] piece = [.. Enumerable.Range(1, 1 << 14).Select(i => i * 1e-7f)];
        for (var left = plan.Manifest.TotalCount; left > 0; left -= piece.Length)
            writer.Write(MemoryMarshal.AsBytes(piece.AsSpan(0, Math.Min(left, piece.Length))));
        return writer.Commit();
    }
}
