namespace Lamella.Pathology;

/// <summary>
/// Prepares slides for encoding, ahead of the encoder: checks which bags exist, and says how to examine the other slides.
/// Only the examinations may run side by side.
/// </summary>
internal sealed class SlidePreparer
{
    private static readonly string Above = $"..{Path.DirectorySeparatorChar}";

    private readonly ExtractionJob job;
    private readonly SlideStore store;
    private readonly CancellationToken cancellationToken;
    private readonly Dictionary<string, SlideRecord> known;
    private readonly HashSet<string> knownInputs;
    private readonly HashSet<string> present;
    private readonly HashSet<string> withdrawn;
    private readonly Dictionary<string, (string File, string Patient)> used = [];
    private readonly Lazy<HashSet<long>> goneSizes;
    private readonly SlideExaminer examiner;
    private readonly SlideFileIndex index = new();
    private readonly DuplicateNameCheck namesakes;
    private readonly string contract;

    /// <param name="files">All slides of the folder; none for a worker, which sees only its own.</param>
    public SlidePreparer(ExtractionJob job, SlideStore store, IReadOnlyList<string> files, CancellationToken cancellationToken)
    {
        (this.job, this.store, this.cancellationToken) = (job, store, cancellationToken);
        present = files.Select(FullName).ToHashSet();
        known = store.Catalogue.Slides().ToDictionary(slide => slide.File);
        knownInputs = [.. known.Values.Select(slide => slide.Inputs)];
        goneSizes = new(() => [.. known.Values.Where(old => old.BagSha256.Length > 0 && !Exists(old)).Select(old => old.Bytes)]);
        examiner = new SlideExaminer(job) { FindUploaded = digest => store.Corrections.FindOutlines(store.Pseudonyms.OfSlide(digest)) };
        namesakes = new DuplicateNameCheck(job, files, known.Values);
        contract = job.Contract.ToFeatureContract(job.Encoder.Dimension).Hash();
        Bytes = files.Sum(GetBytes);

        // The store remembers withdrawals, for a later command that knows no site.
        var remembered = known.Values.Where(row => row.Has(FindingCodes.Withdrawn)).Select(row => row.Patient);
        withdrawn = job.Withdrawn.Concat(remembered).ToHashSet(ComposedText.Comparer);
    }

    /// <summary>Gets the size of all slides in bytes, for estimates.</summary>
    public long Bytes { get; }

    /// <summary>Gets the size of a slide in bytes.</summary>
    public long GetBytes(string file) => Facts(file).Bytes;

    /// <summary>Puts slides with a patient first: of identical files, the first is used.</summary>
    public IEnumerable<string> Order(IEnumerable<string> files) => files.OrderBy(file => PatientOf(file).Length == 0);

    /// <summary>
    /// Returns true if a slide must be examined, as far as the catalogue tells. No pixels are read. One that may be a renamed slide or a
    /// copy is left to <see cref="Prepare"/>.
    /// </summary>
    public bool IsNew(string file)
    {
        if (IsWithdrawn(file))
            return false;
        var (bytes, changed) = Facts(file);
        if (known.GetValueOrDefault(FullName(file)) is not { } before)
            return !goneSizes.Value.Contains(bytes);
        if (StaysExcluded(before, file))
            return false;
        if (before.Digest.Length == 0 || before.Bytes != bytes || before.Changed != changed)
            return true;
        var record = Record(file, bytes, changed, before.Digest);
        return Current(before, record) is null && !IsStillRefused(before, record)
            && before.Findings.All(finding => finding.Code != FindingCodes.Duplicate);
    }

    /// <summary>Returns true if a slide of an archive must be fetched before <see cref="Prepare"/>.</summary>
    public bool NeedsFile(string file)
    {
        if (IsExcluded(file) || IsWithdrawn(file))
            return false;

        // Only the slide can show its stain, that it names another patient than the table, or that a damaged one was replaced.
        return known.GetValueOrDefault(FullName(file)) is not { } before || IsNew(file) || before.Patient != PatientOf(file)
            || before is { BagSha256.Length: > 0, Format: DicomSlide.Format, Description: null } || SlideStain.NeedsMeasuring(before)
            || before.Findings.Any(finding => finding.Code is FindingCodes.Damaged or FindingCodes.Unreadable)
            || (before.Findings.Any(finding => finding.Code == FindingCodes.Duplicate) ? FindCopy(before) is null
                : before.Measures.ReaderVersion < EarlierReadings.ReaderVersion);
    }

