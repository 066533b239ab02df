using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace Lamella.Web;

/// <summary>Renders a component as text. A request's own renderer works only once, which live parts and errors cannot rely on.</summary>
internal static class PartRenderer
{
    public static async Task<string> RenderAsync<TPart>(HttpContext call, params (string Name, object Value)[] parameters)
        where TPart : IComponent
    {
        await using var renderer = new HtmlRenderer(call.RequestServices, NullLoggerFactory.Instance);
        var cascade = ParameterView.FromDictionary(new Dictionary<string, object?>
        {
            [nameof(CascadingValue<>.Value)] = call,
            [nameof(CascadingValue<>.IsFixed)] = true,
            [nameof(CascadingValue<>.ChildContent)] = (RenderFragment)(tree =>
            {
                tree.OpenComponent<TPart>(0);
                tree.AddMultipleAttributes(1, parameters.Select(p => KeyValuePair.Create(p.Name, p.Value)));
                tree.CloseComponent();
            }),
        });
        return await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<CascadingValue<HttpContext>>(cascade)).ToHtmlString());
    }
}
