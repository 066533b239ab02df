using System.Diagnostics;

namespace Lamella.Site;

/// <summary>Writes the script that a cluster runs. It passes lines of one file to the worker, and the worker's to another.</summary>
internal static class ClusterScript
{
    /// <summary>Names of the files in the job's folder on the cluster.</summary>
    public const string Jobs = "jobs", Lines = "lines", Errors = "errors", Exit = "exit", Alive = "alive", Started = "started";

    /// <summary>Name of the file beside that folder which names the one job that may run.</summary>
    public const string Current = "current.json";

    /// <summary>Minutes after which a worker ends when its site asks for nothing and waits for nothing.</summary>
    private const int IdleMinutes = 60;

    /// <summary>Bytes of a worker's output that are kept; no job writes so much.</summary>
    private const int MaxLinesBytes = 100_000_000;

    /// <param name="start">How the worker would be started here.</param>
    /// <param name="modules">Modules to load first.</param>
    public static string Write(ProcessStartInfo start, IReadOnlyList<string> modules)
    {
        // The cards are those that the scheduler allots on the node, not those of the machine that submits.
        string[] ofNode = [CardView.Variable, CardView.OrderVariable];
        string[] words =
        [
            "env", "-i", .. start.Environment.Where(v => !ofNode.Contains(v.Key)).Select(v => Scheduler.Quote($"{v.Key}={v.Value}")),
            .. ofNode.Select(name => $"${{{name}+\"{name}=${name}\"}}"),
            .. start.ArgumentList.Prepend(start.FileName).Select(Scheduler.Quote),
        ];
        return $$"""
            #!/bin/bash -l
            # Runs a worker of Lamella. Do not start it by hand.
            umask 077
            cd "$1" || exit 1
            grep -q "${PWD##*/}" ../{{Current}} || exit 0

            # After a node has failed, a scheduler may start the same job again. The site asks for a new one, which continues.
            mkdir {{Started}} 2> /dev/null || exit 0
            {{string.Concat(modules.Select(module => $"module load {module}\n"))}}
            {{CardView.LoadModule}}
            # NFS shows new lines at once only to a reader who opens the file again, and only if the writer does not keep them back.
            pass_on() {
              local sent=0 new job
              while [ ! -e {{Exit}}.part ] && [ -n "$(find {{Alive}} -mmin -{{IdleMinutes}})" ]; do
                mapfile -s $sent new < {{Jobs}}
                for job in "${new[@]}"; do
                  [[ $job == *$'\n' ]] && printf %s "$job" && sent=$((sent + 1))
                done
                sleep 0.2
              done
            }
            work() {
              cd {{Scheduler.Quote(start.WorkingDirectory is { Length: > 0 } folder ? folder : "/")}} && exec {{string.Join(' ', words)}}
            }

            { { (work) 2>&1 1>&3 < <(pass_on 2> /dev/null 3>&-); echo $? > {{Exit}}.part; } 2> /dev/null \
              | tail -c 4096 > {{Errors}}; } 3>&1 | stdbuf -o0 head -c {{MaxLinesBytes}} \
              | dd of={{Lines}} bs=1M oflag=dsync status=none
            mv {{Exit}}.part {{Exit}}

            """;
    }
}
