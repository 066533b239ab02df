namespace Lamella.Federation;

/// <summary>A field of a kind of message that may leave a site.</summary>
/// <param name="Name">Its name in the wire contract (proto/lamella/v1); fields of nested messages have a dot.</param>
/// <param name="Words">Its content, for people.</param>
internal sealed record EgressField(string Name, string Words);
