namespace Lamella.Coordinator;

/// <summary>Copies a finished study into one that trains again, and compares both models on the new patients.</summary>
/// <remarks>
/// It is one study, because a question and two studies need three signatures and give no paired comparison. The sums over the new
/// patients always carry noise, because the same patients are in exact totals. With differential privacy there is no comparison, since
/// it would take epsilon from the model.
/// </remarks>
internal static class StudyUpdates
{
    private const string TitlePrefix = "Retraining: ", NameSuffix = "-update";

    /// <exception cref="LamellaException">The study has trained no model, or the hospitals are invalid.</exception>
    public static AnsweredDraft Draft(FederationState state, StudyState study, UpdateChoices choices)
    {
        RequireFinished(state, study);
        var earlier = study.Protocol;
        var primary = StudyModels.FindPrimary(state, study);
        var copy = Adapt(earlier with
        {
            Study = ChooseName(state, earlier),
            Title = ChooseTitle(earlier),
            Sites = ChooseSites(state, study, choices),
            Updates = Readable.Hash(study.Study),
            Primary = earlier.ChoosesByResult() ? primary : earlier.Primary,
        });

        var comparing = NameEarlierModel(copy, primary ?? earlier.Strategies[0].Name);
        var canCompare = EarlierModel.Find(state, comparing) is not null;
        var text = ProtocolYaml.Write(canCompare ? comparing : copy, copy.Seeds);
        var notes = ListWarnings(earlier, AnswerDrafter.Read(text)).ToList();
        if (!canCompare)
            notes.Add(UpdateWords.NoComparison);

        return new AnsweredDraft(text, [.. notes]);
    }

    /// <exception cref="LamellaException">The protocol names an earlier model that hospitals could not apply.</exception>
    public static void RequireEarlierModel(FederationState state, StudyProtocol update)
    {
        if (update.Plan.EarlierModel is not { } name || EarlierModel.Find(state, update) is not null)
            return;

        throw new LamellaException(ErrorCodes.RequestRefused,
            $"The study {update.Updates} has no finished model '{name}' with this protocol's variables and inputs.",
            "Restore these, or delete analyses.earlierModel from the protocol.");
    }

    public static void RequireFinished(FederationState state, StudyState study)
    {
        RetiredStudies.Refuse(study.Protocol);
        if (!study.Protocol.IsEvaluation && state.StatusOf(study) is StudyStatus.Completed or StudyStatus.CompletedDegraded)
            return;

        throw new LamellaException(ErrorCodes.RequestRefused, $"Study {study.Protocol.Study} has trained no finished model.",
            "Choose a study whose training has completed.");
    }

    /// <summary>The updates of an update are numbered, so that names do not grow.</summary>
    public static string ChooseName(FederationState state, StudyProtocol earlier)
    {
        var stem = earlier.Updates is null ? earlier.Study : earlier.Study.Split(NameSuffix)[0];
        var ofStudies = state.Studies.Values.Select(other => other.Protocol.Study);
        return FreeName.Choose(stem, NameSuffix, ofStudies.Concat(state.Questions.Values.Select(asked => asked.Question.Study)));
    }

    public static string ChooseTitle(StudyProtocol earlier) => earlier.Updates is null ? TitlePrefix + earlier.Title : earlier.Title;

    /// <summary>Gives a copy the defaults of a fresh draft for its hospitals.</summary>
    /// <exception cref="LamellaException">No hospital trains.</exception>
    public static StudyProtocol Adapt(StudyProtocol copy)
    {
        if (!copy.Sites.Any(site => site.Role == SiteRole.Train))
            throw new LamellaException(ErrorCodes.UsageWrong, "No hospital would train the model.", "Let at least one train.");

        copy = copy with { Analyses = copy.Analyses! with { EarlierModel = null, Version = AnalysesSpec.NewestVersion, Exact = null } };
        return FitToSites(copy);
    }

    public static IEnumerable<string> ListWarnings(StudyProtocol earlier, StudyProtocol copy)
    {
        var changed = earlier.MainSites.ToImmutableSortedSet().SymmetricExcept(copy.MainSites);
        if (!changed.IsEmpty && copy.Plan.Sum.HidesHospitals)
        {
            yield return $"Training in only one of the two studies: {string.Join(", ", changed)}. The difference between the studies' "
                + "sums describes these hospitals, despite secure aggregation. Tell their data stewards.";
        }

        foreach (var objection in DraftSizes.ListObjections(copy))
            yield return objection;
    }

    private static StudyProtocol NameEarlierModel(StudyProtocol copy, string? name) =>
        copy with { Analyses = copy.Analyses! with { EarlierModel = name } };

    /// <summary>Members that took part in the study keep their role, unless the researcher chooses otherwise.</summary>
    private static ImmutableArray<SiteSpec> ChooseSites(FederationState state, StudyState study, UpdateChoices choices)
    {
        var members = state.Sites.Values.Where(site => !site.IsRemoved).Select(site => site.Site).Order().ToList();
        string[] named = [.. choices.Train ?? [], .. choices.External ?? [], .. choices.Without ?? []];
        AnswerDrafter.RequireKnown(named, members.Select(site => site.Value), "hospital");
        if (named.Distinct().Count() < named.Length)
            throw new LamellaException(ErrorCodes.UsageWrong, "A hospital is named twice.", "Give each hospital one role.");

        var tookPart = UpdatedStudy.Find(state, Readable.Hash(study.Study))!.Sites;
        var sites = new List<SiteSpec>();
        foreach (var id in members.ExceptBy(choices.Without ?? [], site => site.Value))
        {
            var site = study.Protocol.Sites.FirstOrDefault(known => known.Id == id) ?? new SiteSpec(id, SiteRole.External);
            if (named.Contains(id.Value))
                sites.Add(site with { Role = choices.Train?.Contains(id.Value) is true ? SiteRole.Train : SiteRole.External });
            else if (tookPart.Contains(id))
                sites.Add(site);
        }

        return [.. sites];
    }

    /// <summary>Sets the quorum of a fresh draft, and forgets the hospitals that have left or changed their role.</summary>
    private static StudyProtocol FitToSites(StudyProtocol copy)
    {
        var training = copy.MainSites;
        var quorum = copy.Quorum with
        {
            Sites = DraftSizes.ChooseQuorum(training.Length, certain: training.Length),
            Required = copy.Quorum.Required?.RemoveAll(site => !training.Contains(site)),
        };
        if (copy.Split is not CrossValidation { OutsideTestSet: { } outside } folds)
            return copy with { Quorum = quorum };
        var external = copy.Sites.Select(site => site.Id).Except(training);
        return copy with { Quorum = quorum, Split = folds with { OutsideTestSet = [.. outside.Intersect(external)] } };
    }
}

/// <summary>The hospitals whose role in an update differs from that in its study.</summary>
internal sealed record UpdateChoices(
    IReadOnlyList<string>? Train = null, IReadOnlyList<string>? External = null, IReadOnlyList<string>? Without = null);
