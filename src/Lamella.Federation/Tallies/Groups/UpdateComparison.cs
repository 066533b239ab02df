namespace Lamella.Federation;

/// <summary>
/// Tallies the earlier model's figure on the new patients, and the new model's paired difference from it, both within hospitals.
/// <para>The new patients are a part of other totals, which may be exact. So these sums always carry noise, count no outcome, and leave
/// out a hospital's group unless its new and its earlier patients can each hide one another.</para>
/// </summary>
internal sealed class UpdateComparison
{
    private readonly StudyProtocol model;
    private readonly ScoreBins bins;
    private readonly HeldOutTallies group;
    private readonly WithinFigure earlier, difference;

    public UpdateComparison(StudyProtocol model, ScoreBins bins)
    {
        this.model = model;
        this.bins = bins;
        group = new HeldOutTallies(model, PatientGroup.New);
        earlier = new("earlier", "the earlier model's figure on new patients", MeasureEarlier) { HasSizes = false, KeepsNoise = true };
        difference = new("over-earlier", "the new model's difference from it", Compare)
        {
            HasSizes = false,
            KeepsNoise = true,
            MaxValue = double.PositiveInfinity,
        };
    }

    /// <summary>Gets whether the new patients of a hospital's group may enter: neither they nor the rest are only a few.</summary>
    public static bool CanInclude(StudyProtocol model, int newPatients, int allPatients)
    {
        var smallestCell = ExactBins.GetSmallestCell(model);
        return newPatients >= smallestCell && !ShownCount.IsSmall(allPatients - newPatients, smallestCell);
    }

    /// <summary>Lists the tallies. Those of the earlier model get the same noise beside each new one, so it cannot be averaged.</summary>
    public IEnumerable<Tally> Declare() =>
        group.Declare([.. earlier.Declare().Select(tally => tally with { IsAboutModel = false }), .. difference.Declare()]);

    public UpdateEstimates Read(StudyTally tally)
    {
        var summed = tally.Summed + tally.Further.Sum(CountTesters);
        var noiseFactor = Math.Sqrt(summed) * model.Plan.Methods[0].Tally!.GetNoiseFactor(summed, PatientGroup.New);
        var totals = group.Select(new TallyTotals(tally.Totals, noiseFactor));
        var (patients, hospitals) = HeldOutTallies.ReadSize(totals);
        if (patients < Tally.MinGroup)
            return new UpdateEstimates(patients, hospitals, Earlier: null, Difference: null);

        // A cross-validation doubles the variance if all who train are tested (see Estimate.VarianceFactor). That excess comes from
        // pairs of tested patients, so it shrinks with their share of the training patients.
        var trained = tally.Hospitals.Sum(hospital => hospital.Patients);
        var varianceFactor = 1 + Math.Min(1, (double)patients / trained);
        return new UpdateEstimates(patients, hospitals, earlier.Read(totals, varianceFactor: 1), difference.Read(totals, varianceFactor));

        // Training hospitals also add noise to a test set.
        int CountTesters(GroupMembers further) => further.Summed - (further.Group == PatientGroup.TestSet ? tally.Summed : 0);
    }

    private List<HospitalPart> MeasureEarlier(TalliedPatients patients)
    {
        var scored = patients.Scored;
        var byEarlier = new ScoredPatients(scored.Outcome, patients.Earlier!, scored.Outputs, scored.Time);
        return byEarlier.AllFinite ? [GetPart(byEarlier)] : [];
    }

    private List<HospitalPart> Compare(TalliedPatients patients) => MeasureEarlier(patients).ConvertAll(GetPart(patients.Scored).Subtract);

    /// <summary>Following a shift of the outcome is a real merit of an update, so R squared keeps the whole error.</summary>
    private HospitalPart GetPart(ScoredPatients patients) => model.Task is RegressionTask
        ? HospitalPart.OfUncentredRSquared(patients, bins.Scale)
        : HospitalPart.Of(model.Task, patients, bins.Scale);
}

/// <summary>What the new patients say about both models. A figure is null if they are too few, or too alike in outcome.</summary>
/// <param name="Difference">The new model's figure minus the earlier one's.</param>
internal sealed record UpdateEstimates(int Patients, int Hospitals, Estimate? Earlier, Estimate? Difference);
