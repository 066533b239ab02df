using System.Text.RegularExpressions;

namespace Lamella.Web;

/// <summary>A form that a person has sent.</summary>
internal sealed partial class Act(HttpContext call, IFormCollection form)
{
    /// <summary>Names of the hidden fields that say which form of a page it is, and which rendering of that.</summary>
    internal const string FormField = "_form", OnceField = "_once";

    public HttpContext Call => call;

    public IFormCollection Form => form;

    /// <summary>Gets the client that acts for the person.</summary>
    public LocalClient Client => call.GetClient();

    /// <summary>Gets the person's name, with which they sign.</summary>
    public string By => call.GetName();

    /// <summary>Gets a hash of who has sent what to which address.</summary>
    internal string Hash => Secrets.HashOf(JsonSerializer.Serialize(
        form.Select(sent => sent.Value.Prepend(sent.Key)).Prepend([call.GetAccount(), call.Request.Path.Value])));

    /// <summary>Gets a value of the route, or else a field without surrounding space; empty if it is missing.</summary>
    public string this[string name] => call.GetRouteValue(name) as string ?? form[name].FirstOrDefault()?.Trim() ?? "";

    /// <summary>Gets a field; null if it is empty.</summary>
    public string? Find(string name) => this[name] is { Length: > 0 } value ? value : null;

    /// <summary>Gets a field of several lines as it was typed.</summary>
    public string GetText(string name) => (form[name].FirstOrDefault() ?? "").ReplaceLineEndings("\n");

    /// <summary>Gets the values of the ticked boxes with a name.</summary>
    public ImmutableArray<string> GetAll(string name) => [.. form[name].OfType<string>()];

    /// <summary>Parses a field; null if it is empty.</summary>
    /// <param name="what">What is expected, for the error.</param>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public T? Parse<T>(string name, string what)
        where T : struct, IParsable<T> => Find(name) is not { } text ? null
        : T.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value
        : throw new LamellaException(ErrorCodes.UsageWrong, $"'{text}' is not {what}.", "Correct it, then try again.").InField(name);

    /// <summary>Fills the values into the words for the log. A whole hash there would count as a trace of a purged study.</summary>
    internal string Describe(string what) =>
        Placeholder().Replace(what, found => $"{new LogText(Readable.Hash(this[found.Groups[1].Value]))}");

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Placeholder();
}

/// <summary>Says that an act was done.</summary>
/// <param name="Next">The address of the page to show.</param>
/// <param name="Message">What has happened, for that page and the log; it names no patient.</param>
internal sealed record Done(string Next, string Message)
{
    /// <summary>Gets a code or link that the page shows once and the log never; null for none.</summary>
    public string? Secret { get; init; }

    /// <summary>Gets whether the message is about work that has only begun, so that a live page drops it at its next stage.</summary>
    public bool IsPassing { get; init; }

    /// <summary>Gets a page of the identity provider that comes before the next page; null for none.</summary>
    internal string? ProviderAddress { get; init; }

    /// <summary>Gets the person who is now signed in; null for no change.</summary>
    internal Person? Entered { get; private init; }

    /// <summary>Says that a person has signed in.</summary>
    internal static Done Enter(Person person, string next) => new(next, $"Signed in as {person.Name}.") { Entered = person };
}

/// <summary>An act that was refused in the current request, and why.</summary>
internal sealed record Refusal(Act Act, LocalFault Fault)
{
    /// <summary>Gets the name of the field that the person must correct; null if it is unknown.</summary>
    internal string? Field { get; init; }
}
