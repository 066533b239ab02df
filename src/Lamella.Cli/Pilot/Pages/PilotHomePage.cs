using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>The home of a project: the summary of one study, the table of all, and what to do next.</summary>
/// <param name="findAddress">Finds the address of a study's first page.</param>
/// <param name="notices">Why its results are not up to date.</param>
internal sealed class PilotHomePage(PilotStudy pilot, Func<PilotFolder, string> findAddress, List<string> notices)
{
    private readonly List<ValidationFolder> cohorts = pilot.ListCohorts();

    public TablePage Build() => new(pilot.Protocol.Title, El(
        "main",
        El("p", Class("kicker"), "Pilot"),
        El("h1", pilot.Protocol.Title),
        El("p", Class("lead"), "Everything here stays on this computer."),
        notices.Select(notice => El("p", Class("notice"), notice)),
        BuildAnswers(),
        El("section", Class("card"), El("h2", "Next steps"), El("ul", Class("items tasks"), ListSteps())),
        BuildHospitals(),
        BuildCohorts(),
        BuildStudies(),
        El("section", Class("card"), El("h2", "Files"), El("ul", Class("items tasks"), ListFiles())),
        BuildGiveAway(),
        BuildInvitation(),
        PageForms.Includes));

    private static XElement Step(string words, params IEnumerable<XElement?> links) =>
        El("li", El("span", words), El("span", Class("links"), links));

    /// <param name="whose">What tells the link from others with the same words; null if there are none.</param>
    private static XElement Link(string words, string address, string? whose = null) =>
        El("a", Class("button"), At("href", address), whose is null ? null : At("aria-label", $"{words} of {whose}"), words);

    private static XElement Command(string text) => El("p", El("code", text));

    private XElement BuildAnswers()
    {
        var link = El("a", Class("button main"), At("href", pilot.ReportName), "Open the report");
        var findings = pilot.ReadFindings();
        var warnings = findings.Warnings.Where(warning => warning.Kind is WarningKind.Origin or WarningKind.Change);
        return El(
            "section",
            Class("card"),
            El("div", Class("split"), El("h2", "Answers"), link),
            warnings.Select(warning => El("p", Class("notice"), warning.Text)),
            SummarySection.BuildForPage(new ReportView(pilot.Protocol, findings), pilot.ReportName));
    }

    private IEnumerable<XElement> ListSteps()
    {
        var site = pilot.Hospitals[0];
        var isAlone = pilot.Hospitals.Count == 1;
        if (pilot.Folder.Read().IsFirstLook)
            yield return El("li", El("span", $"This is a first look. {PilotExtraction.GoingOn}"));
        if (pilot.Store is not null)
            yield return Step("See what was read of each slide, and correct it.", Link(MasksPage.Title, "stores/pilot/slides"));
        if (pilot.HasReview && isAlone)
            yield return Step(DescribeReview(site), Link("Review the tissue", $"studies/{site}/review"));
        if (pilot.HasHeatmaps && isAlone)
            yield return Step("See which tiles each model relies on.", LinkHeatmaps(new ViewedPatients(site), whose: null));
        if (cohorts.Count == 0)
            yield return Step("Test the model on patients from elsewhere. A paper needs that.", Link("Add a cohort", "#cohorts"));
        yield return Step("Apply the model to a new patient, for research only.", Link("Predict", "predict"));

        if (!pilot.HasHeatmaps)
        {
            yield return El("li", Class("soft"), El("span", "Heatmaps and a tissue review need the slides of these features. Repeat the "
                + "command with ", El("code", "--slides FOLDER"), "."));
        }
        else if (!pilot.HasReview)
        {
            yield return El("li", Class("soft"), El("span", "A tissue review needs a model that predicts one class against the others. "
                + "Repeat the command with ", El("code", "--positive CLASS"), "."));
        }
    }

    /// <summary>A heatmap explains one class, so a model with several gets a link for each.</summary>
    private IEnumerable<XElement> LinkHeatmaps(ViewedPatients patients, string? whose)
    {
        var classes = pilot.Explained.Classes;
        if (classes.IsEmpty)
            return [Link("See the heatmaps", $"studies/{patients}/cases", whose)];
        return classes.Select((name, place) => Link($"Heatmaps for {name}", $"studies/{patients with { Class = place }}/cases", whose));
    }

