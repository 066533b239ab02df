namespace Lamella.Cli;

/// <summary>Tests a pilot's model on the patients whom its own table marks as external, with a validation for each mark.</summary>
internal sealed class HeldOutCohorts(PilotFolder pilot, PilotTerminal terminal, bool isUnconfined)
{
    /// <exception cref="LamellaException">A cohort's data are invalid.</exception>
    public async Task TestAsync(HeldOutRows heldOut, CancellationToken cancellation)
    {
        var names = new List<SiteId>();
        var variables = UsedVariables.List(ResultsProtocol.Read(pilot.Results));
        foreach (var value in heldOut.Values)
        {
            var name = DraftSites.IdOf(value);
            names.Add(new SiteId(names.Exists(taken => taken.Value == name) ? $"{name}-{names.Count + 1}" : name));

            terminal.Say($"\nTesting the models on the external patients whose {heldOut.Column} is '{value}'");
            var request = new ValidationRequest(pilot.FullName, names[^1], Files: null)
            {
                Rows = heldOut with { Values = [value] },
                Confirmed = [.. pilot.Read().Confirmed.Intersect(DataChecks.All.Union(variables))],
            };
            var folder = ValidationFolder.Open(Path.Combine(pilot.Cohorts, names[^1].Value), request);
            await TestAsync(folder, cancellation);
        }

        ValidationRun.WriteReport(pilot, terminal);
    }

    private async Task TestAsync(ValidationFolder folder, CancellationToken cancellation)
    {
        try
        {
            await new ValidationRun(folder, terminal, isUnconfined, cancellation).TestAsync();
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.CohortEmpty)
        {
            // The models are trained, and other cohorts may have patients.
            terminal.Say($"Warning: the report lacks this cohort. {fault.Fault}");
            return;
        }

        if (folder.OfferAdjustment() is { Length: > 0 } offer && !folder.Request.Adjusts)
            terminal.Say(offer);
    }
}
