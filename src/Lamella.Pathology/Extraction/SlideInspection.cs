namespace Lamella.Pathology;

/// <summary>A detailed examination of one slide.</summary>
/// <param name="Slide">Its verdict with the default contract.</param>
/// <param name="Resolution">um/px of level 0 and its source; null if unknown.</param>
/// <param name="Levels">Its pyramid, finest first.</param>
/// <param name="Identifying">Metadata that may identify a person: kinds and locations, without values.</param>
internal sealed record SlideInspection(ScannedSlide Slide, Resolution? Resolution, IReadOnlyList<SlideLevel> Levels,
    IReadOnlyList<IdentifyingInfo> Identifying)
{
    /// <summary>Inspects a slide.</summary>
    /// <param name="micronsPerPixel">um/px if the file does not state it; null if unknown.</param>
    public static SlideInspection Of(string path, double? micronsPerPixel, CancellationToken cancellationToken = default)
    {
        var contract = ExtractionContract.Usual;
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        var file = Path.GetFileName(path);
        var job = new ExtractionJob
        {
            SlideFolder = Path.GetDirectoryName(Path.GetFullPath(path))!,
            Contract = contract,
            Encoder = encoder,
            MicronsPerPixel = micronsPerPixel
        };
        var examiner = new SlideExaminer(job);
        using var examined = examiner.Examine(file, file, cancellationToken);
        var info = examined.Slide?.Info;
        var resolution = info is null ? null : examiner.ResolutionOf(info, slideOverride: null);
        List<IdentifyingInfo> identifying = [.. examined.Slide?.Identifying ?? []];
        if (FileNameCheck.MayNamePerson(file))
            identifying.Insert(0, new IdentifyingInfo(IdentifyingKind.FileName, "the file's own name"));
        return new SlideInspection(
            new ScannedSlide(file, info?.Format ?? "", info?.Width ?? 0, info?.Height ?? 0, examined.Verdict, examined.Findings,
                examined.Measures, examined.Tiles.Count, Patient: ""),
            resolution, examined.Slide?.Levels ?? [], identifying);
    }
}
