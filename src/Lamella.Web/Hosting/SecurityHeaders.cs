namespace Lamella.Web;

/// <summary>Tells browsers to run only the program's own scripts, and to keep, frame and pass on nothing.</summary>
internal static class SecurityHeaders
{
    /// <summary>The content policy of all pages; one may add to it.</summary>
    private const string Policy = "default-src 'none'; script-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
        + "frame-ancestors 'none'";

    /// <summary>Sets a response's content policy.</summary>
    /// <param name="style">The text of one style block that the page may have; null for none.</param>
    /// <param name="more">Further directives, each after a semicolon.</param>
    public static void SetPolicy(HttpResponse response, string? style = null, string more = "") =>
        response.Headers.ContentSecurityPolicy = $"{Policy}; img-src 'self' data: blob:; style-src 'self'"
            + (style is null ? "" : $" 'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(style)))}'") + more;

    internal static Task ApplyAsync(HttpContext call, RequestDelegate next)
    {
        var (address, headers) = (call.RequestServices.GetRequiredService<WebAddress>(), call.Response.Headers);
        SetPolicy(call.Response);
        (headers.XContentTypeOptions, headers.CacheControl, headers.XFrameOptions) = ("nosniff", "no-cache, no-store", "DENY");
        (headers["Referrer-Policy"], headers["Cross-Origin-Resource-Policy"]) = ("no-referrer", "same-origin");

        // nginx would delay live pages, and write large answers to its disk.
        headers["X-Accel-Buffering"] = "no";
        if (!address.IsNamedBy(call.Request.Host))
            return Problems.ShowAsync(call, 421, new(ErrorCodes.WebRequestRefused, "This server has another name.", $"Open {address.Url}"));

        // Behind a proxy, cookies and return addresses must be those of the address that people open.
        if (address.Url.Scheme == Uri.UriSchemeHttps)
            call.Request.Scheme = Uri.UriSchemeHttps;
        if (address.Url.Authority != $"{address.Listen}")
            call.Request.Host = new HostString(address.Url.Authority);
        return next(call);
    }
}
