namespace Lamella.Pathology;

/// <summary>Makes the roster of a study at a hospital.</summary>
internal static class RosterWriter
{
    /// <summary>A store may have terabytes, so a bag's stamp covers a block at its start, in its middle and at its end.</summary>
    private const int BlockBytes = 16 << 10;

    private const int StampDigits = 16;

    /// <param name="cohorts">The cohort under each seed, read with the whole study's protocol and before withdrawals.</param>
    public static Roster Create(byte[] key, IReadOnlyList<(ulong Seed, Cohort Cohort)> cohorts)
    {
        var first = cohorts[0].Cohort;
        string NameOf(string id) => PatientPseudonym.Of(key, id);
        var otherNames = first.FirstIds.ToLookup(pair => pair.Value, pair => NameOf(pair.Key));
        var patients = first.Selected.Select(p => new RosterPatient(NameOf(p.Id), StampOf(key, p), [.. otherNames[p.Id]]));
        var slides = first.Slides.Select(slide => new RosterSlide(NameOf(slide.Slide), NameOf(slide.Patient), slide.Use, slide.Reason)
        {
            Stamp = slide.IsUsed ? StampOf(slide) : null,
            Signature = slide.IsUsed ? slide.ReadSignature().Hash : null,
        });
        return new Roster(key, [.. patients], [.. slides], [.. cohorts.Select(drawn => Describe(drawn.Seed, drawn.Cohort))]);
    }

    public static string StampOf(byte[] key, CohortPatient patient)
    {
        double[] values = [patient.OutcomeValue, patient.OutcomeTime, .. patient.Values, .. patient.Analysed];
        var texts = values.Select(value => value.ToString("R", CultureInfo.InvariantCulture));
        return PatientPseudonym.Of(key, string.Join('\n', texts.Prepend(patient.Id)))[..StampDigits];
    }

    /// <returns>Null if the bag is missing.</returns>
    public static string? StampOf(StudySlide slide) => File.Exists(slide.BagFile) ? StampOfFile(slide.BagFile) : null;

    public static string StampOfFile(string path)
    {
        using var file = File.OpenHandle(path);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var block = new byte[BlockBytes];
        var last = Math.Max(0, RandomAccess.GetLength(file) - BlockBytes);
        foreach (var offset in new[] { 0, last / 2, last }.Distinct())
            hash.AppendData(block.AsSpan(0, RandomAccess.Read(file, block, offset)));
        return Convert.ToHexStringLower(hash.GetHashAndReset())[..StampDigits];
    }

    private static RosterDraw Describe(ulong seed, Cohort cohort)
    {
        var places = cohort.Selected.Index().ToDictionary(patient => patient.Item.Id, patient => patient.Index);
        ImmutableArray<int> PlacesOf(IEnumerable<string> ids) => [.. ids.Select(id => places[id])];
        var folds = cohort.DealFolds?.Invoke(seed) ?? ImmutableDictionary<string, int>.Empty;
        return new RosterDraw
        {
            Seed = seed,
            Train = PlacesOf(cohort.Drawn),
            Test = PlacesOf(cohort.DrawnTests),
            HeldOut = PlacesOf(cohort.DrawnHeldOut),
            Validation = PlacesOf(cohort.Validation).Sort(),
            Summed = PlacesOf(cohort.Summed.Select(patient => patient.Id)),
            Folds = folds.ToImmutableSortedDictionary(fold => places[fold.Key], fold => fold.Value),
            TestShare = cohort.TestShare,
            Excluded = [.. cohort.Excluded.Select(group => new RosterExclusion(group.Reason, group.Patients))],
        };
    }
}
