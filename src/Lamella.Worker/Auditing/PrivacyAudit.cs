namespace Lamella.Worker;

/// <summary>
/// Measures on training patients what a study's models reveal, and what noise costs. The same data give the same figures.
/// </summary>
internal static class PrivacyAudit
{
    /// <summary>Measures who is recognised as a training patient; returns null under noise, and if nothing is trained.</summary>
    /// <param name="sites">The hospitals whose data are at hand.</param>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public static MembershipRisk? MeasureMembership(StudyProtocol study, IReadOnlyList<(SiteSpec Site, SiteSource Source)> sites)
    {
        var risks = LoadRegressions(study, study.Plan.AttackedMethods, sites)
            .Where(r => r.PatientCount > 0).Select(MembershipAttack.Measure).ToList();
        risks.AddRange(AttackNetworks(study, sites).OfType<MembershipRisk>());
        if (risks.Count == 0)
            return null;
        var ofSums = new MembershipRisk(risks.Min(r => r.Patients), risks.Max(r => r.FromSums), FromModel: null)
        {
            Outcomes = risks.Select(r => r.Outcomes).MaxBy(outcomes => outcomes?.OfMembers),
            RawOutcomes = risks.Select(r => r.RawOutcomes).MaxBy(outcomes => outcomes?.GetRevealed()),
            HasUntriedModel = risks.Exists(r => r.HasUntriedModel),
            WorstOutcomes = risks.Select(r => r.WorstOutcomes).MaxBy(outcomes => outcomes?.GetRevealed()),
        };

        // The figure of a harmless model must not stand for one that was not tried.
        if (risks.Exists(r => r.FromModel is null))
            return ofSums;
        return ofSums with
        {
            FromModel = risks.Max(r => r.FromModel),
            ModelOutcomes = risks.Select(r => r.ModelOutcomes).MaxBy(outcomes => outcomes?.GetRevealed()),
        };
    }

    /// <summary>Forecasts the accuracy of each regression under the study's noise; empty without noise.</summary>
    /// <param name="sites">All hospitals of the study.</param>
    /// <exception cref="LamellaException">The data are missing or invalid.</exception>
    public static IReadOnlyList<NoiseForecast> ForecastNoise(StudyProtocol study,
        IReadOnlyList<(SiteSpec Site, SiteSource Source)> sites) =>
        [.. LoadRegressions(study, study.Plan.Methods.Except(study.Plan.AttackedMethods), sites).Select(NoiseTrial.Run)];

    private static IEnumerable<AuditedRegression> LoadRegressions(StudyProtocol study, IEnumerable<TrainingMethod> methods,
        IEnumerable<(SiteSpec Site, SiteSource Source)> sites)
    {
        var training = sites.Where(s => s.Site.Role == SiteRole.Train).ToList();
        foreach (var method in training.Count == 0 ? [] : methods.Where(method => method.IsRegression || method is PrivateTraining))
        {
            var data = training.ConvertAll(s => new SiteDataLoader(method.Model, s.Site, s.Source).Load(study.Seeds[0]));
            yield return new AuditedRegression(method, Encode(method, data));
        }
    }

    /// <summary>Attacks each model that takes local steps. Strategies with the same optimiser begin alike, and share a trial.</summary>
    private static IEnumerable<MembershipRisk?> AttackNetworks(StudyProtocol study, IEnumerable<(SiteSpec Site, SiteSource Source)> sites)
    {
        var training = sites.Where(s => s.Site.Role == SiteRole.Train).ToList();
        if (training.Count == 0)
            yield break;
        var networks = study.Plan.AttackedMethods.Where(method => !method.IsRegression && method.Model.Training.Rounds > 0);
        foreach (var method in study.Models is null ? networks.DistinctBy(method => method.Optimiser) : networks)
        {
            var data = training.ConvertAll(s => new SiteDataLoader(method.Model, s.Site, s.Source).Load(study.Seeds[0]));
            yield return NetworkAttack.TryMeasure(method, [.. Encode(method, data).SelectMany(patients => patients)]);
        }
    }

    /// <summary>Gets the training patients as a run sees them: scaled over all hospitals at hand, and without rare codes.</summary>
    private static List<IReadOnlyList<Example>> Encode(TrainingMethod method, List<SiteData> data)
    {
        var (model, sums) = (method.Model, data.Select(d => d.Sums).OfType<ColumnSums>().ToList());
        var totals = sums.Count == 0 ? null : ColumnSums.Add(sums, sums[0].Count.Length);
        var patients = data.ConvertAll(d => d.WithTotals(totals));

        // A hospital alone cannot know which codes the federation drops, so it keeps all.
        if (data.Count == model.MainSites.Length && method.Layout.Codes is { } codes)
        {
            var sites = data.ConvertAll(d => new LocalStatistics(method, d));
            var counts = sites.ConvertAll(s => s.Count(new AttemptOrder(1, data.Count, [], KeepsState: false)));
            var dropped = codes.Choose([.. counts[0].Select((_, i) => counts.Sum(own => (double)own[i]))]);
            patients = [.. sites.Zip(patients, (own, shown) => own.Hide(shown, dropped))];
        }

        return [.. patients.Select(p => p.Train).Where(train => train.Count > 0)];
    }
}
