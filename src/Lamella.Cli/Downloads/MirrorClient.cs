using System.Net;
using System.Net.Http.Headers;

namespace Lamella.Cli;

/// <summary>Sends requests to huggingface.co or a mirror. It follows redirects, and waits while the server is busy.</summary>
internal sealed class MirrorClient : IDisposable
{
    private const int MaxRedirects = 10;
    private const int MaxRetries = 5;

    private static readonly TimeSpan UsualWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private readonly HttpClient client = new(new SocketsHttpHandler { AllowAutoRedirect = false });
    private readonly string? token = HuggingFaceCache.FindToken();
    private readonly TextWriter said;

    /// <param name="endpoint">The server's address; null: that of the environment.</param>
    /// <param name="said">Where the user reads why it waits.</param>
    /// <exception cref="LamellaException">The address is invalid.</exception>
    public MirrorClient(string? endpoint, TextWriter said)
    {
        endpoint ??= Environment.GetEnvironmentVariable("HF_ENDPOINT");
        if (string.IsNullOrWhiteSpace(endpoint))
            endpoint = "https://huggingface.co";
        if (!Uri.TryCreate(endpoint.Trim().TrimEnd('/') + "/", UriKind.Absolute, out var address) || !IsSafe(address))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid address: '{endpoint}'.", "Give one that starts with https://");
        Address = address;
        this.said = said;
    }

    /// <summary>The way out for a computer that cannot reach the server.</summary>
    public static string Detour => "Without access, set HF_ENDPOINT to a mirror, or download on another computer with "
        + $"'{CommandName.Current} encoder pull NAME --out FOLDER', and give that folder in place of the name.";

    public Uri Address { get; }

    /// <summary>Gets whether the model is known to need no account.</summary>
    public bool IsOpenToAll { get; init; }

    /// <summary>Gets a successful answer, whose content is yet to be read.</summary>
    /// <param name="page">The model's page, for messages.</param>
    /// <param name="offset">The first byte that is wanted; a server may send all.</param>
    /// <exception cref="LamellaException">The server refuses.</exception>
    public async Task<HttpResponseMessage> GetAsync(Uri uri, Uri page, long offset, CancellationToken cancellation)
    {
        var answer = await FollowAsync(HttpMethod.Get, uri, offset, cancellation);
        if (answer.IsSuccessStatusCode)
            return answer;
        using (answer)
            throw Explain(answer, page);
    }

    /// <summary>
    /// Gets the headers that the server itself has for a file. It may send the client on to a store of files, whose tags are no SHA-256.
    /// </summary>
    public Task<HttpResponseMessage> HeadAsync(Uri uri, CancellationToken cancellation) =>
        FollowAsync(HttpMethod.Head, uri, offset: 0, cancellation);

    public void Dispose() => client.Dispose();

    private static bool IsSafe(Uri uri) => uri.Scheme == Uri.UriSchemeHttps || (uri.Scheme == Uri.UriSchemeHttp && uri.IsLoopback);

    /// <summary>Gets how long a busy server wants to be left alone; null for any other answer.</summary>
    private static TimeSpan? FindWait(HttpResponseMessage answer)
    {
        var asked = answer.Headers.RetryAfter;
        if (answer.StatusCode is not (HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable))
            return null;
        if (asked?.Date is not { } date)
            return asked?.Delta ?? ReadRateLimit(answer) ?? UsualWait;

        // A date is meant by the server's clock.
        var now = answer.Headers.Date ?? TimeProvider.System.GetUtcNow();
        return date > now ? date - now : TimeSpan.Zero;
    }

    /// <summary>Hugging Face states the seconds until its limit ends like this: <c>RateLimit: "api";r=0;t=55</c>.</summary>
    private static TimeSpan? ReadRateLimit(HttpResponseMessage answer)
    {
        var parts = RemoteFile.ReadHeader(answer, "RateLimit")?.Split(';', StringSplitOptions.TrimEntries) ?? [];
        var time = parts.FirstOrDefault(part => part.StartsWith("t=", StringComparison.Ordinal));
        return ushort.TryParse(time?["t=".Length..], out var seconds) ? TimeSpan.FromSeconds(seconds) : null;
    }

    private bool IsOwn(Uri uri) => uri.GetLeftPart(UriPartial.Authority) == Address.GetLeftPart(UriPartial.Authority);

