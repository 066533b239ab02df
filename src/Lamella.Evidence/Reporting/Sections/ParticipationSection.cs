using System.Text.RegularExpressions;

namespace Lamella.Evidence;

/// <summary>Lists the hospitals, their patients, and their contribution to each federated run.</summary>
internal static partial class ParticipationSection
{
    /// <summary>A longer table is closed at first.</summary>
    private const int MaxOpenRows = 15;

    public static XElement Build(ReportView view) => Section(
        "participation",
        "Who took part",
        view.Setting.BuildHospitalTable(view),
        view.Findings.Groups is [{ Flow: not null }, ..] ? PatientFlow.BuildFromTotals(view) : PatientFlow.Build(view),
        CorrectionsNote.Build(view),
        BuildNotes(view),
        BuildCharacteristics(view),
        BuildEndings(view.Model.Endings));

    public static XElement BuildHospitals(ReportView view) =>
        Collapse("Patients at each hospital", view.Protocol.Sites.Length, view.Basis.BuildSites(view));

    /// <summary>Builds the supplement's section on the rounds.</summary>
    public static XElement BuildRoundsSection(ReportView view)
    {
        var table = Collapse("Rounds of each hospital", view.Protocol.Sites.Length, BuildRounds(view));
        return Section("rounds", "Rounds of training", table, BuildReasons(view));
    }

    public static bool HasNumber(string note) => Number().IsMatch(note);

    public static bool CountsFew(string note, int smallestCell) =>
        Number().Matches(note).Any(number => int.TryParse(number.Value, out var count) && ShownCount.IsSmall(count, smallestCell));

    private static XElement Collapse(string title, int rows, XElement table) =>
        rows <= MaxOpenRows ? table : El("details", El("summary", $"{title} ({rows} rows)"), table);

    private static XElement BuildCharacteristics(ReportView view)
    {
        var protocol = view.Protocol;
        if (!view.Model.SummedPatients.IsEmpty)
        {
            var summed = new SummedPatientTable(view);
            return Table(summed.Caption, summed.ShownHeads, [.. summed.ListShownRows()]);
        }

        if (view.Model.Patients.IsEmpty)
        {
            return El("p",
                "This report has no table of patients\u2019 characteristics and missing values, because these stay at the hospitals.");
        }

        var caption = "Patients by hospital: number (%) unless said otherwise. patients.csv has the same table.";
        if (!HospitalTable.HasOneSplit(protocol))
            caption += $" Training and test: under seed {protocol.Seeds[0]}.";
        if (protocol.Reporting.MinimumCell > 1)
            caption += $" Withheld: a group has fewer than {protocol.Reporting.MinimumCell} patients, or the total would reveal one.";

        var patients = new PatientTable(view.Model);
        return Table(caption, patients.Heads(view.SiteName), [.. patients.Rows()]);
    }

    /// <summary>Lists each of the hospitals' notes once.</summary>
    private static XElement? BuildNotes(ReportView view)
    {
        var sites = view.Model.Sites.OrderBy(site => site.Site).ToList();
        var items = new List<XElement>();
        foreach (var note in sites.SelectMany(site => site.Notes).Distinct().Where(note => !RevealsSmallGroup(view, note)))
        {
            var owners = sites.FindAll(site => site.Notes.Contains(note));
            var isCommon = owners.Count > 1 && owners.Count == sites.Count;
            var names = isCommon ? "Each hospital" : view.JoinNames(owners.Select(site => site.Site));
            var text = FullPaths.RemoveFromNote(note);
            items.Add(El("li", view.Setting.AttributeNote(names, text)));
        }

        return items.Count == 0 ? null : El("ul", items);
    }

    private static bool RevealsSmallGroup(ReportView view, string note)
    {
        var minimum = view.Protocol.Reporting.MinimumCell;
        if (CountsFew(note, minimum))
            return true;

        // The rows of a shared table, less those of the other hospitals, would give a withheld size.
        var hidesSizes = view.Model.Withheld is { Sizes.IsEmpty: false } || HospitalTable.HidesTestSets(view.Model);
        if (hidesSizes && HasNumber(note))
            return true;

        // A withheld exclusion would follow from the patients that a map selects, or from an exact total less the others' exclusions.
        var isExact = view.Findings.Groups.Any(group => group.IsExact);
        var telling = isExact ? Number() : Selected();
        return telling.IsMatch(note) && view.Model.Sites.Any(site => site.WithholdsExclusions(minimum));
    }

    [GeneratedRegex(@"\b\d+\b")]
    private static partial Regex Number();

    [GeneratedRegex(@"^\d+ of \d+ patients")]
    private static partial Regex Selected();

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
        var all = view.Model.Participation;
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
        var reasons = view.Model.Participation
            .Where(part => part.Reason.Length > 0)
            .Select(part => $"{view.SiteName(part.Site.Value)}, {part.Strategy}, seed {part.Seed}: {part.Reason}")
            .Distinct()
            .ToList();
        if (reasons.Count == 0)
            return null;
        return El("div", El("p", "Reasons for late or excluded updates:"), El("ul", reasons.Select(reason => El("li", reason))));
    }
}
