namespace Lamella.Web;

/// <summary>Records what programs do through a console's API, as <see cref="PageRoutes"/> does for forms.</summary>
internal static class ApiActs
{
    /// <summary>Performs an act of a token's person.</summary>
    /// <param name="describe">Says what has happened.</param>
    public static Task<T> ActAsync<T>(HttpContext call, LogText what, Func<LocalClient, Task<T>> perform,
        Func<T, string>? describe = null) => call.RequestServices.GetRequiredService<ActLog>()
        .RecordAsync(call, $"{what} (API)", () => perform(call.GetClient()), describe ?? (_ => "Done."));
}