    private async Task<HttpResponseMessage> FollowAsync(HttpMethod method, Uri uri, long offset, CancellationToken cancellation)
    {
        for (var redirects = 0; redirects <= MaxRedirects && IsSafe(uri); redirects++)
        {
            var answer = await SendPatientlyAsync(method, uri, offset, cancellation);
            var isRedirect = (int)answer.StatusCode / 100 == 3;
            if (!isRedirect || answer.Headers.Location is not { } next)
                return answer;
            uri = new Uri(uri, next);
            if (method == HttpMethod.Head && (!IsOwn(uri) || answer.Headers.Contains(RemoteFile.LinkedTag)))
                return answer;
            answer.Dispose();
        }

        throw new HttpRequestException("it redirects in a circle, or to an address without encryption");
    }

    private async Task<HttpResponseMessage> SendPatientlyAsync(HttpMethod method, Uri uri, long offset, CancellationToken cancellation)
    {
        for (var waits = 0; ; waits++)
        {
            var answer = await SendAsync(method, uri, offset, cancellation);
            if (FindWait(answer) is not { } wait)
                return answer;
            answer.Dispose();
            var seconds = Readable.Counted((int)Math.Ceiling(wait.TotalSeconds), "second");
            if (waits == MaxRetries || wait > MaxWait)
            {
                throw new LamellaException(ErrorCodes.DownloadFailed, $"{uri.Host} is busy, and asks to wait another {seconds}.",
                    "Repeat the command later; it continues where it stopped.");
            }

            said.WriteLine($"{uri.Host} is busy. Waiting {seconds}.");
            await Task.Delay(wait, TimeProvider.System, cancellation);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, Uri uri, long offset, CancellationToken cancellation)
    {
        var answer = await SendAsync(method, uri, offset, token, cancellation);
        if (answer.StatusCode != HttpStatusCode.Unauthorized || token is null || !IsOwn(uri))
            return answer;

        // Hugging Face refuses an expired token also for a model that needs none.
        var anonymous = await SendAsync(method, uri, offset, token: null, cancellation);
        if (anonymous.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden)
        {
            anonymous.Dispose();
            return answer;
        }

        answer.Dispose();
        return anonymous;
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, Uri uri, long offset, string? token,
        CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, uri);
        if (offset > 0)
            request.Headers.Range = new RangeHeaderValue(offset, null);

        // The server itself gets the token, as for a renamed model; the servers that hold the files do not.
        if (token is not null && IsOwn(uri))
            request.Headers.TryAddWithoutValidation("Authorization", $"Bearer {token}");
        return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
    }

    private Exception Explain(HttpResponseMessage answer, Uri page)
    {
        var status = answer.StatusCode;
        var isRefusal = status is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden;
        if (answer.RequestMessage?.RequestUri is { } asked && !IsOwn(asked))
        {
            return new LamellaException(ErrorCodes.DownloadFailed,
                $"{Address.Host} has granted the download, but the server of its files, {asked.Host}, answers with status {(int)status}.",
                $"If a proxy blocks it, ask your administrator to allow {asked.Host} and *.hf.co. Then repeat the command.");
        }

        var words = RemoteFile.ReadHeader(answer, "X-Error-Message");
        var reason = words is null ? "" : $" {Address.Host} says: {PrintableText.Of(words)}";
        if (status == HttpStatusCode.NotFound)
            return new LamellaException(ErrorCodes.DownloadFailed, $"{page} does not exist.{reason}", "Check the name and --revision.");
        if (!isRefusal)
            return new HttpRequestException($"it answers with status {(int)status}.{reason}");

        // Hugging Face itself explains a refusal, such as that of an expired token.
        if (IsOpenToAll && words is null)
        {
            return new LamellaException(ErrorCodes.DownloadFailed,
                $"{page} needs no account, but the answer has status {(int)status}. A proxy or a firewall is the likely cause.",
                $"Ask your administrator to allow {Address.Host} and *.hf.co. {Detour}");
        }

        var verdict = reason.Length > 0 ? "is refused" : "is gated, private or misspelled";
        var open = IsOpenToAll ? "" : $"{EncoderCatalogue.WithoutAccount.Name} needs no account. ";
        if (token is null)
        {
            return new LamellaException(ErrorCodes.DownloadFailed,
                $"{page} {verdict}. HF_TOKEN is not set, and no token is stored.{reason}",
                $"{open}For this model, ask for access on that page, which its publisher may have to approve. Then create a token "
                + "for reading in your account, and set it: export HF_TOKEN=TOKEN");
        }

        return new LamellaException(ErrorCodes.DownloadFailed, $"{page} {verdict}.{reason}",
            $"{open}For this model, see on that page whether you have access. The token must be current, and may read gated models: "
            + "export HF_TOKEN=TOKEN");
    }
}
