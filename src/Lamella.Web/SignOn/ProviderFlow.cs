using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OAuth.Claims;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Lamella.Web;

/// <summary>Sends a person to the identity provider, to sign in or to confirm a signature, and handles their return.</summary>
internal sealed class ProviderFlow(ProviderSettings settings, SignIns signIns, PendingSignatures signatures, ProviderSessions sessions,
    RefusedSignIns refused, TimeProvider time, ILogger<ProviderFlow> log) : OpenIdConnectEvents
{
    /// <summary>The parameter with which a person asks to choose another account.</summary>
    public const string Another = "another";

    /// <summary>Tolerance for the provider's times, which are whole seconds.</summary>
    private const int RoundingSeconds = 2;

    /// <param name="next">The page to show after a sign-in.</param>
    public async Task StartAsync(HttpContext call, string next)
    {
        var form = call.GetValue(PendingSignatures.Parameter) == "" ? null : signatures.Require(call);
        var request = new OpenIdConnectChallengeProperties { RedirectUri = form?.PageAddress ?? next };
        if (form is not null)
            (request.Prompt, request.MaxAge, request.Items[PendingSignatures.Parameter]) = ("login", TimeSpan.Zero, form.Id);
        else if (call.Request.Query.ContainsKey(Another))
            request.Prompt = "login";
        try
        {
            await call.ChallengeAsync(ProviderSettings.Scheme, request);
        }
        catch (Exception e) when (e is InvalidOperationException or HttpRequestException or OpenIdConnectProtocolException
            or TaskCanceledException or JsonException)
        {
            Fail(call, form, LogFailure(e));
        }
    }

    /// <summary>Handles the return from signing out. It uses the address of a sign-in, so that only one must be registered.</summary>
    public override Task MessageReceived(MessageReceivedContext context)
    {
        if (context.ProtocolMessage is { State: null, Code: null, Error: null })
        {
            context.Response.Redirect("/sign-in");
            context.HandleResponse();
        }

        return Task.CompletedTask;
    }

    /// <summary>Adds all claims of the user info after those of the ID token.</summary>
    public override Task UserInformationReceived(UserInformationReceivedContext context)
    {
        var (info, identity) = (context.User.RootElement, (ClaimsIdentity)context.Principal!.Identity!);
        foreach (var claim in info.EnumerateObject())
            new JsonKeyClaimAction(claim.Name, ClaimValueTypes.String, claim.Name).Run(info, identity, context.Scheme.Name);
        return Task.CompletedTask;
    }

    public override Task RemoteFailure(RemoteFailureContext context)
    {
        Fail(context.HttpContext, FindForm(context.Properties), LogFailure(context.Failure));
        context.HandleResponse();
        return Task.CompletedTask;
    }

    public override async Task TicketReceived(TicketReceivedContext context)
    {
        var (call, claims, form) = (context.HttpContext, new ProviderClaims(context.Principal!, settings), FindForm(context.Properties));
        var what = $"Sign in as {new LogText(claims.Account)}{(form is null ? "" : $" to sign: {form.What}")}";
        try
        {
            var done = await call.RequestServices.GetRequiredService<ActLog>()
                .RecordAsync(call, what, () => AcceptAsync(claims, form), done => done.Message);
            context.Principal = done.Entered!.ToPrincipal();
            context.Properties = sessions.Begin(context.Properties!.GetTokenValue(OpenIdConnectParameterNames.IdToken));
        }
        catch (LamellaException fault) when (form is not null && fault.Code == ErrorCodes.SignInRefused)
        {
            Fail(call, form, fault);
            context.HandleResponse();
        }
    }

    private async Task<Done> AcceptAsync(ProviderClaims claims, PendingSignature? form)
    {
        if (form is not null && form.Account != claims.Account)
            throw new LamellaException(ErrorCodes.SignInRefused, $"{claims.Name} has signed in, but this form is another person's.",
                "Try again with that person's account. To sign in your own name, sign out first.");
        refused.Update(claims);
        var person = await signIns.ByProviderAsync(claims, time.GetUtcNow().AddDays(settings.TokenDays));
        if (form is not null)
        {
            RequireFresh(claims, form);
            signatures.Settle(form.Id, fault: null);
        }

        return Done.Enter(person, "/");
    }

    /// <summary>Checks that the person has signed in after sending the form; a browser can drop the request for that.</summary>
    private void RequireFresh(ProviderClaims claims, PendingSignature form)
    {
        var now = time.GetUtcNow();
        var age = claims.GetAuthenticationAge(now);
        if (age <= (now - form.Sent).TotalSeconds + RoundingSeconds)
            return;
        log.ProviderFailed(age is not null
            ? $"A signature needs a new sign-in, but auth_time is at least {age:0} seconds old. The provider must obey prompt=login, "
                + $"and its clock must agree with this machine's within {ProviderClaims.MaxClockSkewSeconds} seconds."
            : "A signature needs the claim auth_time. Add it to the ID token (docs/guides/administrator/sign-on.md).");
        throw new LamellaException(ErrorCodes.SignInRefused, "Your organisation has not confirmed that you have just signed in.",
            "Try again. If this repeats, ask your administrator; the console's log has the reason.");
    }

    private PendingSignature? FindForm(AuthenticationProperties? request) =>
        signatures.Find(request?.GetString(PendingSignatures.Parameter));

    /// <summary>Shows an error; beside its form if there is one, so that the person can try again.</summary>
    private void Fail(HttpContext call, PendingSignature? form, LamellaException fault)
    {
        if (form is null)
            throw fault;
        signatures.Settle(form.Id, LocalFault.Of(fault));
        call.Response.Redirect(form.PageAddress);
    }

    private LamellaException LogFailure(Exception? why)
    {
        log.ProviderFailed(why?.InnerException is null ? why?.Message : $"{why.GetBaseException().Message} {why.Message}");
        return new LamellaException(ErrorCodes.SignInRefused, "Single sign-on has failed.", "Try again. The console's log has the reason.");
    }
}
