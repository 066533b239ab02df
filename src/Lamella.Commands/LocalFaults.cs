using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Lamella.Commands;

/// <summary>Answers errors of requests on the local socket with their code and remedy, and logs them.</summary>
internal static partial class LocalFaults
{
    public static IApplicationBuilder UseLocalFaults(this IApplicationBuilder app) => app.Use(WriteFaultAsync);

    /// <summary>Describes an exception to people. A bug is logged, and its message is left out, because it might contain data.</summary>
    public static LocalFault Describe(Exception e, ILogger log)
    {
        if (ExceptionMapper.ToUserError(e) is { } fault)
            return LocalFault.Of(fault);
        Bug(log, ErrorCodes.ProgramFault, ExceptionMapper.DescribeBug(e));
        return new LocalFault(ErrorCodes.ProgramFault, $"{e.GetType()}: this is a bug.", "Please report it.");
    }

    private static async Task WriteFaultAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            await next(context);
        }
        catch (Exception e) when (e is not OperationCanceledException && !context.Response.HasStarted)
        {
            var log = context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(LocalFaults));
            var fault = Describe(e is JsonException or BadHttpRequestException
                ? new LamellaException(ErrorCodes.UsageWrong, "The request is invalid.",
                    "Restart the running program, so that it has the same version as this command.", e)
                : e, log);
            if (fault.Code != ErrorCodes.ProgramFault && HttpMethods.IsPost(context.Request.Method))
                Refused(log, context.GetEndpoint()?.DisplayName, LocalCaller.AccountOf(context), fault.Code);
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            await context.Response.WriteAsJsonAsync(fault, LocalJson.Options);
        }
    }

    [LoggerMessage(110, LogLevel.Warning, "A request of account {Account} was refused: {Code} ({Request}).")]
    private static partial void Refused(ILogger log, LogText request, LogText account, string code);

    [LoggerMessage(111, LogLevel.Error, "{Code}: this is a bug in Lamella. Please report it. {Description}")]
    private static partial void Bug(ILogger log, string code, string description);
}
