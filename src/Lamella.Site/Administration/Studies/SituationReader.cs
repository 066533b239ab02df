namespace Lamella.Site;

/// <summary>Reads what a study means for one hospital beyond its protocol, from the hospital's own copy of the ledger.</summary>
internal sealed class SituationReader(FederationState view, StudyState study, SiteId site)
{
    private readonly StudyProtocol protocol = study.Protocol;

    /// <exception cref="LamellaException">The record of the roll call is damaged.</exception>
    public HospitalSituation Read(ConfirmedKeys keys)
    {
        var forecast = ForecastProtections();
        var hasEnded = !view.StatusOf(study).IsOpen();
        var entered = study.UseOf(site).LastAttempt;
        return new HospitalSituation
        {
            Confirmed = [.. study.SummingSites.Where(other => keys.IsConfirmed(view, other))],
            Attempts = hasEnded ? Math.Max(1, entered) : entered + 1,
            HasEnded = hasEnded,
            StudiesWithoutNoise = StudyHistory.ListTrainedWithoutNoise(view, study, site),
            Neighbours = [.. ListNeighbours().OrderBy(neighbour => neighbour.Name, StringComparer.Ordinal)],
            Protections = forecast is null ? [] : [forecast.Guarantee, forecast.Masks],
            Alternative = forecast?.AdviseSteward(),
        };
    }

    private IEnumerable<NeighbouringStudy> ListNeighbours()
    {
        foreach (var other in view.Studies.Values.Where(other => other.Study != study.Study && other.Attempt is not null))
        {
            var earlier = other.ListMasking(RoundKind.Training);
            var changed = earlier.ToImmutableSortedSet().SymmetricExcept(study.TrainingSites);
            if (!changed.Contains(site) || !earlier.Any(study.TrainingSites.Contains))
                continue;

            // In any other study of the same outcome, three hospitals in the difference hide each other as they do in a sum.
            var hasSameOutcome = other.Protocol.Task.OutcomeVariables.SequenceEqual(protocol.Task.OutcomeVariables);
            var isClose = hasSameOutcome && changed.Count < SecureAggregationSpec.UsualMinSites;
            if (isClose || protocol.Updates == Readable.Hash(other.Study))
                yield return new NeighbouringStudy(other.Protocol.Study, [.. changed.Remove(site)], earlier.Contains(site));
        }
    }

    /// <summary>Gets the researcher's forecast; null where she has no choice. An update keeps the protection of its study.</summary>
    private ProtectionForecast? ForecastProtections()
    {
        var isDraft = !protocol.IsEvaluation && protocol.Updates is null && !study.IsRetired;
        var hasOwnProtection = protocol.ExternalPrivacy is not null && protocol.Plan.HasGuarantee(site);
        if (!isDraft || hasOwnProtection || !GuaranteeSettings.Suits(protocol))
            return null;
        if (view.Questions.Values.Where(HasCounted).MaxBy(asked => asked.Time) is { } question)
            return ProtectionForecast.Of(new Feasibility(question, ListLeftOut(question)), protocol);
        return new ProtectionForecast(protocol, ImmutableDictionary<SiteId, ImmutableArray<long>>.Empty);
    }

    /// <summary>Gets whether the answers to a question count this study's patients at all its training hospitals.</summary>
    private bool HasCounted(QuestionState asked)
    {
        var question = asked.Question;
        var own = StudyQuestion.Of(protocol);
        var hasSameOutcome = question.Task.OutcomeVariables.SequenceEqual(own.Task.OutcomeVariables)
            && question.Outcomes.SequenceEqual(own.Outcomes);
        if (question.Updates is not null || !hasSameOutcome || !ListCriteria(question).SequenceEqual(ListCriteria(own)))
            return false;

        var counted = new Feasibility(asked, ListLeftOut(asked)).Usable.Select(hospital => hospital.Site.Id);
        return !study.TrainingSites.Except(counted).Any();
    }

    private IEnumerable<string> ListLeftOut(QuestionState asked) =>
        asked.Question.Sites.Select(spec => spec.Id).Except(study.SummingSites).Select(id => id.Value);

    private static IEnumerable<string> ListCriteria(StudyQuestion question) =>
        (question.Include ?? []).Select(criterion => criterion.Describe());
}
