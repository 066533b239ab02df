using System.CommandLine;

namespace Lamella.Cli.Tests;

/// <summary>Scripts rely on verbs, arguments and flags: none is removed or renamed, and none becomes required.</summary>
public sealed class RecordedCommandTests
{
    [Fact]
    public void Verbs_arguments_and_flags_are_the_recorded_ones() =>
        RecordedLines.Compare("test/Lamella.Cli.Tests/commands.txt", Commands.All().Subcommands.SelectMany(verb => Describe("", verb)));

    [Fact]
    public void Slides_that_were_unreachable_end_a_command_with_4() =>
        Assert.Equal(4, SlideExitCode.Of([new Finding(FindingCodes.Unreachable, SlideVerdict.Refused, "")]));

    private static IEnumerable<string> Describe(string parent, Command verb) =>
        from name in verb.Aliases.Prepend(verb.Name)
        let path = parent + name
        from line in verb.Options.SelectMany(Describe).Select(option => $"{path} {option}")
            .Prepend(string.Join(' ', verb.Arguments.Select(Describe).Prepend(path)))
            .Concat(verb.Subcommands.SelectMany(child => Describe(path + " ", child)))
        select line;

    private static string Describe(Argument argument) => argument.Name.ToUpperInvariant()
        + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")
        + (argument.Arity.MinimumNumberOfValues == 0 || argument.HasDefaultValue ? "?" : "");

    private static IEnumerable<string> Describe(Option option) => option.Aliases.Prepend(option.Name).Select(name => name
        + (option.Arity.MinimumNumberOfValues == 0 && option.ValueType == typeof(bool) ? "" : " VALUE")
        + (option.AllowMultipleArgumentsPerToken ? "..." : "") + (option.Required ? " (required)" : ""));
}
