namespace Lamella.Evidence;

/// <summary>Lists the hospitals, their patients, and their contribution to each federated run.</summary>
internal static class ParticipationSection
{
    /// <summary>A longer table is closed at first.</summary>
    private const int MaxOpenRows = 15;

    public static XElement Build(ReportView view) => Section(
        "participation",
        "Who took part",
        view.IsOneCohort ? null : BuildHospitals(view),
        PatientFlow.Build(view),
        CorrectionsNote.Build(view),
        BuildNotes(view),
        new CharacteristicsTable(view).Build(),
        new PatientsByHospital(view).Build(),
        BuildEndings(view.Course.Endings));

    public static XElement BuildHospitals(ReportView view) =>
        Collapse("Patients at each hospital", view.Protocol.Sites.Length, HospitalTable.Build(view));

    /// <summary>Builds the supplement's section on the rounds.</summary>
    public static XElement BuildRoundsSection(ReportView view)
    {
        var table = Collapse("Rounds of each hospital", view.Protocol.Sites.Length, BuildRounds(view));
        return Section("rounds", "Rounds of training", table, BuildReasons(view));
    }

    private static XElement Collapse(string title, int rows, XElement table) =>
        rows <= MaxOpenRows ? table : El("details", El("summary", $"{title} ({rows} rows)"), table);

    /// <summary>Lists each of the hospitals' notes once.</summary>
    private static XElement? BuildNotes(ReportView view)
    {
        var items = new List<XElement>();
        foreach (var owners in view.Findings.ByHospital.Notes.Distinct().GroupBy(note => note.Text, note => note.Site))
        {
            var isCommon = owners.Count() > 1 && owners.Count() == view.Protocol.Sites.Length;
            var names = isCommon ? "Each hospital" : view.JoinNames(owners);
            items.Add(El("li", view.IsOneCohort ? owners.Key : $"{names}: {owners.Key}"));
        }

        return items.Count == 0 ? null : El("ul", items);
    }

    public static XElement? BuildEndings(ImmutableArray<RunConclusion> endings)
    {
        if (endings.IsEmpty)
            return null;

        var incomplete = endings.Where(run => run.Status != StatusText.ToCode(RunStatus.Completed)).ToList();
        if (incomplete.Count == 0)
            return El("p", endings.Length == 1 ? "The federated run completed." : $"All {endings.Length} federated runs completed.");

        var warning = $"{incomplete.Count} of {ReportFormat.Count(endings.Length, "federated run")} did not complete with all hospitals.";
        return El("div", Class("notice"), El("p", El("b", warning)), El("ul", incomplete.Select(BuildEnding)));
    }

    private static XElement BuildEnding(RunConclusion run)
    {
        var status = $"{run.Strategy}, seed {run.Seed}: {run.Status}";
        return El("li", run.Detail.Length == 0 ? status : $"{status}. {run.Detail}");
    }

    private static XElement BuildRounds(ReportView view)
    {
        var all = view.Course.Participation;
        if (all.IsEmpty)
            return El("p", "No federated run took place.");

        var strategies = all.Select(part => part.Strategy).Distinct().ToList();
        var rows = new List<object?[]>();
        foreach (var site in all.GroupBy(part => part.Site).OrderBy(group => group.Key))
        {
            var cells = strategies.Select(strategy => BuildContribution([.. site.Where(part => part.Strategy == strategy)]));
            rows.Add([view.SiteName(site.Key.Value), .. cells]);
        }

        var seeds = ReportFormat.Count(all.DistinctBy(part => part.Seed).Count(), "seed");
        var caption = $"Rounds in which each hospital took part, out of those it was invited to, over {seeds}. In a round, hospitals train "
            + "the model on their own patients, and the coordinator combines the results. If both numbers are equal, the hospital missed "
            + "no round.";
        return Table(caption, ["Hospital", .. strategies], rows);
    }

    private static XElement BuildContribution(SiteParticipation[] runs)
    {
        if (runs.Length == 0)
            return El("td", ReportFormat.Dash);

        var invited = runs.Sum(run => run.Invited);
        var contributed = runs.Sum(run => run.Contributed);
        var late = runs.Sum(run => run.Late);
        var excluded = runs.Sum(run => run.Excluded);
        var text = $"{contributed:#,0} of {invited:#,0}";
        if (late > 0)
            text += $", {late} late";
        if (excluded > 0)
            text += $", {excluded} excluded";
        return El("td", contributed < invited ? Class("short") : null, text);
    }

    private static XElement? BuildReasons(ReportView view)
    {
        var reasons = view.Course.Participation
            .Where(part => part.Reason.Length > 0)
            .Select(part => $"{view.SiteName(part.Site.Value)}, {part.Strategy}, seed {part.Seed}: {part.Reason}")
            .Distinct()
            .ToList();
        if (reasons.Count == 0)
            return null;
        return El("div", El("p", "Reasons for late or excluded updates:"), El("ul", reasons.Select(reason => El("li", reason))));
    }
}
