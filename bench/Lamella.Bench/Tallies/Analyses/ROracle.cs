using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Asks R for the tables and the exact results of <c>oracle.R</c>.</summary>
internal static class ROracle
{
    /// <summary>Reads a real table, with scaled columns.</summary>
    public static List<TrialPatient> Prepare(string name, string folder)
    {
        var lines = Run("prepare", name, folder);
        var terms = lines[0].Count(head => head.StartsWith("term", StringComparison.Ordinal));
        return [.. lines.Skip(1).Select(line => Array.ConvertAll(line, double.Parse)).Select(row =>
            new TrialPatient((int)row[0], row[1] == 1, row[2], row[3..(3 + terms)], [.. row[(3 + terms)..].Select(x => (float)x)]))];
    }

    /// <summary>Writes the rows that a statistician would get, with the scores on the scales of some totals.</summary>
    public static void Write(string file, TrialStudy study, TallyTotals totals) => File.WriteAllLines(file,
    [
        string.Join(',', ["hospital,event,time,raw,score", .. study.Protocol.Analyses!.AdjustFor!.Value]),
        .. from hospital in study.Hospitals.Index()
           from score in study.Standardise(hospital.Item, totals).Index()
           let scored = hospital.Item.Scored
           select string.Join(',', [hospital.Index, scored.Outcome[score.Index], scored.Time.ElementAtOrDefault(score.Index),
               scored.Scores[score.Index], score.Item, .. hospital.Item.Analysed[score.Index]]),
    ]);

    public static double[] Ask(string function, string file) => [.. Run(function, file).Skip(1).Select(line => double.Parse(line[0]))];

    /// <exception cref="InvalidOperationException">R or one of its packages is missing.</exception>
    private static List<string[]> Run(params string[] words)
    {
        var script = Path.Combine(RealData.RepositoryRoot, "bench", "Lamella.Bench", "Tallies", "Analyses", "oracle.R");
        using var r = Process.Start(new ProcessStartInfo("env", ["Rscript", script, .. words]) { RedirectStandardOutput = true })!;
        var output = r.StandardOutput.ReadToEnd();
        r.WaitForExit();
        return r.ExitCode == 0 ? [.. output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(','))]
            : throw new InvalidOperationException("R failed. Install it with: sudo apt-get install -y r-cran-survival r-cran-proc");
    }
}
