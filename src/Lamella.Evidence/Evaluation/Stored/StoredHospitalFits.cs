namespace Lamella.Evidence;

/// <summary>Reads the calibration that each external hospital with <see cref="HiddenOutcomes"/> has sent in cells of its own.</summary>
internal sealed class StoredHospitalFits(GroupEstimates group)
{
    /// <summary>The cells of one output at one hospital, all times its patients.</summary>
    private const int Patients = 0, Observed = 1, Error = 2, Expected = 3, Slope = 4, SlopeError = 5, Cells = 6;

    private readonly StudyProtocol model = group.Model;

    public ImmutableArray<HospitalFit> Read()
    {
        var bySite = (group.Totals.Find("hospital-calibration") ?? []).Chunk(Cells).Chunk(model.Task.Outputs);
        var fits = new List<HospitalFit>();
        foreach (var (site, outputs) in model.Plan.Groups.ListSites(PatientGroup.External).Zip(bySite))
        {
            // A hospital without a result has sent only noise.
            var sent = outputs.Zip(CurveDrawing.NameClasses(model.Task)).Where(one => Count(one.First) >= Tally.MinGroup).ToList();
            if (sent.Count == 0)
                continue;

            var slope = CurveDrawing.AverageSlopes(outputs.Select(ReadSlope));
            var compared = sent.Select(one => Compare(one.First, one.Second));
            fits.Add(new HospitalFit(site, Count(sent[0].First), [.. compared], slope is null ? null : MeanInterval.Of(slope)));
        }

        return [.. fits];
    }

    private static int Count(double[] cells) => (int)Math.Round(cells[Patients]);

    private static Estimate Read(double[] cells, int value, int error) =>
        new(cells[value] / Count(cells), Math.Pow(cells[error] / Count(cells), 2), 2 * Math.Pow(Tally.SumNoise / Count(cells), 2));

    private static Estimate? ReadSlope(double[] cells) =>
        Count(cells) >= Tally.MinGroup && cells[SlopeError] > Tally.MinSignal * Tally.SumNoise ? Read(cells, Slope, SlopeError) : null;

    private ObservedExpected Compare(double[] cells, string name)
    {
        var observed = Read(cells, Observed, Error);
        var expected = cells[Expected] / Count(cells);
        if (model.Task is RegressionTask)
        {
            double Unscale(double value) => CurveDrawing.Unscale(model, value);
            var limits = observed.GetInterval();
            return new ObservedExpected(name, new(Unscale(observed.Value), Unscale(limits.Low), Unscale(limits.High)), Unscale(expected));
        }

        // Noise and censoring leave the precision of fewer patients, for whom Wilson's interval is taken.
        var share = Math.Clamp(observed.Value, 0, 1);
        var interval = Interval.OfShare(share, Math.Max(1, share * (1 - share) / Math.Pow(observed.StandardError, 2)));
        var times = group.Plan.Effects.RiskGroups?.Times;
        var compared = ObservedExpected.OfEvents(name, new MeanInterval(share, interval.Low, interval.High), Math.Clamp(expected, 0, 1));
        return compared with { Time = times?[times.Value.Length / 2] };
    }
}
