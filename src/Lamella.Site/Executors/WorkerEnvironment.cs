namespace Lamella.Site;

/// <summary>Creates the environment variables of a worker from a fixed list, so that it gets none of the host's secrets.</summary>
internal static class WorkerEnvironment
{
    private const string Libraries = "LD_LIBRARY_PATH";

    /// <summary>Variables copied from the host; Windows starts no program without some of these.</summary>
    private static readonly string[] InheritedVariables = ["DOTNET_ROOT", "SystemRoot", "TEMP", "TMP"];

    /// <summary>Further ones on Windows: settings of Intel's OpenMP and of .NET, without which neither starts under Wine.</summary>
    private static readonly string[] SystemVariables = OperatingSystem.IsWindows() ? ["KMP_AFFINITY", "DOTNET_EnableWriteXorExecute"] : [];

    public static ImmutableSortedDictionary<string, string> Variables(JobSpec job)
    {
        var variables = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var name in InheritedVariables.Concat(SystemVariables))
        {
            if (Environment.GetEnvironmentVariable(name) is { Length: > 0 } value)
                variables[name] = value;
        }

        variables["PATH"] = OperatingSystem.IsWindows() ? Environment.SystemDirectory : "/usr/bin:/bin";
        variables[CommandName.Variable] = CommandName.Current;
        variables["HOME"] = Path.GetTempPath();
        // Disable the debugger's pipe, and do not depend on installed culture data.
        variables["DOTNET_EnableDiagnostics"] = "0";
        variables["DOTNET_NOLOGO"] = "1";
        variables["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "1";
        variables.AddRange(ThreadVariables.Create(threads: 1));

        // Each slide leaves pictures of tens of megabytes. On this scale of 0 to 9, the collector frees them before they pile up.
        if (WorkerLimits.OpensSlides(job))
            variables["DOTNET_GCConserveMemory"] = "7";
        var allotted = Environment.GetEnvironmentVariable(CardView.Variable);
        if (job.UsesCuda && CardView.Choose(allotted, (job as SlidesJob)?.Place) is { } cards)
            variables[CardView.Variable] = cards;
        if (job.UsesCuda && Environment.GetEnvironmentVariable(CardView.OrderVariable) is { } order)
            variables[CardView.OrderVariable] = order;
        if (ListLibraryFolders(job) is { Count: > 0 } folders)
            variables[Libraries] = string.Join(':', folders);
        return variables.ToImmutable();
    }

    /// <summary>Lists the folders of an OpenSlide that this process would load in place of the system's, if the job needs it.</summary>
    public static IReadOnlyList<string> ListLibraryFolders(JobSpec job)
    {
        if (!WorkerLimits.OpensSlides(job) && job is not SelfTestJob)
            return [];
        return SlideLibraryFolders.List(Environment.GetEnvironmentVariable(Libraries) ?? "");
    }
}
