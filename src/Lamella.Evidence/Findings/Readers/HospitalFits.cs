namespace Lamella.Evidence;

/// <summary>Reads the calibration at each external hospital from the totals of their group.</summary>
internal sealed class HospitalFits(StudyProtocol protocol, TalliedFigures figures)
{
    private readonly HospitalCalibration? tally = figures.Plan.HospitalCalibration;

    /// <summary>Reads the calibration of one cohort or hospital on this computer; null if it would describe a few patients.</summary>
    public HospitalFit? ReadCohort()
    {
        var rarest = protocol.Task is SurvivalTask ? figures.Outcomes![1] : figures.Outcomes?.Min();
        if (figures.Patients < Tally.MinGroup || figures.Overall is null || rarest < protocol.Reporting.MinimumCell)
            return null;

        var group = new GroupFindings(figures.Group) { Curves = new TalliedCurves(figures).Read(protocol) };
        var curves = SurvivalSummary.Add(group, figures, [TalliedEffects.Read(protocol, figures)!], protocol).Curves;
        return new HospitalFit(figures.Tally.Hospitals[0].Site, figures.Patients, curves.ObservedExpected, curves.CalibrationSlope);
    }

    public ImmutableArray<HospitalFit> Read()
    {
        if (figures is LocalFigures { Group: PatientGroup.External })
            return [.. figures.ListHospitals().Select(own => new HospitalFits(protocol, own).ReadCohort()).OfType<HospitalFit>()];

        var results = tally?.Read(figures.Totals) ?? [];
        return [.. results.GroupBy(result => result.Site).Select(own => Join([.. own]))];
    }

    private HospitalFit Join(List<CalibrationAtHospital> outputs)
    {
        var slope = ClassCalibration.AverageSlopes([.. outputs.Select(output => output.Slope).OfType<Estimate>()], protocol.Task.Outputs);
        var shown = slope is null ? null : new MeanInterval(slope.Value, slope.GetInterval().Low, slope.GetInterval().High);
        return new HospitalFit(outputs[0].Site, outputs[0].Patients, [.. outputs.Select(Compare)], shown);
    }

    private ObservedExpected Compare(CalibrationAtHospital result)
    {
        if (protocol.Task is RegressionTask)
            return CompareNumbers(result);

        // Noise and censoring leave the precision of fewer patients, for whom Wilson's interval is taken.
        var share = Math.Clamp(result.Observed.Value, 0, 1);
        var interval = Interval.OfShare(share, Math.Max(1, share * (1 - share) / Math.Pow(result.Observed.StandardError, 2)));
        var name = protocol.Task switch
        {
            BinaryTask task => task.PositiveName,
            MulticlassTask task => task.Classes[result.Output],
            _ => "",
        };
        var observed = new MeanInterval(share, interval.Low, interval.High);
        return ObservedExpected.OfEvents(name, observed, Math.Clamp(result.Expected, 0, 1)) with { Time = tally!.Time };
    }

    private ObservedExpected CompareNumbers(CalibrationAtHospital result)
    {
        var outcome = TallyPlan.ScaleOf(protocol);
        double Unscale(double value) => outcome.Typical!.Value + (outcome.Spread!.Value * value);

        var interval = result.Observed.GetInterval();
        var observed = new MeanInterval(Unscale(result.Observed.Value), Unscale(interval.Low), Unscale(interval.High));
        return new ObservedExpected(Name: "", observed, Unscale(result.Expected));
    }
}