    /// <summary>Returns true if this run or an earlier one excludes a slide.</summary>
    public bool IsExcluded(string file) => job.Overrides.Find(file) is { Exclude: true }
        || (known.TryGetValue(FullName(file), out var before) && StaysExcluded(before, file));

    /// <summary>Refuses a slide that cannot be read. If it has a bag, that is kept.</summary>
    public SlideWork Refuse(string file, Finding finding)
    {
        var (bytes, changed) = Facts(file);
        return known.GetValueOrDefault(FullName(file)) is { BagSha256.Length: > 0 } before
            ? new SlideWork(before, examined: null, kept: true, job.Encoder.Dimension) { IsUnreachable = true }
            : new SlideWork(Record(file, bytes, changed, "") with { Verdict = SlideVerdict.Refused, Findings = [finding] }, examined: null,
                kept: false, job.Encoder.Dimension);
    }

    /// <summary>Keeps a slide's bag without its patient; null if it has no bag.</summary>
    public SlideWork? RemovePatient(SlideRecord row) => Current(row, row) is not { } header ? null
        : new SlideWork(WithPatientFinding(row with { Patient = "", PatientPseudonym = "" }), examined: null, kept: true,
            job.Encoder.Dimension)
        { PatientInBag = header.PatientId };

    /// <summary>Marks a slide as refused after an error.</summary>
    public static SlideRecord WithFault(SlideRecord record, Exception fault)
    {
        var finding = fault is SlideException slide
            ? slide.Finding
            : new Finding(FindingCodes.NotFinite, SlideVerdict.Refused,
                "The encoder returned invalid numbers for a tile of this slide. Check the slide, and exclude the region or the slide.");
        return record with { Verdict = SlideVerdict.Refused, Findings = [finding, .. record.Findings], TilesInBag = 0, BagSha256 = "" };
    }

    /// <summary>Adds the number of bad tiles, and a finding if there are many.</summary>
    /// <param name="tiles">All tiles of the slide; empty if they were not scored.</param>
    /// <param name="leaveOut">The defects that leave a tile out.</param>
    public static SlideRecord WithScores(SlideRecord record, IReadOnlyList<ScoredTile> tiles, IReadOnlyCollection<TileDefect> leaveOut)
    {
        if (tiles.Count == 0)
            return record;
        var bad = BadTiles.Of(tiles, leaveOut);
        Finding[] findings = [.. record.Findings.Concat(SlideJudge.Tiles(bad, tiles.Count)).OrderByDescending(finding => finding.Verdict)];
        return record with
        {
            Measures = record.Measures with { BadTiles = bad },
            Findings = findings,
            Verdict = SlideJudge.Overall(findings),
        };
    }

    /// <summary>Returns true if the slide was unreachable or unreadable, so that nothing is known about it.</summary>
    public static bool IsUnreachable(SlideRecord record) =>
        record.Findings.Any(finding => finding.Code is FindingCodes.Unreachable or FindingCodes.NotPermitted);

    /// <summary>Checks whether a slide's bag exists. If not, the result has an <see cref="SlideWork.Examine"/>.</summary>
    public SlideWork Prepare(string file)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var (bytes, changed) = Facts(file);
        var before = known.GetValueOrDefault(FullName(file));
        if (before is not null && StaysExcluded(before, file))
            return new SlideWork(before, examined: null, kept: true, job.Encoder.Dimension);
        string digest;
        try
        {
            digest = before is { Digest.Length: > 0 } && before.Bytes == bytes && before.Changed == changed
                ? before.Digest
                : IsInArchiveOnly(file) ? "" : ContentDigest.Of(job.Locate(file), store.HasSlide, job.Retry, cancellationToken);
        }
        catch (SlideException fault)
        {
            return Refuse(file, fault.Finding);
        }

