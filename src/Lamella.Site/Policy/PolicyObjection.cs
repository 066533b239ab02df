namespace Lamella.Site;

/// <summary>A reason why a hospital's policy forbids a study.</summary>
/// <param name="Reason">The limit that is exceeded; starts with the policy's key.</param>
/// <param name="Remedy">What the researcher can change. Settings are written as <c>--set</c> takes them.</param>
internal sealed record PolicyObjection(string Reason, string Remedy);
