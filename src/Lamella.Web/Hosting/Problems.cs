using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Lamella.Web;

/// <summary>Answers what went wrong: a browser gets a page, a program gets JSON with code, fault and remedy.</summary>
internal static class Problems
{
    internal static LocalFault SignedOut { get; } =
        new(ErrorCodes.SignInRefused, "You are not signed in.", "Sign in to the console again.");

    internal static LocalFault RoleMissing { get; } =
        new(ErrorCodes.RoleMissing, "Your roles do not allow this.", "Ask the person who manages this console's accounts.");

    internal static LocalFault TooFrequent { get; } =
        new(ErrorCodes.WebRequestRefused, "There were too many requests from your address.", "Wait a minute, then try again.");

    internal static LocalFault NotFound { get; } = new(ErrorCodes.FileMissing, "This page does not exist.", "Check the address.");

    private static LocalFault Stopped { get; } =
        new(ErrorCodes.NotRunning, "The work was stopped before it ended.", "If the program has ended, start it again. Then try again.");

    /// <summary>Creates the error of an address that names nothing.</summary>
    public static LamellaException CreateNotFound() => new(NotFound.Code, NotFound.Fault, NotFound.Remedy);

    /// <summary>Gets the status of an error's response.</summary>
    internal static int StatusOf(HttpRequest request, string code) => code switch
    {
        ErrorCodes.NotRunning => 503,
        ErrorCodes.ProgramFault => 500,
        ErrorCodes.RoleMissing => 403,
        ErrorCodes.FileMissing or ErrorCodes.RequestRefused when HttpMethods.IsGet(request.Method) => 404,
        _ => 400,
    };

    internal static async Task ShowAsync(HttpContext call, int status, LocalFault fault)
    {
        call.Response.StatusCode = status;
        call.Response.Headers.Remove("Content-Disposition");
        if (call.GetEndpoint()?.Metadata.GetMetadata<TokenAuthentication.Required>() is not null
            || !call.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal))
        {
            await call.Response.WriteAsJsonAsync(fault);
            return;
        }

        call.Response.ContentType = "text/html; charset=utf-8";
        await call.Response.WriteAsync(await PartRenderer.RenderAsync<ProblemPage>(call, (nameof(ProblemPage.Fault), fault)));
    }

    internal static async Task CatchAsync(HttpContext call, RequestDelegate next)
    {
        try
        {
            await next(call);

            // The framework refuses an oversized JSON body with the status alone.
            if (call.Response is { StatusCode: 413, HasStarted: false })
                await ShowAsync(call, 413, DescribeLimit(call));
        }
        catch (Exception) when (call.RequestAborted.IsCancellationRequested)
        {
            // Nobody waits for the answer.
        }
        catch (Exception e) when (e is BadHttpRequestException or InvalidDataException && !call.Response.HasStarted)
        {
            var status = (e as BadHttpRequestException)?.StatusCode ?? 400;
            await ShowAsync(call, status, status == 413
                ? DescribeLimit(call)
                : new(ErrorCodes.WebRequestRefused, "The request is invalid.", "Check its address, its fields and its content type."));
        }
        catch (Exception e)
        {
            var fault = Describe(call, e);
            if (call.Response.HasStarted)
                call.Abort();
            else
                await ShowAsync(call, StatusOf(call.Request, fault.Code), fault);
        }
    }

    /// <summary>Describes an exception, and logs it if it is a bug.</summary>
    internal static LocalFault Describe(HttpContext call, Exception e)
    {
        // Ctrl-C cancels the work that a request is waiting for, and that is no bug.
        if (e is OperationCanceledException)
            return Stopped;
        return LocalFaults.Describe(e, call.RequestServices.GetRequiredService<ILogger<ProblemPage>>());
    }

    private static LocalFault DescribeLimit(HttpContext call)
    {
        // A route may have refused the request for a smaller limit of its own.
        var limit = call.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize;
        var detail = limit is null || call.Request.ContentLength <= limit ? "" : $" The limit is {Readable.Bytes(limit.Value)}.";
        return new(ErrorCodes.WebRequestRefused, $"The request is too large.{detail}", "Go back, and send less.");
    }
}