        var isOldReading = before?.Measures.ReaderVersion < EarlierReadings.ReaderVersion;
        if (before?.Digest == digest)
            before = new EarlierReadings(job, store, examiner).Check(before, file, cancellationToken);
        // Without its inputs a slide is examined again, and keeps its bag.
        if (before is not null && SlideStain.NeedsMeasuring(before))
            before = before with { Inputs = "" };
        var record = Record(file, bytes, changed, digest);
        if (!IsExcluded(file))
            record = record with { Description = job.Describe(file, (before ?? RenamedFrom(record))?.Description) };
        if (job.Overrides.Find(file) is not { Exclude: true } && Twin(record) is { } twin)
            return new SlideWork(record with { Verdict = SlideVerdict.Refused, Findings = [twin] }, examined: null, kept: false,
                job.Encoder.Dimension);
        before ??= RenamedFrom(record);
        var hasOldRegions = HasOldRegions(before, isOldReading, file);
        if (before is not null && !hasOldRegions && Current(before, record) is { } header)
        {
            var kept = WithOutlineUse(before, file) with { File = record.File, Bytes = bytes, Changed = changed };
            return KeepExisting(kept, record, header, Renamed(record));
        }

        if (before is not null && !hasOldRegions && IsStillRefused(before, record))
            return new SlideWork(before with
            {
                File = record.File,
                Bytes = bytes,
                Changed = changed,
                Patient = record.Patient,
                PatientPseudonym = record.PatientPseudonym
            }, examined: null, kept: true, job.Encoder.Dimension)
            { Replaces = Renamed(record) };
        // A bag that is still valid was kept above, because approvals cover it. Studies leave its patient out.
        if (IsWithdrawn(file) && !IsExcluded(file))
        {
            record = record with { Verdict = SlideVerdict.Refused, Findings = [PatientFindings.Withdrawn], Inputs = "" };
            return new SlideWork(record, examined: null, kept: false, job.Encoder.Dimension) { Before = before };
        }

