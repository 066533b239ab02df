using System.Runtime.ExceptionServices;

namespace Lamella.Pathology;

/// <summary>Writes the bags of encoded slides. Thread-safe.</summary>
internal sealed class BagWriter(ExtractionJob job, SlideStore store)
{
    /// <summary>Writes a slide's bag, unless its tiles refuse it.</summary>
    /// <returns>Its row for the catalogue.</returns>
    public SlideRecord Write(SlideWork slide)
    {
        if (slide.Fault is not null and not (SlideException or LamellaException { Code: ErrorCodes.FeatureNotFinite }))
            ExceptionDispatchInfo.Throw(slide.Fault);
        if (slide.Fault is { } fault)
            return SlidePreparer.WithFault(slide.Record, fault);
        if (slide.Tiles.Count == 0)
            return slide.Record;

        var tiles = slide.ListScores();
        var record = SlidePreparer.WithScores(slide.Record, tiles, job.Contract.LeaveOut ?? []);
        if (record.Verdict == SlideVerdict.Refused)
            return record;

        var path = store.BagOf(record.Slide);
        var bag = slide.ToBag(job.Contract.ToFeatureContract(job.Encoder.Dimension), job.Arithmetic?.Word ?? "");
        BagFile.Write(path, bag, tiles);
        return record with
        {
            TilesInBag = bag.Count,
            BagSha256 = FileDigest.Sha256(path),
            Seconds = job.Time.GetElapsedTime(slide.Started).TotalSeconds,
        };
    }
}
