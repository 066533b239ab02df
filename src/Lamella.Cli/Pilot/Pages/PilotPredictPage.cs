using System.Xml.Linq;
using static Lamella.Cli.PageForms;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>Takes a new patient's slide and clinical values, or the folder and table of several patients.</summary>
/// <param name="cohort">The cohort whose adjustment is chosen at first; null for none.</param>
internal sealed class PilotPredictPage(PilotStudy pilot, string? cohort)
{
    private const string Title = "Predict for a new patient", Address = "predictions/{id}", Doing = "Predicting";

    private readonly ImmutableArray<string> variables = pilot.Primary.Inputs.Clinical;
    private readonly List<ValidationFolder> adjusted = pilot.ListCohorts().FindAll(own => own.ReadAdjustment() is not null);

    public TablePage Build() => new(Title, El(
        "main",
        El("p", Class("kicker"), pilot.Protocol.Title),
        El("h1", Title),
        El("p", Class("lead"), $"The model is the {ModelWords.Describe(pilot.Primary)}. {StudyLimits.Research}"),
        El("section", Class("card"), El("h2", "One patient"), BuildForOne()),
        El("section", Class("card"), El("h2", "Several patients"), BuildForSeveral()),
        BuildList(PilotPrediction.List(pilot.Folder)),
        new EarlierResults(pilot.Folder).ListPredictions().Select(place => El("p", $"The predictions of a replaced model are in {place}")),
        Includes));

    private static XElement Input(string name, params XAttribute[] more) => El("input", At("name", name), At("required", ""), more);

    private static XElement BuildConfirmation() =>
        Tick("unlike", "yes", isChecked: false, FieldLabels.UnlikeSlides, El("small", FieldLabels.UnlikeSlidesHint));

    private static XElement? BuildList(List<PilotPrediction> earlier)
    {
        if (earlier.Count == 0)
            return null;
        return El("section", Class("card"), El("h2", "Earlier predictions"), El("ul", Class("items"), earlier.Select(BuildItem)));

        static XElement BuildItem(PilotPrediction prediction)
        {
            var facts = prediction.Time is { } time ? prediction.Entered.Insert(0, $"{time:d MMMM yyyy, HH:mm}") : prediction.Entered;
            return El("li", El("a", At("href", prediction.GetPage()), prediction.Name), El("p", Class("soft"), string.Join("; ", facts)));
        }
    }

    private XElement? BuildAdjustment(string id)
    {
        if (adjusted.Count == 0)
            return null;

        var options = adjusted.Select(own => own.Name.Value).Select(name =>
            El("option", At("value", name), name == cohort ? At("selected", "") : null, $"Adjusted to the cohort {name}"));
        var control = El("select", At("name", "cohort"), El("option", At("value", ""), "Only the model\u2019s own"), options);
        return Field(id, "Risks", control, "Choose a cohort only for patients like its own. The model\u2019s own risk is shown beside.");
    }

    private XElement BuildForOne()
    {
        var files = Input("files", At("type", "file"), At("multiple", ""));
        return Form(
            Address,
            Doing,
            El("button", Class("main"), "Predict"),
            Field("patient", "Patient's id", Input("patient")),
            Field("files", pilot.Store is null ? "File of features" : "Slide", files, "You can choose several files of this patient."),
            variables.IsEmpty ? null : El("div", Class("fields"), variables.Select(BuildValue)),
            BuildAdjustment("cohort"),
            BuildResolution("mpp"),
            BuildConfirmation());
    }

    private XElement BuildValue(string name, int index)
    {
        var variable = pilot.Protocol.Dictionary.First(known => known.Name == name);
        var control = variable.Type == VariableType.Code
            ? El("select", El("option", At("value", ""), "Not known"), variable.Codes.Select(code => El("option", At("value", code), code)))
            : El("input", At("type", "number"), At("step", "any"));
        control.Add(At("name", "values[]"));
        var needsUnit = variable.Unit.Length > 0 && !name.Contains(variable.Unit, StringComparison.OrdinalIgnoreCase);
        return Field($"value-{index}", needsUnit ? $"{name} ({variable.Unit})" : name, control);
    }

    private XElement? BuildResolution(string id)
    {
        if (pilot.Store is null)
            return null;

        var usual = At("value", $"{pilot.Folder.Read().Slides?.MicronsPerPixel}");
        var field = Field(id, FieldLabels.Resolution, El("input", At("name", "mpp"), At("type", "number"), At("step", "any"), usual));
        return El("details", El("summary", "If a file does not state its resolution"), field);
    }

    private XElement BuildForSeveral()
    {
        var table = Field("table", "Path of their table", Input("table"), "It has the columns of your first table, and needs no outcome.");
        return Form(
            Address,
            Doing,
            El("button", "Predict all"),
            Field("slides", "Path of their folder", Input("slides"), "Use this also for a MIRAX slide, which has a folder of its own."),
            variables.IsEmpty ? null : table,
            BuildAdjustment("cohort-of-all"),
            BuildResolution("mpp-of-all"),
            BuildConfirmation());
    }
}
