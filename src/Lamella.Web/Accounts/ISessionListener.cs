namespace Lamella.Web;

/// <summary>Ends what a console has opened for a person in another program.</summary>
internal interface ISessionListener
{
    /// <summary>Is called when an account has signed out, was reset or disabled, or has got other roles.</summary>
    Task OnEndedAsync(string account);
}