    private string DescribeReview(SiteId site) => pilot.CountUnnamed(site) switch
    {
        null => "Name tiles without knowing which are decisive, best before you see a heatmap. The answer enters the report.",
        0 when notices.Count == 0 && pilot.ReadFindings().Tissue is null => "All tiles are named, but they are too few for a result.",
        0 => "All tiles are named.",
        { } left => $"The review has {Readable.Counted(left, "tile")} left.",
    };

    private XElement? BuildHospitals()
    {
        if (pilot.Hospitals.Count == 1 || !pilot.HasHeatmaps)
            return null;
        return El("section", Class("card"), El("h2", "Hospitals"), El("ul", Class("items tasks"), pilot.Hospitals.Select(BuildRow)));

        XElement BuildRow(SiteId site)
        {
            var name = CasePage.NameOf(pilot.Protocol, site);
            var review = pilot.HasReview ? Link("Review the tissue", $"studies/{site}/review", name) : null;
            var heatmaps = LinkHeatmaps(new ViewedPatients(site), name);
            var state = pilot.CountUnnamed(site) is null ? null : $" {DescribeReview(site)}";
            return El("li", El("span", El("b", name), state), El("span", Class("links"), review, heatmaps));
        }
    }

    private XElement BuildCohorts() => El(
        "section",
        Class("card"),
        At("id", "cohorts"),
        El("h2", "External cohorts"),
        cohorts.Count == 0 ? null : El("ul", Class("items tasks"), cohorts.Select(BuildCohort)),
        ListUntested(),
        El("p", "This command tests the model on another cohort, and adds the result to the report. Then reload this page."),
        Command(pilot.Folder.ValidateCommand));

    private XElement BuildCohort(ValidationFolder cohort)
    {
        var name = cohort.Name.Value;
        var findings = cohort.ReadFindings();
        var figure = findings.Headline is { } headline
            ? $"{ReportFormat.Metric(findings.Metric)} {ReportFormat.ValueWithInterval(headline)}, {headline.Patients:N0} patients."
            : "No figure.";
        var adjustment = cohort.ReadAdjustment();
        var hospitals = cohort.HasHeatmaps ? cohort.Hospitals : [];
        var heatmaps = hospitals.SelectMany(site => LinkHeatmaps(new ViewedPatients(site, cohort.Name), ReportFormat.Quote(site.Value)));
        var state = adjustment is null ? null : El("p", El("b", "An adjustment is in force. "), adjustment.Describe());
        if (cohort.NeedsAdjustment())
            state = El("p", "The model\u2019s risks are too low or too high for these patients.");
        return El(
            "li",
            El("div", El("b", $"{name}:"), $" {figure}", state, state is null ? null : BuildAdjustment(name, adjusts: adjustment is null)),
            El("span", Class("links"), Link("Report", PilotDocuments.ReportOfCohort(cohort.Name), name), heatmaps,
                adjustment is null ? null : Link("Predict, adjusted", $"predict?cohort={name}", name)));
    }

    private static XElement BuildAdjustment(string cohort, bool adjusts)
    {
        var words = adjusts ? "Adjust the risks" : "Remove the adjustment";
        var field = El("input", At("type", "hidden"), At("name", "adjusts"), At("value", adjusts ? "yes" : "no"));
        var button = El("button", At("aria-label", $"{words} of {cohort}"), words);
        return PageForms.Form($"cohorts/{cohort}/adjustment", "Saving", button, field);
    }

    private IEnumerable<XElement> ListUntested()
    {
        foreach (var cohort in pilot.Folder.ListWantedCohorts().ExceptBy(cohorts.Select(tested => tested.Name), cohort => cohort.Name))
            yield return El("p", Class("notice"), $"The report lacks the cohort {cohort.Name}. To test it: ", El("code", cohort.Command));
    }

