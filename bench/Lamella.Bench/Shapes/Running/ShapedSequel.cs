using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>
/// Gives some studies a second course, which tempts the methods to claim too much: a pilot that is edited after its first result, or
/// a federation in which a further hospital rejects the study. Only <see cref="MethodsRule"/> judges their reports.
/// </summary>
internal sealed class ShapedSequel(StudyTrail trail, ShapedDraft draft, CancellationToken cancellation)
{
    /// <summary>The hospital that is invited and rejects the study.</summary>
    public const string Refuser = "refuser";

    /// <summary>Every so many seeds has a rejection, which needs processes, and is therefore slow.</summary>
    private const ulong RejectionSpacing = 12;

    private readonly StudyShape shape = trail.Shape;
    private readonly UserTerminal terminal = new(Path.Combine(trail.Folder, "sequel.log"), cancellation);

    public async Task RunAsync()
    {
        var isQuick = !shape.HasAny(Trait.Processes, Trait.Thirty, Trait.Privacy, Trait.DraftedNetwork, Trait.OtherNetwork);
        var canBeRejected = shape.Has(Trait.Three) && !shape.HasAny(Trait.OnlySimulated, Trait.WithoutHospital);
        if (isQuick && canBeRejected && shape.Seed % RejectionSpacing == 1)
            await ShapedFederation.RunWithRejectionAsync(trail, draft, terminal, cancellation);
        else if (isQuick && shape.Has(Trait.TableAndSlides))
            await EditPilotAsync();
    }

    /// <summary>Every second pilot keeps its hospitals apart. One that stops to ask leaves no report to judge.</summary>
    private async Task EditPilotAsync()
    {
        var folder = Path.Combine(trail.Folder, "pilot");
        string[] outcome = shape.Has(Trait.Survival) ? ["--time", "months", "--event", "outcome"] : ["--outcome", "outcome"];
        string[] pilot =
        [
            "pilot", Path.Combine(trail.Folder, ShapedPatients.Bags), Path.Combine(trail.Folder, ShapedPatients.Table), .. outcome,
            "--site", shape.Seed % 2 == 0 ? "hospital" : "none", "--predictors", "age", "subtype", "--yes", "--open", "false",
            "--out", folder,
        ];
        if (!await terminal.TypeAsync(pilot))
            return;

        CopyReport(Path.Combine(folder, "results"), trail.FirstPilot);
        var protocol = Path.Combine(folder, "study.yaml");
        var text = await File.ReadAllTextAsync(protocol, cancellation);
        await File.WriteAllTextAsync(protocol, Regex.Replace(text, "(?m)^primary:.*", "primary: clinical"), cancellation);
        if (await terminal.TypeAsync(pilot))
            CopyReport(Path.Combine(folder, "results"), trail.EditedPilot);
    }

    private static void CopyReport(string results, string copy)
    {
        Directory.CreateDirectory(copy);
        foreach (var name in new[] { "report.html", "tripod-ai.md" })
            File.Copy(Path.Combine(results, name), Path.Combine(copy, name));
    }
}
