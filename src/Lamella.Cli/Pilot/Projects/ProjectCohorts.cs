namespace Lamella.Cli;

/// <summary>Tests a study's model on every cohort of its project: the external patients of its table, and those of validations.</summary>
internal sealed class ProjectCohorts(PilotFolder study, PilotTerminal terminal, bool isUnconfined)
{
    private readonly StudyProtocol protocol = ResultsProtocol.Read(study.Results);

    /// <exception cref="LamellaException">The data of the table's external patients are invalid.</exception>
    public async Task TestAsync(CancellationToken cancellation)
    {
        if (study.Read().Request?.HeldOut is { } heldOut)
            await TestHeldOutAsync(heldOut, cancellation);

        Inherit();
        foreach (var cohort in study.ListWantedCohorts())
        {
            if (IsTested(cohort))
            {
                // A rival may have been named since.
                if (cohort.Request.Rows is null && CohortRival.Write(study, cohort) is { } lack)
                    terminal.Say(lack);
                continue;
            }

            terminal.Say($"\nTesting the models on the cohort '{cohort.Name}'");
            try
            {
                // She has asked for a pilot, so a cohort that does not fit asks nothing, and stops nothing.
                var silent = new PilotTerminal(input: null, terminal.Output, cancellation);
                await new ValidationRun(cohort, silent, isUnconfined, cancellation).RunAsync();
            }
            catch (LamellaException fault)
            {
                terminal.Say($"The report lacks the cohort '{cohort.Name}'. {fault.Fault}\nTo test this model on it: {cohort.Command}");
            }
        }
    }

    private bool IsTested(ValidationFolder cohort)
    {
        if (!cohort.IsFinished || cohort.WarnOfNewerModel() is not null || !CohortPredictions.List(study.Results).Contains(cohort.Name))
            return false;
        return cohort.Request.Adjusts is not true || cohort.ReadAdjustment() is not null;
    }

    /// <summary>Gives the study the cohorts of the others, without their adjustments. Features fit only a model of the same ones.</summary>
    private void Inherit()
    {
        var own = study.ListCohorts().Select(cohort => cohort.Name).ToHashSet();
        var stamps = SimulatedRosters.ListStamps(study.Results);
        var unfit = new List<ValidationRequest>();
        foreach (var other in study.Project.List().Where(other => other.Number != study.Number))
        {
            foreach (var cohort in other.ListCohorts().Where(cohort => cohort.IsFinished).Select(cohort => cohort.Request))
            {
                if (cohort.Files is not { } files || own.Contains(cohort.Name))
                    continue;

                var canEncode = cohort.Store is not null && protocol.Inputs.Bags?.Extraction is not null;
                if (!canEncode && !other.ListRun().Exists(results => SimulatedRosters.ListStamps(results).Overlaps(stamps)))
                {
                    unfit.Add(cohort);
                    continue;
                }

                own.Add(cohort.Name);
                var request = cohort.ForModel(study.FullName) with { Files = files with { Contract = null } };
                ValidationFolder.Create(study.PlaceOfCohort(cohort.Name), request);
            }
        }

        foreach (var cohort in unfit.DistinctBy(cohort => cohort.Name).ExceptBy(own, cohort => cohort.Name))
        {
            var table = ShellWord.Quote(cohort.Files!.Table!);
            var command = $"{CommandName.Current} validate {ShellWord.Quote(study.FullName)} --slides FEATURES --table {table}";
            terminal.Say($"The cohort '{cohort.Name}' has other features than this study. To test this model on it: {command}");
        }
    }

    private async Task TestHeldOutAsync(HeldOutRows heldOut, CancellationToken cancellation)
    {
        var names = new List<SiteId>();
        var variables = UsedVariables.List(protocol);
        var taken = study.ListCohorts().Where(cohort => cohort.Request.Rows is null).Select(cohort => cohort.Name).ToList();
        foreach (var value in heldOut.Values)
        {
            var name = new SiteId(DraftSites.IdOf(value));
            names.Add(names.Contains(name) || taken.Contains(name) ? new SiteId($"{name}-{names.Count + 1}") : name);

            terminal.Say($"\nTesting the models on the external patients whose {heldOut.Column} is '{value}'");
            var request = new ValidationRequest(study.FullName, names[^1], Files: null)
            {
                Rows = heldOut with { Values = [value] },
                Confirmed = [.. study.Read().Request!.Confirmed.Intersect(DataChecks.All.Union(variables))],
            };
            var place = study.PlaceOfCohort(names[^1]);
            var isSame = ValidationFolder.Find(place)?.Request.Rows?.Values.Contains(value) is true;
            await TestHeldOutAsync(ValidationFolder.Open(place, request, isSame), cancellation);
        }
    }

    private async Task TestHeldOutAsync(ValidationFolder folder, CancellationToken cancellation)
    {
        try
        {
            await new ValidationRun(folder, terminal, isUnconfined, cancellation).RunAsync();
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.CohortEmpty)
        {
            // The models are trained, and other cohorts may have patients.
            terminal.Say($"Warning: the report lacks this cohort. {fault.Fault}");
            return;
        }

        if (folder.OfferAdjustment() is { Length: > 0 } offer)
            terminal.Say(offer);
    }
}
