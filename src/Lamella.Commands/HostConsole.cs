using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace Lamella.Commands;

/// <summary>Writes the log of a running program to standard output, one line per event.</summary>
internal static class HostConsole
{
    /// <summary>Set by systemd if the output goes to its journal.</summary>
    private const string JournalVariable = "JOURNAL_STREAM";

    /// <summary>Adds console logging: under systemd with the journal's priorities, elsewhere with time and level.</summary>
    public static ILoggingBuilder AddHostConsole(this ILoggingBuilder logging)
    {
        logging.AddFilter("Microsoft", LogLevel.Warning).AddFilter("Grpc", LogLevel.Warning);
        return string.IsNullOrEmpty(Environment.GetEnvironmentVariable(JournalVariable))
            ? logging.AddSimpleConsole(o => (o.SingleLine, o.UseUtcTimestamp, o.TimestampFormat, o.ColorBehavior) = (true, true,
                "yyyy-MM-dd HH:mm:ss ", LoggerColorBehavior.Disabled))
            : logging.AddSystemdConsole();
    }
}
