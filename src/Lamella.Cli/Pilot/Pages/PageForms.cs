using System.Xml.Linq;
using static Lamella.Evidence.Html;

namespace Lamella.Cli;

/// <summary>The parts of the forms on a pilot's pages, which <c>pilot-forms.js</c> sends.</summary>
internal static class PageForms
{
    /// <summary>Gets what a page with forms ends in.</summary>
    public static XElement[] Includes =>
        [El("link", At("rel", "stylesheet"), At("href", "/assets/forms.css")), El("script", At("src", "/assets/pilot-forms.js"), "")];

    /// <param name="address">Where it is sent. The script puts a new id in place of <c>{id}</c>.</param>
    /// <param name="doing">What the page says while it waits.</param>
    public static XElement Form(string address, string doing, XElement button, params object?[] fields) =>
        El("form", At("data-address", address), At("data-doing", doing), fields, button, El("p", At("role", "status"), ""));

    public static XElement Field(string id, string label, XElement control, string? hint = null)
    {
        control.Add(At("id", id));
        return El("div", Class("field"), El("label", At("for", id), label), hint is null ? null : El("p", Class("hint"), hint), control);
    }

    public static XElement Tick(string name, string value, bool isChecked, params object?[] words) => El(
        "label",
        Class("tick"),
        El("input", At("type", "checkbox"), At("name", name), At("value", value), isChecked ? At("checked", "") : null),
        El("span", words));
}