        var replaces = Renamed(record);
        return new SlideWork(record, examined: null, kept: false, job.Encoder.Dimension)
        {
            Before = before,
            Examine = () => Examine(file, record, before, replaces, hasOldRegions),
        };
    }

    /// <param name="replaces">Earlier names of the file in the catalogue.</param>
    private SlideWork Examine(string file, SlideRecord record, SlideRecord? before, string[] replaces, bool hasOldRegions)
    {
        var examined = examiner.Examine(file, record.Digest, cancellationToken);
        record = WithPatientFinding(record with
        {
            Format = examined.Slide?.Info.Format ?? "",
            Width = examined.Slide?.Info.Width ?? 0,
            Height = examined.Slide?.Info.Height ?? 0,
            Measures = examined.Measures with
            {
                ReaderVersion = EarlierReadings.ReaderVersion,
                UploadedOutlines = store.Corrections.HashOutlines(record.Slide),
            },
            Findings = examined.Findings,
        });
        if (examined.Slide?.Info.Device is { Length: > 0 } device && record.Description is { } described)
            record = record with { Description = described with { Device = device } };
        OverviewFile.Write(store, record.Slide, examined);
        if (record.Verdict != SlideVerdict.Refused && Whole(record) is { } adopted
            && (!hasOldRegions || examined.HasTilesOf(store.BagOf(record.Slide))))
        {
            // An interrupted run may have written this bag without its row.
            examined.Dispose();
            var bag = store.BagOf(record.Slide);
            record = WithScores(record, BagFile.ReadScores(bag), job.Contract.LeaveOut ?? []);
            return KeepExisting(record with { TilesInBag = adopted.Count, BagSha256 = FileDigest.Sha256(bag) }, record, adopted, replaces);
        }

        return new SlideWork(record, examined, kept: false, job.Encoder.Dimension) { Replaces = replaces, Before = before };
    }

    /// <summary>
    /// Returns true if a slide has a region file that an earlier release may have misread, or whose use it did not record. It is
    /// examined again, and keeps its bag if the tiles and labels are the same.
    /// </summary>
    private bool HasOldRegions(SlideRecord? before, bool isOldReading, string file) =>
        job.Archive is null && (isOldReading || before?.Measures.ScannedArea is null || before.Measures.IsOutlined is null)
        && RegionFiles.Find(job.RegionFolder, file) is not null;

    /// <summary>Completes a row of an earlier release. Without a region file, only the box of an override can outline its slide.</summary>
    private SlideRecord WithOutlineUse(SlideRecord row, string file)
    {
        if (row.Measures.IsOutlined is not null || RegionFiles.Find(job.RegionFolder, file) is not null)
            return row;
        return row with { Measures = row.Measures with { IsOutlined = job.Overrides.Find(file)?.Region is not null } };
    }

    /// <summary>Keeps an existing bag. If its patient has changed, the committer updates it.</summary>
    private SlideWork KeepExisting(SlideRecord before, SlideRecord now, BagHeader header, string[] replaces)
    {
        var record = WithPatientFinding(before with
        {
            Patient = now.Patient,
            PatientPseudonym = now.PatientPseudonym,
            Description = now.Description,
        });
        return new SlideWork(record, examined: null, kept: true,
            job.Encoder.Dimension)
        { Replaces = replaces, PatientInBag = header.PatientId };
    }

    private SlideRecord WithPatientFinding(SlideRecord record)
    {
        var findings = PatientFindings.Update(record.Findings, job.Patients is not null && record.Patient.Length == 0,
            namesakes.IsAmbiguous(record.File), job.Archive?.HasDropped(record.File) is true);
        return record with { Findings = findings, Verdict = SlideJudge.Overall(findings) };
    }

    private SlideRecord Record(string file, long bytes, DateTimeOffset changed, string digest)
    {
        var patient = PatientOf(file);
        var slide = store.Pseudonyms.OfSlide(digest.Length > 0 ? digest : "path:" + FullName(file));
        return new SlideRecord
        {
            File = FullName(file),
            Bytes = bytes,
            Changed = changed,
            Digest = digest,
            Slide = slide,
            Patient = patient,
            PatientPseudonym = patient.Length > 0 ? store.Pseudonyms.OfPatient(patient) : "",
            Inputs = digest.Length > 0 ? FindOutlinedInputs(slide, file) ?? HashInputs(slide, file) : "",
            Examined = job.Time.GetUtcNow(),
        };
    }

    /// <summary>Gets a slide's patient, without a table the known one; empty if unknown.</summary>
    private string PatientOf(string file) =>
        job.Patients is null ? known.GetValueOrDefault(FullName(file))?.Patient ?? "" : namesakes.FindPatient(file);

    /// <summary>Gets the hash of a slide's inputs, in the form that its row or bag has.</summary>
    private string HashInputs(string slide, string file)
    {
        var (hash, firstHash) = SlideInputs.Of(job, contract, slide, file, store.Corrections.HashOutlines(slide));
        return knownInputs.Contains(hash) ? hash
            : knownInputs.Contains(firstHash) || ReadHeader(slide)?.SourceSha256 == firstHash ? firstHash : hash;
    }

    /// <summary>Gets the inputs of a bag whose required outlines this run was not given: a forgotten option must not delete it.</summary>
    private string? FindOutlinedInputs(string slide, string file)
    {
        if (job.Contract.Outlines is null || job.RegionFolder is not null || IsExcluded(file))
            return null;
        if (store.Corrections.FindOutlines(slide) is not null || job.FindRegions(file) is not null)
            return null;

        var before = known.GetValueOrDefault(FullName(file));
        var wasFromFolder = before is { BagSha256.Length: > 0, Measures.UploadedOutlines: null } && before.Slide == slide;
        return wasFromFolder ? before!.Inputs : null;
    }

    /// <summary>Gets the header of the existing bag if it is up to date; otherwise null.</summary>
    private BagHeader? Current(SlideRecord before, SlideRecord now) =>
        before.Slide == now.Slide && before.Inputs == now.Inputs && before.BagSha256.Length > 0 && Whole(before) is { } header
            && header.Count == before.TilesInBag ? header : null;

    /// <summary>Returns true if a slide was excluded and this run says nothing of it: a forgotten option must not bring it back.</summary>
    private bool StaysExcluded(SlideRecord before, string file) =>
        job.Overrides.Find(file) is null && before.Findings.Any(finding => finding.Code == FindingCodes.Excluded);

    /// <summary>Returns true if an earlier refusal is still valid. For damaged slides, it is valid until the file changes.</summary>
    private static bool IsStillRefused(SlideRecord before, SlideRecord now) =>
        before.Slide == now.Slide && before.Inputs == now.Inputs && before.BagSha256.Length == 0 && before.Verdict == SlideVerdict.Refused
            && !IsUnreachable(before) && before.Digest.Length > 0
        && before.Findings.All(finding => finding.Code is not (FindingCodes.Duplicate or FindingCodes.FormatUnsupported))
        && (before.Changed == now.Changed || before.Findings.All(
            finding => finding.Code is not (FindingCodes.Damaged or FindingCodes.Unreadable or FindingCodes.NotFinite)));

    private BagHeader? Whole(SlideRecord record) =>
        ReadHeader(record.Slide) is { } header && header.SourceSha256 == record.Inputs ? header : null;

    /// <summary>Reads the header of a slide's bag; null if the bag is missing or damaged.</summary>
    private BagHeader? ReadHeader(string slide)
    {
        if (!File.Exists(store.BagOf(slide)))
            return null;
        try
        {
            return BagFile.ReadHeader(store.BagOf(slide));
        }
        catch (LamellaException fault) when (fault.Code != ErrorCodes.FormatTooNew)
        {
            return null;
        }
    }

    /// <summary>Finds the row of a missing file with the same content.</summary>
    private SlideRecord? RenamedFrom(SlideRecord record) =>
        known.Values.FirstOrDefault(
            old => old.Slide == record.Slide && old.File != record.File && old.BagSha256.Length > 0 && !Exists(old));

    /// <summary>
    /// Finds rows to delete: their file was renamed, their series is known by another of its files, or they are a link to the slide's
    /// folder that was unreachable.
    /// </summary>
    private string[] Renamed(SlideRecord record) =>
        [.. known.Values.Where(old => (old.Slide == record.Slide && old.File != record.File && !Exists(old))
                || (old is { Digest: "", IsArchived: false }
                    && record.File.StartsWith(old.File + Path.DirectorySeparatorChar, StringComparison.Ordinal)))
            .Select(old => old.File), .. index.GetFiles(record.File).Where(file => file != record.File && known.ContainsKey(file))];

    /// <summary>Finds out whether the same slide exists under another name, in this run or elsewhere in the store.</summary>
    private Finding? Twin(SlideRecord record)
    {
        var elsewhere = FindCopy(record);
        if (used.TryAdd(record.Slide, (record.File, record.Patient)) && elsewhere is null)
            return null;
        return PatientFindings.OfDuplicate(record.Patient, elsewhere is null ? used[record.Slide] : (elsewhere.File, elsewhere.Patient));
    }

    /// <summary>Finds the row of a copy that has the bag, outside this run's folder.</summary>
    private SlideRecord? FindCopy(SlideRecord record) => known.Values.FirstOrDefault(old =>
        old.Slide == record.Slide && old.File != record.File && old.BagSha256.Length > 0 && !present.Contains(old.File) && Exists(old));

    /// <summary>Returns true if a row's slide is still on disk, or is among those that this run takes from an archive.</summary>
    private bool Exists(SlideRecord old)
    {
        // A pilot follows its slides to a copy of their folder, although the first one still exists.
        if (job is { SkipsUnlinked: true, Archive: null } && IsOutside(old.File))
            return false;
        return File.Exists(old.File) || (job.Archive is { } archive && archive.Lists(old.File) && !archive.HasDropped(old.File));
    }

    private bool IsOutside(string file) => Path.GetRelativePath(job.SlideFolder, file).StartsWith(Above, StringComparison.Ordinal);

    private bool IsWithdrawn(string file) => withdrawn.Count > 0 && withdrawn.Contains(PatientOf(file));

    private bool IsInArchiveOnly(string file) => job.Archive is { } archive && archive.Locate(file) is null;

    private string FullName(string file) => job.GetFullName(file);

    private (long Bytes, DateTimeOffset Changed) Facts(string file) => !IsInArchiveOnly(file) ? index.Measure(job.Locate(file))
        : known.TryGetValue(FullName(file), out var before) ? (before.Bytes, before.Changed) : default;
}
