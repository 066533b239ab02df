using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>
/// Runs one seed: a pilot on its first cohort, and a validation and a prediction on its second. Each has a clean twin to compare with.
/// </summary>
/// <param name="folder">Receives the cohorts, the commands' folders and their log.</param>
internal sealed class UntidyTrial(string folder, CancellationToken cancellation)
{
    public const string Validate = "validate", Predict = "predict";

    private const string Pilot = "pilot", CleanPilot = "clean-pilot";

    private readonly UntidyUser user = new(folder, cancellation);

    /// <returns>The first cohort and the second one.</returns>
    public async Task<List<JudgedCohort>> RunAsync(UntidyPlan plan)
    {
        var cohort = SavedCohort.Write(plan, Path.Combine(folder, "first"));
        var pilot = await user.PilotAsync(cohort, Pilot);


        // A cohort without its censored patients must stop. Its twin has them, because the second cohort needs a model.
        var twins = cohort.Patients.Where(patient => patient.Loss is null or LivingWithoutContact).Select(patient => patient.ToClean());
        var twin = cohort.WriteClean(twins, Path.Combine(folder, "clean-first"));
        var clean = await user.PilotAsync(twin, CleanPilot);
        if (FindCleanFault(twin, clean) is { } fault)
            return [new JudgedCohort(plan, [new JudgedCommand(Pilot, Stop: null, [fault])])];

        var findings = new UntidyJudge(cohort, clean).JudgePilot(pilot);
        var first = new JudgedCohort(plan, [new JudgedCommand(Pilot, pilot.Stop, findings)]);

        // The untidy pilot's model remembers how its table was read, so it is the harder test.
        var hasModel = pilot.Risks.Count > 0 && findings.Count == 0;
        var second = (hasModel ? plan : twin.Plan).DrawSecond();
        return [first, await ApplyAsync(hasModel ? Pilot : CleanPilot, second)];
    }

    /// <summary>A twin is only a measure if it has read the truth itself.</summary>
    private static UntidyFinding? FindCleanFault(SavedCohort twin, UntidyResult result)
    {
        var fault = result.Stop ?? result.Crash ?? new InventoryJudge(twin, result).Judge().FirstOrDefault()?.Words;
        var count = twin.Patients.Count(patient => patient.Loss is null);
        if (fault is null && result.Risks.Count != count)
            fault = $"It has {result.Risks.Count} risks for {count} patients.";
        return fault is null ? null : new UntidyFinding(UntidyError.NoCleanResult, fault);
    }

    private async Task<JudgedCohort> ApplyAsync(string pilot, UntidyPlan plan)
    {
        var cohort = SavedCohort.Write(plan, Path.Combine(folder, "second"));
        var validation = await user.ValidateAsync(pilot, cohort, "validation");
        var twin = cohort.WriteClean(cohort.Patients.Select(patient => patient.ToClean()), Path.Combine(folder, "clean-second"));

        // A table with an id for each slide asks for a risk of each slide, which the clean cohort does not have.
        var prediction = plan.Has(IdsWithSuffixes) ? null : await user.PredictAsync(pilot, cohort, "prediction");

        // The twin comes last, so that the untidy commands learn nothing from it.
        var clean = await user.ValidateAsync(CleanPilot, twin, "clean-validation");
        if (FindCleanFault(twin, clean) is { } fault)
            return new JudgedCohort(plan, [new JudgedCommand(Validate, Stop: null, [fault])]);

        var judge = new UntidyJudge(cohort, clean);
        List<JudgedCommand> commands = [new(Validate, validation.Stop, judge.JudgeValidation(validation))];
        if (prediction is not null)
            commands.Add(new(Predict, prediction.Stop, judge.JudgePrediction(prediction)));
        return new JudgedCohort(plan, commands);
    }
}
