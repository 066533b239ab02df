namespace Lamella.Worker;

/// <summary>Counts a hospital's patients for a question, reading them as the study would.</summary>
internal static class PatientCounter
{
    /// <exception cref="LamellaException">The tables, the map or the bags are invalid.</exception>
    public static CountResult Count(CountJob job)
    {
        var question = StudyQuestion.Decode(job.Question)!;
        var hasSlides = question.Encoder is not null && job.Map.Bags.Length > 0;
        var protocol = question.ToProtocol() with { RequireSlides = hasSlides };
        if (hasSlides && question.DeclaredContract is { } declared)
            DeclaredBags.Require(job.Map.Bags, job.Map, declared, "the question");

        var cohort = CohortReader.ReadEligible(protocol, job.Site, job.Map, "/", isolatesPatients: true);
        var (slides, encoder) = hasSlides ? DescribeSlides(job.Map, question.Contract) : default;

        // The answer itself tells how many patients lack a variable.
        var doubts = cohort.Doubts.RemoveAll(doubt => doubt.Key == DataDoubt.Absent);
        long CountWith(Func<CohortPatient, bool> has) => cohort.Train.Count(has);
        return new(new QuestionCounts(
            [.. question.Reasons.Select(reason => cohort.Excluded.Where(e => e.Reason == reason).Sum(e => (long)e.Patients))],
            [.. question.Outcomes.Select((_, outcome) => CountWith(p => question.Task is RegressionTask || p.OutcomeValue == outcome))],
            [.. question.Predictors.Select(ImmutableArray<long> (variable, i) =>
                [CountWith(p => double.IsNaN(p.Values[i])), .. variable.Codes.Select((_, code) => CountWith(p => p.Values[i] == code))])],
            slides), doubts, AskedEncoder.WarnSteward(question, encoder));
    }

    /// <summary>This leaves without noise, so it is read from the whole folder and does not depend on who is eligible.</summary>
    private static (ExtractedSlides? Slides, string? Encoder) DescribeSlides(SiteMap map, FeatureContract? wanted)
    {
        var store = BagStore.Open(map.Bags, new BagStoreOptions { Reading = BagReadOptions.Of(map) });
        var contract = store.RequireOneContract([.. store.Patients.Take(1)]);
        if (wanted is not null && wanted.Hash() != contract.Hash())
            throw new LamellaException(ErrorCodes.ContractMismatch,
                $"These slides have another contract than the question. {ContractDifference.Describe(contract, wanted)}",
                "Extract them as the question sets it, or answer without slides.");
        return (new ExtractedSlides(contract.Hash(), contract.Dimension, store.HasTiles()), contract.EncoderSha256);
    }
}
