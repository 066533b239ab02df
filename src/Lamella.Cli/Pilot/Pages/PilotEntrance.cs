using Microsoft.AspNetCore.Http;

namespace Lamella.Cli;

/// <summary>
/// Admits the requests whose path begins with this process's secret. A cookie would not do, because browsers send it to every port of the
/// computer, and so to the servers of its other users. Pages send no referrer, and the secret is in no command line.
/// </summary>
internal sealed class PilotEntrance
{
    private static readonly LocalFault Refusal =
        new(ErrorCodes.SignInRefused, "This address does not open the pilot.", "Open the address that the running command has printed.");

    public string Secret { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    public Task AdmitAsync(HttpContext call, RequestDelegate next)
    {
        // Style sheets and scripts are the program's own.
        var path = call.Request.Path;
        if (path.StartsWithSegments("/assets"))
            return next(call);

        var given = path.Value?.Split('/').ElementAtOrDefault(1) ?? "";
        if (!CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(Secret)))
            return Problems.ShowAsync(call, StatusCodes.Status403Forbidden, Refusal);

        call.Request.PathBase = $"/{Secret}";
        path.StartsWithSegments(call.Request.PathBase, out var rest);
        call.Request.Path = rest;
        if (rest.HasValue)
            ServedProject.Enter(call.Request);
        if (!call.Request.Path.HasValue)
            return Results.Redirect(call.GetHome()).ExecuteAsync(call);

        call.User = Visit.CreatePrincipal(Environment.UserName, Environment.UserName, [ViewerVisit.Pathologist]);
        return next(call);
    }
}
