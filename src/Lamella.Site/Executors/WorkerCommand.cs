using System.Runtime.InteropServices;

namespace Lamella.Site;

/// <summary>Describes how to start the worker's program.</summary>
/// <param name="Program">Full path of the program.</param>
internal sealed record WorkerCommand(string Program, ImmutableArray<string> Arguments)
{
    /// <summary>Name of the worker's program.</summary>
    public const string Name = "Lamella.Worker.Program";

    /// <summary>Finds a program beside this one.</summary>
    /// <exception cref="LamellaException">The program is missing.</exception>
    public static WorkerCommand Find(string name = Name, string role = "worker")
    {
        var assembly = Path.Combine(AppContext.BaseDirectory, name + ".dll");
        if (!File.Exists(assembly))
            throw new LamellaException(ErrorCodes.FileMissing, $"The {role}'s program is missing: '{assembly}'.", "Reinstall Lamella.");

        // If this program includes its own runtime, the other does too. A shared runtime is in DOTNET/shared/FRAMEWORK/VERSION.
        var (runtime, ending) = (RuntimeEnvironment.GetRuntimeDirectory(), OperatingSystem.IsWindows() ? ".exe" : "");
        return File.Exists(Path.Combine(runtime, name + ".dll"))
            ? new WorkerCommand(Path.Combine(AppContext.BaseDirectory, name + ending), [])
            : new WorkerCommand(Path.GetFullPath(Path.Combine(runtime, "..", "..", "..", "dotnet" + ending)), ["exec", assembly]);
    }

    /// <summary>Gets the folders that the worker is loaded from.</summary>
    internal IEnumerable<string> Folders()
    {
        var program = File.ResolveLinkTarget(Program, returnFinalTarget: true)?.FullName ?? Program;
        return Arguments.Where(a => Path.IsPathFullyQualified(a) && File.Exists(a)).Prepend(program).Select(f => Path.GetDirectoryName(f)!)
            .Distinct(StringComparer.Ordinal);
    }
}
