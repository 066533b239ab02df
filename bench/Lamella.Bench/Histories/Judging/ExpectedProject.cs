namespace Lamella.Bench;

/// <summary>The rules of a project. A method that returns a command line also notes what must hold once it has run.</summary>
internal sealed class ExpectedProject(HistoryTree tree)
{
    private readonly List<ExpectedStudy> studies = [];
    private readonly List<HistoryHospital> cohorts = [];

    /// <summary>The cohorts whose data are where a command last named them.</summary>
    private readonly HashSet<HistoryHospital> reachable = [];
    private HistoryCriteria lastCriteria;

    public HistoryTree Tree => tree;

    public IReadOnlyList<ExpectedStudy> Studies => studies;

    public IReadOnlyList<HistoryHospital> Cohorts => cohorts;

    public string FolderOf(ExpectedStudy study) => Path.Combine(tree.PathOf(TreePart.Pilot), study.Place!);

    public HistoryVersion VersionOf(HistoryChoices choices) => new(choices, tree.Table.Changes & choices.Concerns);

    /// <summary>Lists the cohorts that a study has once it is up to date.</summary>
    public List<ExpectedCohort> ListCohorts(ExpectedStudy study) =>
        study.MeetsCohorts ? cohorts.ConvertAll(hospital => new ExpectedCohort(hospital, study.Adjusted.Contains(hospital))) : [];

    /// <summary>Gets the choices with which a further study starts.</summary>
    public HistoryChoices Inherit(HistoryOutcome outcome, TreePart features)
    {
        var twin = studies.Find(study => study.Choices.Outcome == outcome);
        var source = (twin ?? studies[0]).Choices;
        var edits = twin is null ? source.Edits & ~HistoryEdits.Title : source.Edits;
        return new HistoryChoices(outcome, features) { Criteria = lastCriteria, Predictors = source.Predictors, Edits = edits };
    }

    public ExpectedStudy Add(HistoryChoices choices)
    {
        studies.Add(new ExpectedStudy(VersionOf(choices)));
        return studies[^1];
    }

    public string[] Pilot(ExpectedStudy study, ChosenOptions options, bool namesOutcome)
    {
        study.Wanted = VersionOf(options.Choices);
        study.KnowsPlaces = true;
        study.Reachable = [.. reachable];
        if (options.Words.Contains("--include"))
            lastCriteria = options.Choices.Criteria;
        var outcome = namesOutcome ? study.Choices.NameOutcome() : [];
        return HistoryWords.Pilot(tree, study.Choices.Features, [.. outcome, .. options.Words]);
    }

    /// <param name="adjusts">Null to leave the adjustment as it is.</param>
    public string[] Validate(ExpectedStudy study, HistoryHospital hospital, bool? adjusts)
    {
        if (!cohorts.Contains(hospital))
            cohorts.Add(hospital);
        reachable.Add(hospital);
        study.Tested.Add(hospital);
        if (adjusts == true)
            study.Adjusted.Add(hospital);
        if (adjusts == false)
            study.Adjusted.Remove(hospital);
        return HistoryWords.Validate(tree, FolderOf(study), hospital, adjusts);
    }

    /// <summary>Moves or copies a part. Only a whole tree and a renamed pilot must still find their data without being told.</summary>
    /// <returns>The shell's command for this.</returns>
    public string Relocate(TreePart part, bool copies, bool keepsParent)
    {
        var leavesData = part == TreePart.Pilot && !keepsParent;
        foreach (var study in studies.Where(study => leavesData || part == TreePart.Table || part == study.Choices.Features))
            study.KnowsPlaces = false;
        reachable.RemoveWhere(hospital => leavesData || part == HistoryTree.PartOf(hospital));
        return tree.Relocate(part, copies, keepsParent);
    }
}
