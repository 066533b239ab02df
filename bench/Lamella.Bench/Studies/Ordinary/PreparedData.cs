namespace Lamella.Bench;

/// <summary>The tables and bags from which studies are drafted.</summary>
/// <param name="Folder">The folder at which the maps' paths start.</param>
/// <param name="Options">The options of <c>study new</c> that name tables and bags.</param>
internal sealed record PreparedData(string Folder, params string[] Options);
