using Microsoft.AspNetCore.DataProtection;

namespace Lamella.Web;

/// <summary>Carries the message of an act to the next page, in an encrypted cookie.</summary>
internal sealed class Notices(IDataProtectionProvider keys, WebAddress address)
{
    private readonly ITimeLimitedDataProtector protector = keys.CreateProtector("notice").ToTimeLimitedDataProtector();
    private readonly string cookie = WebProgram.CookieName(address, "notice");

    public void Leave(HttpContext call, Done done) => call.Response.Cookies.Append(cookie,
        protector.Protect(JsonSerializer.Serialize(done), TimeSpan.FromMinutes(5)),
        new CookieOptions { HttpOnly = true, Secure = call.Request.IsHttps, SameSite = SameSiteMode.Lax });

    /// <summary>Gets the message once; null for none.</summary>
    public Done? Take(HttpContext call)
    {
        if (call.Request.Cookies[cookie] is not { } text)
            return null;
        call.Response.Cookies.Delete(cookie);
        try
        {
            return JsonSerializer.Deserialize<Done>(protector.Unprotect(text));
        }
        catch (Exception e) when (e is CryptographicException or FormatException)
        {
            return null;
        }
    }
}
