using System.Net.Http.Json;
using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Lamella.Transport;

/// <summary>Sends requests to a running coordinator or site on its local socket.</summary>
public sealed class LocalClient : IDisposable
{
    private const string Restart = "Restart it, so that it has the same version as this command.";

    private readonly string path;
    private readonly string start;
    private readonly HttpClient http;

    /// <summary>Creates the client without connecting.</summary>
    /// <param name="path">The socket.</param>
    /// <param name="start">The command that starts the program, for error messages.</param>
    public LocalClient(string path, string start)
    {
        (this.path, this.start) = (path, start);
        http = new HttpClient(new SocketsHttpHandler { ConnectCallback = ConnectAsync, UseProxy = false })
        {
            BaseAddress = new Uri("http://local/"),
            Timeout = Timeout.InfiniteTimeSpan
        };
    }

    /// <summary>Gets whether the program answers.</summary>
    public async Task<bool> IsRunningAsync(CancellationToken cancellation)
    {
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation);
            return true;
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return false;
        }
    }

    /// <summary>Sends a GET request.</summary>
    /// <exception cref="LamellaException">The program does not answer, or refused the request.</exception>
    public Task<T> GetAsync<T>(string route, CancellationToken cancellation) =>
        ReadAsync<T>(new HttpRequestMessage(HttpMethod.Get, route), cancellation);

    /// <summary>Sends a POST request.</summary>
    /// <exception cref="LamellaException">The program does not answer, or refused the request.</exception>
    public Task<T> PostAsync<T>(string route, object request, CancellationToken cancellation) =>
        ReadAsync<T>(new HttpRequestMessage(HttpMethod.Post,
            route)
        { Content = JsonContent.Create(request, request.GetType(), options: LocalJson.Options) }, cancellation);

    /// <summary>Reads a stream of answers, one a line, until it ends.</summary>
    /// <exception cref="LamellaException">
    /// The program does not answer or stopped in between (<see cref="ErrorCodes.NotRunning"/>), or refused the request.
    /// </exception>
    public async IAsyncEnumerable<T> WatchAsync<T>(string route, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var response = await SendAsync(new HttpRequestMessage(HttpMethod.Get, route), cancellation);
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
        while (await ReadLineAsync() is { } line)
            yield return JsonSerializer.Deserialize<T>(line, LocalJson.Options)!;

        async Task<string?> ReadLineAsync()
        {
            try
            {
                return await lines.ReadLineAsync(cancellation);
            }
            catch (IOException e)
            {
                throw Silent(e);
            }
        }
    }

    /// <summary>Uploads a file.</summary>
    /// <exception cref="LamellaException">The program does not answer, or refused the file.</exception>
    public async Task UploadAsync(string route, string path, CancellationToken cancellation)
    {
        using var response = await SendAsync(
            new HttpRequestMessage(HttpMethod.Post, route) { Content = new StreamContent(File.OpenRead(path)) }, cancellation);
    }

    /// <summary>Downloads a file.</summary>
    public async Task CopyAsync(string route, Stream to, CancellationToken cancellation)
    {
        using var response = await SendAsync(new HttpRequestMessage(HttpMethod.Get, route), cancellation);
        await response.Content.CopyToAsync(to, cancellation);
    }

    public void Dispose() => http.Dispose();

    private async Task<T> ReadAsync<T>(HttpRequestMessage request, CancellationToken cancellation)
    {
        using var response = await SendAsync(request, cancellation);
        try
        {
            return (await response.Content.ReadFromJsonAsync<T>(LocalJson.Options, cancellation))!;
        }
        catch (JsonException e)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, "The running program sent an unreadable answer.", Restart, e);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        HttpResponseMessage response;
        try
        {
            response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        }
        catch (HttpRequestException e)
        {
            throw Silent(e);
        }

        if (response.IsSuccessStatusCode)
            return response;
        using (response)
        {
            var fault = response.Content.Headers.ContentType?.MediaType == "application/json"
                ? await response.Content.ReadFromJsonAsync<LocalFault>(LocalJson.Options, cancellation)
                : null;
            throw fault is null
                ? new LamellaException(ErrorCodes.RequestRefused,
                    $"The running program does not know the request '{request.RequestUri?.OriginalString}' ({(int)response.StatusCode}).",
                    Restart)
                : new LamellaException(fault.Code, fault.Fault, fault.Remedy);
        }
    }

    private LamellaException Silent(Exception why) => new(ErrorCodes.NotRunning, $"The program is not running: '{path}' does not answer.",
        $"Start it: {start}", why);

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