    private XElement BuildStudies()
    {
        var rows = new StudyTable(pilot.Folder.Project).Rows;
        string[] heads = ["Study", "Outcome", "Inputs", "Cross-validation", "Held out"];
        return El(
            "section",
            Class("card"),
            El("h2", "All studies of this project"),
            El("table", Class("rows"), At("aria-label", "Studies"),
                El("thead", El("tr", heads.Select(head => El("th", At("scope", "col"), head)))),
                El("tbody", rows.Select(BuildRow))),
            rows.Count > 1 ? El("p", Class("soft"), StudyTable.Caution) : null,
            El("p", "To add a study, run this command with another ", El("code", "--outcome"), " or ", El("code", "--encoder"),
                ", or with other features. Then reload this page."),
            Command($"{pilot.Folder.Project.First.Command} --open false"));

        XElement BuildRow(StudyRow row)
        {
            XElement Cell(int column, params object?[] content) => El("td", At("data-label", heads[column]), content);
            var isShown = row.Study.Results == pilot.Folder.Results;
            var address = findAddress(row.Study.Folder) + (row.Study.IsReplaced ? PilotDocuments.ReportOfEarlier(row.Study.Results) : "");
            return El(
                "tr",
                El("th", At("scope", "row"), El("a", At("href", address), row.Name), isShown ? " (above)" : null),
                Cell(1, row.Outcome),
                Cell(2, row.Inputs),
                Cell(3, row.Figure, row.Remark.Length == 0 ? null : El("p", Class("soft"), row.Remark)),
                Cell(4, row.HeldOut.Length == 0 ? "none" : row.HeldOut));
        }
    }

    private IEnumerable<XElement> ListFiles()
    {
        if (pilot.ReportName != ReportWriter.FileName)
            yield return Step("The report to publish, which withholds small groups.", Link("Public report", ReportWriter.FileName));

        var risk = ModelRiskTexts.WarnResearcher(pilot.Protocol);
        yield return Step($"The exact model, with its passport and ONNX file. {risk}", Link("Download the model", PilotDocuments.Model));
        if (pilot.HasHeatmaps || cohorts.Exists(cohort => cohort.HasHeatmaps))
            yield return Step("The heatmaps of all patients, or of chosen ones.", Link(QuPathDownloads.Title, QuPathDownloads.Page));
        if (!pilot.HasHeatmaps)
            yield break;

        var figures = El("p", "Heatmaps and decisive tiles as PDF and SVG files, for a paper. This command writes them:");
        yield return El("li", El("div", figures, Command($"{pilot.Folder.Command} --open false")));
    }

    private XElement BuildGiveAway()
    {
        var giving = new GiveAway(pilot);
        var card = El("section", Class("card"), At("id", "give-away"), El("h2", "A model to give away"));
        if (giving.Find() is { } model)
        {
            card.Add(giving.Describe(model).Select(sentence => El("p", sentence)));
            card.Add(El("p", Link("Download the model to give away", PilotDocuments.Given)));
            return card;
        }

        if (giving.HasOutdatedModel())
            card.Add(El("p", Class("notice"), "The folder give-away has a model of earlier results. A new one replaces it."));

        var epsilon = giving.ProposeEpsilon();
        var button = El("button", $"Train a model to give away, with epsilon {epsilon:0.#}");
        card.Add(
            El("p", "For people outside your project, Lamella trains a model with differential privacy on your patients. It measures what "
                + $"the noise costs, and shows that here. All such models share epsilon {GivenRecord.Budget} for each patient."),
            epsilon < GiveAway.MinEpsilon
                ? El("p", "Earlier models have spent that, so only a study of other patients can have one.")
                : PageForms.Form("give-away", "Training, which can take some minutes", button),
            El("p", Class("soft"), "The command also takes a smaller ", El("code", "--epsilon"), ":"),
            Command(giving.Command));
        return card;
    }

    private XElement BuildInvitation() => El(
        "section",
        Class("card"),
        El("h2", "Invite other hospitals"),
        El("p", "In a consortium's console, choose this file under \u201CAsk\u201D. It has your question, and no value of your table."),
        Command(pilot.Folder.PathOf(PilotQuestion.FileName)),
        El("p", Class("soft"), "Your hospital then answers with this pilot, so nothing is extracted or matched again."));
}
