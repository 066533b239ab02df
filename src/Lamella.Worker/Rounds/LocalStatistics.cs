namespace Lamella.Worker;

/// <summary>
/// Computes a site's part of the counts of codes and of the tally, and keeps an attempt's secret draws. The same order on the same
/// patients gives the same bytes. The site masks them.
/// </summary>
internal sealed class LocalStatistics(TrainingMethod method, SiteData data)
{
    private readonly StudyProtocol protocol = method.Model;
    private (int Attempt, Blur Draws)? secret;
    private (SiteExamples Patients, ImmutableArray<string> Dropped, SiteExamples Shown)? hidden;

    public MaskedLayout Layout => method.Layout;

    public TrainingMethod Method => method;

    public SiteData Data => data;

    /// <summary>Counts and describes everybody who may be trained on, so that all seeds and models get the same answer.</summary>
    public float[] Count(AttemptOrder attempt)
    {
        var cohort = data.Cohort! with { Train = [.. data.Cohort.Summed.DistinctBy(p => p.Id)], Validation = [] };
        var encoder = CovariateEncoder.Fit(protocol, cohort);
        var unscaled = Standardiser.Identity(encoder.Numbers);
        var draws = DrawsOf(attempt);
        double[] weights = [.. cohort.Train.Select(patient => draws.WeightOf(patient.Id))];
        var rows = cohort.Train.Select(patient => Array.ConvertAll(encoder.Encode(patient, unscaled), x => (double)x));
        var counts = Layout.Codes!.Count([.. rows], weights);

        return draws.AddToCounts(counts, NoiseShares.Count(protocol, attempt.Sites));
    }

    /// <summary>Gets the patients as they train without the columns that the attempt has dropped.</summary>
    public SiteExamples Hide(SiteExamples patients, ImmutableArray<string> dropped)
    {
        if (hidden is { } known && ReferenceEquals(known.Patients, patients) && known.Dropped.SequenceEqual(dropped))
            return known.Shown;
        var merged = new MergedCodes(protocol, dropped);
        var shown = patients with { Train = [.. patients.Train.Select(p => p with { Covariates = merged.Recode(p.Covariates.Span) })] };
        hidden = (patients, dropped, shown);
        return shown;
    }

    /// <summary>Gets the secret weights and noise of an attempt. All its rounds share them.</summary>
    public Blur DrawsOf(AttemptOrder attempt)
    {
        if (secret is { } known && known.Attempt == attempt.Number)
            return known.Draws;

        var draws = new Blur(data.Draws, data.Site.Id, attempt.Number, data.Cohort!.Patients.Select(patient => patient.Id));
        secret = (attempt.Number, draws);
        return draws;
    }

    /// <summary>Gets the site's file for a round of the tally.</summary>
    /// <param name="patients">The scored patients; null if the site adds only noise.</param>
    public float[] Tally(RoundOrder order, PatientGroup group, TalliedPatients? patients)
    {
        // The noise depends on the round's files, so that the sums of another model get other noise.
        var subject = $"{order.Run.Strategy}:{order.ModelSha256}:{order.ControlSha256}:{order.AggregatesSha256}";
        var attempt = order.Attempt;
        return Layout.Tally!.Sum(Layout.TallyRoundOf(order.Round), patients, attempt, DrawsOf(attempt), subject, group);
    }

    /// <summary>Adds to some scored patients what the tallies read of the hospital's table.</summary>
    public TalliedPatients Describe(SeedScores tested, bool isTestSet = false)
    {
        // A hospital with two groups counts its exclusions only with those who train.
        var cohort = data.Cohort!;
        var included = isTestSet ? cohort.HeldOut : cohort.Train.UnionBy(cohort.Test, p => p.Id);
        var values = cohort.Test.Concat(cohort.HeldOut).ToDictionary(p => p.Id, p => p.Analysed);
        var levels = (protocol.Analyses?.ListVariables() ?? []).Select(name => CodeLevels.Of(protocol, name)).ToList();
        var members = included.Select(patient => patient.Id).ToHashSet();
        var slides = cohort.Slides.Where(slide => slide.IsUsed ? members.Contains(slide.Patient) : !isTestSet).ToList();
        var outlined = slides.Where(slide => slide.IsUsed && slide.IsOutlined).CountBy(slide => slide.Patient);
        return new(tested.Scored)
        {
            Site = data.Site.Id,
            Analysed = [.. tested.Patients.Select(id => levels.Zip(values[id], (own, value) => own.Convert(value)).ToImmutableArray())],
            Included = members.Count,

            // Exact counts of all patients could differ from those of the tested ones by a few.
            Rows = [.. included.IntersectBy(tested.Patients, patient => patient.Id).Select(RowOf)],
            Excluded = isTestSet ? [] : cohort.Excluded,
            Slides = [.. slides.Where(slide => !slide.IsOfNamesake).GroupBy(slide => slide.Patient, slide => slide.Use)
                .Select(own => own.ToArray())],
            OutlinedSlides = [.. outlined.Select(own => own.Value)],
            ReportedCount = isTestSet ? cohort.DrawnHeldOut.Length : cohort.DrawnTests.Length,
        };
    }

    private static double[] RowOf(CohortPatient patient) => [.. patient.Values, patient.OutcomeValue];
}
