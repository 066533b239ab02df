using Microsoft.AspNetCore.Components;

namespace Lamella.Web;

/// <summary>A page, or a part of one, that reads what it shows from the coordinator or site.</summary>
public abstract class ConsolePart : ComponentBase
{
    [CascadingParameter]
    public HttpContext Call { get; set; } = null!;

    /// <summary>Gets the client that acts for the signed-in person.</summary>
    internal LocalClient Client => Call.GetClient();

    protected CancellationToken Stop => Call.RequestAborted;

    /// <summary>Reads before the first rendering, so that markup never meets missing data.</summary>
    public override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        await ReadAsync();
        await base.SetParametersAsync(ParameterView.Empty);
    }

    /// <summary>Formats a moment for people.</summary>
    protected static string When(DateTimeOffset time) => time.UtcDateTime.ToString("d MMM yyyy, HH:mm 'UTC'");

    /// <summary>Makes the first letter of a text a capital.</summary>
    protected static string Capital(string text) => text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Completes the commands of a remedy, so that they work when pasted on this console's machine.</summary>
    protected string Advise(string remedy)
    {
        var kind = Call.RequestServices.GetService<ConsoleKind>();
        return CommandName.Rename(kind?.FillFolder(remedy, Call.RequestServices.GetRequiredService<ConsoleOptions>().Host) ?? remedy);
    }

    /// <summary>Shows a text whole. A command at its end is set as code, and works when it is pasted.</summary>
    private protected RenderFragment Show(string text) => tree =>
    {
        var start = text.IndexOf(CommandName.InCheckout, StringComparison.Ordinal);
        tree.AddContent(0, start < 0 ? text : text[..start]);
        if (start < 0)
            return;

        tree.OpenElement(1, "code");
        tree.AddContent(2, Advise(text[start..]));
        tree.CloseElement();
    };

    /// <summary>Reads what the part shows.</summary>
    /// <exception cref="LamellaException">It does not exist, or the program does not answer.</exception>
    protected virtual Task ReadAsync() => Task.CompletedTask;
}
