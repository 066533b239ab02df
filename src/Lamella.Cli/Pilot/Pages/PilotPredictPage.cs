using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>Takes a new patient's slide and clinical values, or the folder and table of several patients.</summary>
internal sealed class PilotPredictPage(PilotStudy pilot)
{
    private const string Title = "Predict for a new patient";

    private readonly ImmutableArray<string> variables = pilot.Primary.Inputs.Clinical;

    public TablePage Build(List<PilotPrediction> earlier) => new(Title, El(
        "main",
        El("link", At("rel", "stylesheet"), At("href", "/assets/forms.css")),
        El("p", Class("kicker"), pilot.Protocol.Title),
        El("h1", Title),
        El("p", Class("lead"), $"The model is the {ModelWords.Describe(pilot.Primary)}. {StudyLimits.Research}"),
        El("section", Class("card"), El("h2", "One patient"), BuildForOne()),
        El("section", Class("card"), El("h2", "Several patients"), BuildForSeveral()),
        earlier.Count == 0 ? null : BuildList(earlier),
        El("script", At("src", "/assets/predict.js"), "")));

    private static XElement Field(string id, string label, XElement control, string? hint = null)
    {
        control.Add(At("id", id));
        return El("div", Class("field"), El("label", At("for", id), label), hint is null ? null : El("p", Class("hint"), hint), control);
    }

    private static XElement Input(string name, params XAttribute[] more) => El("input", At("name", name), At("required", ""), more);

    private static XElement Form(XElement button, params XElement?[] fields) =>
        El("form", fields, button, El("p", At("role", "status"), ""));

    private static XElement BuildConfirmation() => El(
        "label",
        Class("tick"),
        El("input", At("type", "checkbox"), At("name", "unlike")),
        El("span", FieldLabels.UnlikeSlides, El("small", FieldLabels.UnlikeSlidesHint)));

    private static XElement BuildList(List<PilotPrediction> earlier)
    {
        var links = earlier.Select(prediction => El("li", El("a", At("href", prediction.GetPage()), prediction.Name)));
        return El("section", Class("card"), El("h2", "Earlier predictions"), El("ul", Class("items"), links));
    }

    private XElement BuildForOne()
    {
        var files = Input("files", At("type", "file"), At("multiple", ""));
        return Form(
            El("button", Class("main"), "Predict"),
            Field("patient", "Patient's id", Input("patient")),
            Field("files", pilot.Store is null ? "File of features" : "Slide", files, "You can choose several files of this patient."),
            variables.IsEmpty ? null : El("div", Class("fields"), variables.Select(BuildValue)),
            BuildResolution("mpp"),
            BuildConfirmation());
    }

    private XElement BuildValue(string name, int index)
    {
        var variable = pilot.Protocol.Dictionary.First(known => known.Name == name);
        var control = variable.Type == VariableType.Code
            ? El("select", El("option", At("value", ""), "Not known"), variable.Codes.Select(code => El("option", At("value", code), code)))
            : El("input", At("type", "number"), At("step", "any"));
        control.Add(At("name", "value"));
        var needsUnit = variable.Unit.Length > 0 && !name.Contains(variable.Unit, StringComparison.OrdinalIgnoreCase);
        return Field($"value-{index}", needsUnit ? $"{name} ({variable.Unit})" : name, control);
    }

    private XElement? BuildResolution(string id)
    {
        if (pilot.Store is null)
            return null;

        var usual = At("value", $"{pilot.Extraction?.MicronsPerPixel}");
        var field = Field(id, FieldLabels.Resolution, El("input", At("name", "mpp"), At("type", "number"), At("step", "any"), usual));
        return El("details", El("summary", "If a file does not state its resolution"), field);
    }

    private XElement BuildForSeveral()
    {
        var table = Field("table", "Path of their table", Input("table"), "It has the columns of your first table, and needs no outcome.");
        return Form(
            El("button", "Predict all"),
            Field("slides", "Path of their folder", Input("slides"), "Use this also for a MIRAX slide, which has a folder of its own."),
            variables.IsEmpty ? null : table,
            BuildResolution("mpp-of-all"),
            BuildConfirmation());
    }
}
