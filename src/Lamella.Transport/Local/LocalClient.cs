using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Lamella.Transport;

/// <summary>Sends requests to a running coordinator or site: on its local socket, or through the API of its console.</summary>
internal sealed class LocalClient : IDisposable
{
    private const int MaxUnannouncedBytes = 1 << 16;
    private const string Restart = "Restart it, so that it has the same version as this command.";

    private readonly string path;
    private readonly string remedy;
    private readonly HttpClient http;
    private readonly bool isRemote;

    /// <summary>The account that a guest acts for; null for the client that owns the connections.</summary>
    private readonly string? person;

    /// <summary>Creates the client without connecting.</summary>
    /// <param name="path">The socket.</param>
    /// <param name="start">The command that starts the program, for error messages.</param>
    public LocalClient(string path, string start)
    {
        (this.path, remedy) = (path, $"Start it: {start}");
        http = new HttpClient(new SocketsHttpHandler { ConnectCallback = ConnectAsync, UseProxy = false })
        {
            BaseAddress = new Uri("http://local/"),
            Timeout = Timeout.InfiniteTimeSpan
        };
    }

    /// <summary>Creates the client of an API without connecting.</summary>
    /// <param name="api">The address that routes are relative to.</param>
    /// <param name="token">Proves who calls.</param>
    public LocalClient(Uri api, string token)
    {
        (path, isRemote) = (api.GetLeftPart(UriPartial.Authority), true);
        remedy = "Check the address. For a certificate of your own authority, set SSL_CERT_FILE to the authority's PEM file.";
        http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = !api.IsLoopback })
        {
            BaseAddress = api,
            Timeout = Timeout.InfiniteTimeSpan,
        };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token);
    }

    private LocalClient(LocalClient owner, string person) =>
        (path, remedy, http, this.person) = (owner.path, owner.remedy, owner.http, person);

    /// <summary>Gets a client on the same connections, which acts for an account of a <see cref="GuestSocket"/>.</summary>
    public LocalClient For(string account) => new(this, account);

    /// <summary>Gets whether the program answers.</summary>
    public async Task<bool> IsRunningAsync(CancellationToken cancellation)
    {
        try
        {
            if (isRemote)
                return await GetAsync<string>("name", cancellation) is not null;
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation);
            return true;
        }
        catch (Exception e) when (e is SocketException or ArgumentException or LamellaException { Code: ErrorCodes.NotRunning })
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
    public Task<T> PostAsync<T>(string route, object request, CancellationToken cancellation)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(request, request.GetType(), LocalJson.Options);
        var message = new HttpRequestMessage(HttpMethod.Post, route) { Content = new ByteArrayContent(json) };
        message.Content.Headers.ContentType = new("application/json", "utf-8");

        // A server that knows the length in advance can state its limit, instead of closing the connection in the middle.
        message.Headers.ExpectContinue = isRemote && json.Length > MaxUnannouncedBytes;
        return ReadAsync<T>(message, cancellation);
    }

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
    public Task UploadAsync(string route, string path, CancellationToken cancellation) =>
        UploadAsync(route, File.OpenRead(path), cancellation);

    /// <summary>Uploads a stream, and disposes it.</summary>
    /// <exception cref="LamellaException">The program does not answer, or refused the file.</exception>
    public async Task UploadAsync(string route, Stream file, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, route) { Content = new StreamContent(file) };

        // A proxy that refuses a file in the middle closes the connection, and its reason is lost.
        request.Headers.ExpectContinue = isRemote;
        using var response = await SendAsync(request, cancellation);
    }

    /// <summary>Downloads a file.</summary>
    public async Task CopyAsync(string route, Stream to, CancellationToken cancellation)
    {
        using var response = await SendAsync(new HttpRequestMessage(HttpMethod.Get, route), cancellation);
        await response.Content.CopyToAsync(to, cancellation);
    }

    public void Dispose()
    {
        if (person is null)
            http.Dispose();
    }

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
        if (person is not null)
            request.Headers.Add(GuestSocket.PersonHeader, person);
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
            throw fault is null ? Explain(request, response.StatusCode)
                : new LamellaException(fault.Code, fault.Fault, fault.Remedy) { Step = fault.Step };
        }
    }

    /// <summary>Explains an error that has no code, such as that of a reverse proxy.</summary>
    private LamellaException Explain(HttpRequestMessage request, HttpStatusCode status) => status switch
    {
        HttpStatusCode.BadGateway or HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout when isRemote =>
            new(ErrorCodes.NotRunning, $"The console behind the proxy at '{path}' does not answer ({(int)status}).",
                "Try again, or ask its operator to start it."),
        HttpStatusCode.RequestEntityTooLarge when isRemote =>
            new(ErrorCodes.WebRequestRefused, $"The request is too large for the proxy at '{path}'.",
                "Ask its operator to raise the limit: client_max_body_size in nginx (docs/guides/administrator/reverse-proxy.md)."),
        _ => new(ErrorCodes.RequestRefused,
            $"The running program does not know the request '{request.RequestUri?.OriginalString}' ({(int)status}).", Restart),
    };

    private LamellaException Silent(Exception why) => new(ErrorCodes.NotRunning, $"The program is not running: '{path}' does not answer.",
        remedy, why);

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
