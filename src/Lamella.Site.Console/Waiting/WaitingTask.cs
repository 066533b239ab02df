namespace Lamella.Site.Console;

/// <summary>Something that waits for the people with a role.</summary>
/// <param name="Action">What to do, as the words of a button.</param>
/// <param name="Address">The page on which it is done.</param>
/// <param name="Entry">What it is about.</param>
internal sealed record WaitingTask(string Role, string Action, string Address, InboxEntry Entry);
