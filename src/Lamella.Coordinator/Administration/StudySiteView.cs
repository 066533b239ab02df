namespace Lamella.Coordinator;

/// <param name="WhyNot">The reason why the site does not take part; null when it does.</param>
/// <param name="Work">The work that the site last reported; null when it does not work on this study.</param>
/// <param name="ScoresDue">Number of models of ended runs, its local model included, that the site has not scored yet.</param>
internal sealed record StudySiteView(string Site, bool IsConnected, string? WhyNot, SiteWorkView? Work, int ScoresDue)
{
    /// <summary>Gets the reason that the hospital gave for rejecting the study or revoking its approval; null if it did neither.</summary>
    public string? DeclinedBecause { get; init; }

    /// <summary>Gets the change that the hospital asks for; null for none, and after its decision.</summary>
    public string? RequestedChange { get; init; }

    /// <summary>Gets why a site that has approved does not train; null if it does.</summary>
    public string? LeftOut { get; init; }

    /// <summary>Gets whether a new key of one of the study's hospitals has ended this site's approval.</summary>
    public bool NeedsNewApproval { get; init; }

    /// <summary>Gets whether the study is open, and a machine has joined under the site's name that is not admitted yet.</summary>
    public bool AwaitsAdmission { get; init; }

    /// <summary>Gets the error code with which the site's last work for the study failed; null if it did not.</summary>
    public string? Failure { get; init; }
}
