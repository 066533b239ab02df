namespace Lamella.Bench;

/// <summary>Takes a made-up study through draft, check, run, prediction, explanation and validation. It judges nothing.</summary>
internal sealed class ShapeRunner(StudyTrail trail, UserTerminal terminal)
{
    /// <summary>A study that takes longer hangs.</summary>
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(15);

    private readonly ShapedDraft draft = new(trail.Shape, trail.Folder, terminal);

    public static async Task<StudyTrail> RunAsync(StudyShape shape, string folder, bool endsAtReport, CancellationToken cancellation,
        bool hasSequel = false)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(MaxTime);
        var terminal = new UserTerminal(Path.Combine(folder, "terminal.log"), limit.Token);
        var trail = new StudyTrail(shape, folder, new ShapedPatients(shape, folder).Write(), terminal.Commands);
        try
        {
            await new ShapeRunner(trail, terminal).RunAsync(endsAtReport, hasSequel, limit.Token);
        }
        catch (Exception fault)
        {
            // The hosts and the consoles are no commands, so their errors get the exit codes here.
            terminal.Record(new TypedCommand("(between commands)", fault is LamellaException ? 1 : 3, fault.ToString()));
        }

        cancellation.ThrowIfCancellationRequested();
        return trail;
    }

    private async Task RunAsync(bool endsAtReport, bool hasSequel, CancellationToken cancellation)
    {
        if (!await draft.PrepareAsync())
            return;
        if (trail.Shape.Has(Trait.Processes))
            await ShapedFederation.RunAsync(trail, draft, terminal, cancellation);
        else
            await terminal.TypeAsync(["simulate", .. draft.Edited, .. draft.Hospitals, "--out", trail.Results]);
        if (terminal.Commands[^1].Exit != 0)
            return;
        if (hasSequel)
            await new ShapedSequel(trail, draft, cancellation).RunAsync();
        if (endsAtReport)
            return;
        await ApplyModelAsync();
        if (trail.Shape.Has(Trait.LaterValidation))
            await ValidateAsync();
    }

    private async Task ApplyModelAsync()
    {
        var hospital = trail.Shape.HasAny(Trait.External, Trait.SplitByHospital) ? ShapedHospital.Testing[0] : trail.Patients[0].Hospital;
        string[] model = [trail.Results, "--data", trail.Folder];
        if (!Cli.ConfinedWorker.HasSandbox)
            model = [.. model, "--unconfined"];
        string[] byMap = ["--map", draft.GetMap(hospital)];
        await terminal.TypeAsync(["predict", .. model, .. byMap, "--confirm", "unlike-slides", "--out", trail.Predicted]);
        if (trail.Shape.Has(Trait.TableOnly))
            return;

        // Only a simulation has test patients to explain, and a hospital may have none.
        var isTested = trail.Shape.Has(Trait.Simulated) && trail.ReadResults()?.Tested.Any(row => row.Hospital == hospital) is true;
        var patients = isTested ? ["--site", hospital] : byMap;
        if (trail.Shape.Has(Trait.Classes))
            patients = [.. patients, "--class", "low"];
        await terminal.TypeAsync(["explain", .. model, .. patients, "--cases", "2", "--out", trail.Explained]);
        if (!isTested || !trail.Shape.Has(Trait.GrowingTable))
            return;
        new ShapedSlides(trail.Shape, trail.Folder).Grow();
        await terminal.TypeAsync(["explain", .. model, .. patients, "--cases", "2", "--out", trail.ExplainedLater]);
    }

    private async Task ValidateAsync()
    {
        var maps = Path.Combine(trail.Folder, "validation");
        var protocol = maps + ".yaml";
        if (!await terminal.TypeAsync(["study", "evaluate", trail.Results, "--agreement", "--out", protocol, "--sites",
            .. ShapedHospital.Testing]))
            return;
        var first = trail.Patients[0].Hospital;
        var map = (await File.ReadAllTextAsync(draft.GetMap(first))).Replace(ShapedPatients.Table, ShapedPatients.LaterTable);
        foreach (var hospital in ShapedHospital.Testing)
            await File.WriteAllTextAsync(Path.Combine(maps, hospital + ".map.yaml"), map.Replace(first, hospital));
        await terminal.TypeAsync(["study", "check", protocol, .. draft.Hospitals]);
        await terminal.TypeAsync(["simulate", protocol, .. draft.Hospitals, "--out", trail.Validation]);
    }
}
