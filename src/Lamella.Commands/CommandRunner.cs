using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Spectre.Console;

namespace Lamella.Commands;

/// <summary>
/// Runs commands and prints their errors: those with a code with their remedy and page, others as bugs. Exit codes: 0 done, 1 an error that
/// the user can fix, 2 stopped by the user, 3 a bug.
/// </summary>
internal static partial class CommandRunner
{
    /// <summary>Runs a command line and returns the exit code.</summary>
    public static async Task<int> RunAsync(RootCommand root, string[] args)
    {
        // People save output in files.
        Console.Out.NewLine = "\n";
        InstalledOutput.Use();
        root.HelpName = CommandName.Current;
        using var stop = new CancellationTokenSource();
        Console.CancelKeyPress += (_, e) =>
        {
            // The first Ctrl-C stops cleanly; the second ends the process.
            e.Cancel = !stop.IsCancellationRequested;
            stop.Cancel();
        };
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = !stop.IsCancellationRequested;
            stop.Cancel();
        });
        return await RunAsync(root, args, Console.Out, Console.Error, stop.Token);
    }

    /// <summary>Runs a command line that prints to the given writers, and returns the exit code.</summary>
    internal static async Task<int> RunAsync(RootCommand root, string[] args, TextWriter output, TextWriter error, CancellationToken stop)
    {
        string? folder = null;
        List<FileRole> roles = [];
        try
        {
            // A column's name may begin with @, which the parser would take for a file of arguments.
            var parsed = root.Parse(args, new ParserConfiguration { ResponseFileTokenReplacer = null });
            RefuseCommas(parsed);
            roles = ListRoles(parsed);
            folder = parsed.CommandResult.Children.OfType<ArgumentResult>().FirstOrDefault(a => a.Argument.Name == "folder")?.Tokens
                is [var typed] ? typed.Value : null;
            using var errors = new StringWriter { NewLine = "\n" };
            Task<int> InvokeAsync() => parsed.InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
                Output = output,
                Error = parsed.Errors.Count > 0 ? errors : error,
            }, stop);

            // A verb without a token cannot stop itself. It replaces files only as a whole, so the process may end beside it.
            var exitCode = await (parsed.Action is SynchronousCommandLineAction && stop.CanBeCanceled
                ? Task.Run(InvokeAsync, stop).WaitAsync(stop) : InvokeAsync());
            var explained = ExpectedType().Replace(errors.ToString(), type => NameOf(type.Groups[1].Value));
            await error.WriteAsync(explained, CancellationToken.None);
            return exitCode;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            Styled(error).WriteLine("Stopped. Repeat the command to continue.");
            return 2;
        }
        catch (Exception e) when (ExceptionMapper.ToUserError(e, roles) is { } fault)
        {
            Styled(error).MarkupLineInterpolated($"[red]{fault.Code}[/] {EventDescriber.PlainLines(fault.Fault)}");
            var remedy = folder is null || args[0] is not ("site" or "coordinator") ? fault.Remedy
                : CommandFolder.Fill(fault.Remedy, args[0], folder);
            Styled(error).WriteLine(EventDescriber.PlainLines(remedy));
            Styled(error).WriteLine($"More: docs/errors/{fault.Code}.md");
            return 1;
        }
        catch (Exception e)
        {
            Styled(error).WriteLine("This is a bug in Lamella. Please report the text below; it contains no patient data.");
            Styled(error).WriteLine(ExceptionMapper.DescribeBug(e));
            return 3;
        }
    }

    /// <summary>The parser drops a comma as a thousands separator, and would read 12,9 as 129.</summary>
    private static void RefuseCommas(ParseResult parsed)
    {
        foreach (var given in parsed.CommandResult.Children.OfType<OptionResult>())
        {
            var isNumber = given.Option is Option<double> or Option<double?>;
            if (isNumber && given.Tokens is [var typed] && typed.Value.Contains(','))
                throw new LamellaException(ErrorCodes.UsageWrong, $"The number {typed.Value} of {given.Option.Name} has a comma.",
                    $"Write a decimal point, and no thousands separator: {given.Option.Name} {typed.Value.Replace(',', '.')}");
        }
    }

    /// <summary>Lists the values of a command line with their options and arguments, because any of them may be a path.</summary>
    private static List<FileRole> ListRoles(ParseResult parsed)
    {
        var roles = new List<FileRole>();
        foreach (var given in parsed.CommandResult.Children)
        {
            if (given is OptionResult option)
                roles.AddRange(option.Tokens.Select(token => new FileRole(option.Option.Name, token.Value)));
            if (given is ArgumentResult argument)
                roles.AddRange(argument.Tokens.Select(token => new FileRole($"the argument <{argument.Argument.Name}>", token.Value)));
        }

        return roles;
    }

    /// <summary>Names a type of the program to people.</summary>
    private static string NameOf(string type) => type.Contains("Int") ? "a whole number"
        : type.Contains("Double") ? "a number, such as 0.5" : type.Contains("Date") ? "a date, such as 2030-12-31" : "what it needs";

    [GeneratedRegex("expected type '([^']+)'")]
    private static partial Regex ExpectedType();

    private static IAnsiConsole Styled(TextWriter error)
    {
        var console = StyledOutput.For(error);
        // In a file, a path that is broken into lines could not be copied.
        if (!console.Profile.Out.IsTerminal)
            console.Profile.Width = 10_000;
        return console;
    }
}
