using System.Buffers.Text;
using Grpc.Core;
using Microsoft.AspNetCore.Http;

namespace Lamella.Transport;

/// <summary>Sends errors as a gRPC status with code, message and remedy, and restores them on the other side.</summary>
internal static class WireFaults
{
    // Binary trailers, because headers cannot contain every character.
    private const string Code = "lamella-code", Fault = "lamella-fault-bin", Remedy = "lamella-remedy-bin";

    public static RpcException ToWire(LamellaException fault) => new(
        new Status(StatusOf(fault.Code), fault.Code),
        new Metadata
        {
            { Code, fault.Code }, { Fault, Encoding.UTF8.GetBytes(fault.Fault) }, { Remedy, Encoding.UTF8.GetBytes(fault.Remedy) }
        });

    /// <summary>Gets whether an answer contains an error.</summary>
    public static bool HasFault(IHeaderDictionary trailers) => trailers.ContainsKey(Code);

    /// <summary>Gets the trailers that describe an error.</summary>
    public static IEnumerable<(string Name, string Value)> GetTrailers(LamellaException fault) =>
        ToWire(fault).Trailers.Select(t => (t.Key, t.IsBinary ? Convert.ToBase64String(t.ValueBytes) : t.Value));

    /// <summary>Gets the error that the other side sent; null when the connection itself failed.</summary>
    public static LamellaException? FromWire(RpcException fault)
    {
        if (fault.Trailers.GetValue(Code) is not { } code)
            return null;
        string Words(string key) => fault.Trailers.GetValueBytes(key) is { } bytes ? Encoding.UTF8.GetString(bytes) : "";
        return new LamellaException(code, Words(Fault), Words(Remedy), fault);
    }

    /// <summary>Gets the error in the headers of an HTTP response, in the form of a failed call.</summary>
    public static RpcException FromWire(HttpResponseMessage response)
    {
        var trailers = new Metadata();
        foreach (var (name, values) in response.Headers.NonValidated)
        {
            var text = values.ToString();
            if (name == Code)
                trailers.Add(name, text);
            else if (name is Fault or Remedy && Base64.IsValid(text))
                trailers.Add(name, Convert.FromBase64String(text));
        }

        return new RpcException(new Status(StatusCode.Unavailable, $"HTTP {(int)response.StatusCode}"), trailers);
    }

    /// <summary>Answers an HTTP request with an error.</summary>
    public static void Write(HttpResponse response, LamellaException fault)
    {
        response.Clear();
        response.StatusCode = fault.Code == ErrorCodes.ProgramFault ? StatusCodes.Status500InternalServerError : StatusOf(fault.Code) switch
        {
            StatusCode.Unauthenticated => StatusCodes.Status403Forbidden,
            StatusCode.NotFound => StatusCodes.Status404NotFound,
            StatusCode.ResourceExhausted => StatusCodes.Status507InsufficientStorage,
            _ => StatusCodes.Status400BadRequest,
        };
        foreach (var (name, value) in GetTrailers(fault))
            response.Headers[name] = value;
    }

    private static StatusCode StatusOf(string code) => code switch
    {
        ErrorCodes.CallerRefused or ErrorCodes.NotAdmitted => StatusCode.Unauthenticated,
        ErrorCodes.JoinRefused => StatusCode.PermissionDenied,
        ErrorCodes.VersionRefused => StatusCode.FailedPrecondition,
        ErrorCodes.FileMissing => StatusCode.NotFound,
        ErrorCodes.DiskFull => StatusCode.ResourceExhausted,
        _ => StatusCode.InvalidArgument,
    };
}
