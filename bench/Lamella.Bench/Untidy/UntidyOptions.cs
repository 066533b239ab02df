namespace Lamella.Bench;

/// <summary>The command line of <see cref="UntidyCommand"/>.</summary>
internal sealed class UntidyOptions(IEnumerable<string> arguments) : SeedOptions(UntidyCommand.Name, usualCount: 300, arguments);
