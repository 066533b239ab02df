namespace Lamella.Evidence;

/// <summary>Describes what leaves a hospital about patients who only test a model.</summary>
internal static class HeldOutTexts
{
    /// <summary>Gets whether a dossier is about hospitals that send totals, but never a model update.</summary>
    public static bool OnlyTests(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var isExternal = subject.Hospital is { } hospital && !protocol.MainSites.Contains(hospital.Site);
        return protocol.IsEvaluation || isExternal;
    }

    /// <summary>Gets whether all patients of a dossier's hospitals have <see cref="HiddenOutcomes"/>.</summary>
    public static bool HidesAll(DossierSubject subject) => OnlyTests(subject) && subject.Protocol.Analyses!.HidesHeldOut;

    /// <summary>Says who can read the totals of each held-out group that the dossier's hospitals are in; empty without any.</summary>
    public static string DescribeMasks(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var groups = protocol.Plan.Groups;
        var own = groups.HeldOut.Where(group => subject.Hospital is null || groups.ListSites(group).Contains(subject.Hospital.Site));
        var clauses = own.Select(group => Disclosure.DescribeHeldOut(protocol, group));
        return string.Join(' ', clauses.Select(clause => $"{ReportFormat.Capital(clause)}."));
    }

    /// <summary>Describes the message with the totals of a hospital that does not train.</summary>
    public static UpdateMessage DescribeUpdate(DossierSubject subject)
    {
        var noise = Disclosure.NameNoise(subject.Protocol);
        var protection = IsAlone(subject) ? $"{noise}. All members can read them" : $"{noise} and masks";
        var recipient = IsAlone(subject)
            ? "the coordinator; the totals reach all members through the ledger"
            : "the coordinator and the study's other hospitals";
        var whatFor = $"Sends counts and sums over the tested patients, with {protection}. It changes no model.";
        return new(whatFor, recipient, $"counts and sums, with {noise}");
    }

    /// <summary>Says what hides the outcomes of held-out patients; nothing if the dossier's hospitals have none.</summary>
    public static IEnumerable<DossierProtection> ListProtections(DossierSubject subject, string state)
    {
        if (!HasPatients(subject) || !subject.Protocol.Analyses!.HidesHeldOut)
            yield break;

        var hidden = HiddenOutcomes.Of(subject.Protocol.Task);
        var noises = Enum.GetValues<OutcomeSum>().Select(hidden.GetNoise).ToList();
        yield return new("Hidden outcomes of patients who only test", state,
            $"Every sum that ties their outcomes to scores or predictors has noise of {noises.Min()} to {noises.Max()}, also beside exact "
            + $"totals. A repeated sum gets the same noise. Curves need {HiddenOutcomes.MinForCurves} such patients, and ratios and "
            + $"subgroups need {HiddenOutcomes.MinForRatios}. A hospital that only tests needs {HiddenOutcomes.MinForOwnFigures} to give "
            + "figures under its name: its accuracy and its calibration, both with noise. Its number of each outcome can be inferred.");
    }

    /// <summary>Says what an attacker can still read about held-out patients.</summary>
    public static IEnumerable<DossierLine> ListRisks(DossierSubject subject)
    {
        if (!HasPatients(subject))
            yield break;
        if (!subject.Protocol.Analyses!.HidesHeldOut)
        {
            yield return new("The totals reveal the outcomes of patients who only test", "This study has the totals of release 0.6.0. A "
                + "member who holds these patients' slides and predictors can solve them for every outcome. Ask for a new proposal.");
            yield break;
        }

        yield return new("Patients who only test have no guarantee either", "An attack on all their totals and signed figures knew the "
            + "scores and predictors of 60 made-up patients, with three models. It guessed up to 15 more outcomes in 100 than the model. "
            + "More models, a further study, or a new attempt with other patients or hospitals let it guess more. So does knowing "
            + "other patients' outcomes, or how long each was followed.");
    }

    /// <summary>Gets whether a dossier's hospital is the only one in its group.</summary>
    public static bool IsAlone(DossierSubject subject) => IsAlone(subject.Protocol, subject.Hospital?.Site);

    /// <summary>Gets whether a hospital is the only one in its group, so that the group's totals are its own.</summary>
    /// <param name="site">The hospital; null for any of the study's main hospitals.</param>
    public static bool IsAlone(StudyProtocol protocol, SiteId? site)
    {
        if (site is not { } id || protocol.MainSites.Contains(id))
            return protocol.MainSites.Length == 1 && NoiseShares.EachAddsAll(protocol);
        var groups = protocol.Plan.Groups;
        return groups.HeldOut.Any(group => groups.ListSites(group).SequenceEqual([id]));
    }

    private static bool HasPatients(DossierSubject subject) => DescribeMasks(subject).Length > 0;
}
