namespace Lamella.Bench;

/// <summary>Draws the details of a plan's steps and plays them. The project's folder is checked after each command.</summary>
internal sealed class HistoryPlayer(HistoryPlan plan, ExpectedProject project, HistoryTerminal terminal)
{
    private static readonly TableChanges[] RealChanges = [.. Enum.GetValues<TableChanges>().Except([TableChanges.None])];

    private readonly UntidyChance chance = new(plan.Seed, "history steps");
    private readonly HistoryTree tree = project.Tree;
    private readonly FolderJudge judge = new(project);
    private readonly Stack<TableChanges> earlierTables = new();

    /// <summary>Plays the first study, the steps, and the plain commands that bring every study up to date.</summary>
    /// <exception cref="HistoryException">The product has done wrong.</exception>
    public async Task PlayAsync()
    {
        await StartAsync();
        foreach (var step in plan.Steps)
            await PlayAsync(step);

        terminal.Note("# The plain commands");
        foreach (var study in project.Studies)
        {
            await TypeAsync(Reopen(study));
            foreach (var hospital in project.ListCohorts(study).Select(cohort => cohort.Hospital).Except(study.Tested).ToList())
                await TypeAsync(project.Validate(study, hospital, adjusts: null));
        }
    }

    private Task PlayAsync(HistoryStep step) => step switch
    {
        HistoryStep.RepeatStudy => RunAsync(Reopen(PickStudy())),
        HistoryStep.AddStudy => AddStudyAsync(),
        HistoryStep.ChangeOption => ChangeOptionAsync(),
        HistoryStep.EditProtocol => EditAsync(),
        HistoryStep.Validate => ValidateAsync(changesAdjustment: false),
        HistoryStep.Adjust => ValidateAsync(changesAdjustment: true),
        HistoryStep.Predict => PredictAsync(),
        HistoryStep.Answer => AnswerAsync(),
        HistoryStep.Move => MoveAsync(),
        HistoryStep.ChangeTableHarmlessly => ChangeHarmlesslyAsync(),
        HistoryStep.ChangeTable => ChangeTableAsync(chance.Pick(RealChanges)),
        HistoryStep.UndoChange => UndoAsync(),
        HistoryStep.RunAtOnce => RunAtOnceAsync(),
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    private Task StartAsync()
    {
        var outcome = chance.Pick(HistoryOutcome.Response, HistoryOutcome.Response, HistoryOutcome.Relapse, HistoryOutcome.Survival);
        var choices = new HistoryChoices(outcome, TreePart.Features);
        var options = chance.OneIn(3) ? OptionChooser.RequireConsent(choices) : MaybeChange(choices);

        if (!options.Words.Contains("--predictors"))
            options = options.Add(["--predictors", .. choices.Predictors.Split(' ')]);
        var words = project.Pilot(project.Add(options.Choices), options.Add(tree.ContractOptions), namesOutcome: true);
        return chance.OneIn(12) ? TypeAsync(words, words) : RunAsync(words);
    }

    private Task AddStudyAsync()
    {
        TreePart[] sets = tree.HasSlides ? [TreePart.Features] : [TreePart.Features, TreePart.OtherFeatures];
        var all = sets.SelectMany(features => Enum.GetValues<HistoryOutcome>().Select(outcome => (outcome, features)));
        var untried = all.Except(project.Studies.Select(study => (study.Choices.Outcome, study.Choices.Features))).ToList();
        if (untried.Count == 0)
            return Task.CompletedTask;

        var (outcome, features) = chance.Pick(untried);
        var options = MaybeChange(project.Inherit(outcome, features));

        // Nothing says whether other features inherit a positive code, so the user states it.
        var hasReversedTwin = project.Studies.Any(study => study.Choices.Outcome == outcome && study.Choices.Positive != "yes");
        if (hasReversedTwin && !options.Words.Contains("--positive"))
            options = options.Add("--positive", options.Choices.Positive);
        return RunAsync(Open(project.Add(options.Choices), options));
    }

    private Task ChangeOptionAsync()
    {
        var study = PickStudy();
        return RunAsync(Open(study, new OptionChooser(chance).Draw(study.Choices, isFirst: false)));
    }

    private Task EditAsync()
    {
        var study = PickStudy();
        var edit = chance.Pick(HistoryEdit.All);
        terminal.Note(edit.Apply(project.FolderOf(study)));
        return RunAsync(Open(study, new ChosenOptions(study.Choices with { Edits = study.Choices.Edits | edit.Kind })));
    }

    private async Task ValidateAsync(bool changesAdjustment)
    {
        var study = await PickTestableAsync();
        var hospital = PickHospital();
        bool? adjusts = null;
        if (changesAdjustment && study.Choices.HasClasses)
        {
            if (study.Adjusted.Count > 0 && chance.OneIn(2))
                hospital = study.Adjusted.Min();
            adjusts = !study.Adjusted.Contains(hospital);
        }

        await RunAsync(project.Validate(study, hospital, adjusts));
    }

    private async Task PredictAsync()
    {
        var study = await PickTestableAsync();
        var output = tree.PathOutside($"predictions-{terminal.Lines.Count}");
        await TypeAsync(HistoryWords.Predict(tree, project.FolderOf(study), PickHospital(), output));
    }

    private async Task AnswerAsync()
    {
        var study = PickStudy();
        if (!study.KnowsPlaces || study.Wanted != project.VersionOf(study.Choices))
            await RunAsync(Reopen(study));

        var review = Path.Combine(project.FolderOf(study), "tissue");
        var reader = $"Reader {terminal.Lines.Count:000}";
        var file = tree.PathOutside($"answers-{terminal.Lines.Count}.json");
        ReviewAnswers.Write(review, reader, file);
        study.Answers.Add(reader, study.Models!);
        await TypeAsync(["review-tiles", "import", review, file, "--unconfined"]);
    }

    private Task MoveAsync()
    {
        List<TreePart> parts = [TreePart.Whole, TreePart.Whole, TreePart.Pilot, TreePart.Pilot, TreePart.Table];
        parts.AddRange(project.Studies.Select(study => study.Choices.Features).Distinct());
        parts.AddRange(project.Cohorts.Select(HistoryTree.PartOf));
        terminal.Note(project.Relocate(chance.Pick(parts), copies: chance.OneIn(3), keepsParent: !chance.OneIn(3)));
        return Task.CompletedTask;
    }

    private Task ChangeHarmlesslyAsync()
    {
        var seed = chance.Between(1, 1000);
        if (chance.OneIn(3))
            return SaveAsync(tree.Table with { Order = seed }, "has its rows in another order");
        return SaveAsync(tree.Table with { Weights = seed }, "has new values in a column 'weight'");
    }

    private Task ChangeTableAsync(TableChanges change)
    {
        earlierTables.Push(tree.Table.Changes);
        var changes = tree.Table.Changes ^ change;
        return SaveAsync(tree.Table with { Changes = changes }, $"differs from the first one in: {changes}");
    }

    /// <summary>Undoes the last change. Without one, it first makes a change that trains a study.</summary>
    private async Task UndoAsync()
    {
        var study = PickStudy();
        if (earlierTables.Count == 0)
        {
            var real = RealChanges.Where(change => study.Choices.Concerns.HasFlag(change));
            await ChangeTableAsync(chance.Pick(real.ToList()));
            await RunAsync(Reopen(study));
        }

        var changes = earlierTables.Pop();
        await SaveAsync(tree.Table with { Changes = changes }, $"is as before, and differs from the first one in: {changes}");
    }

    private async Task SaveAsync(HistoryTable table, string words)
    {
        tree.Save(table);
        terminal.Note($"# {tree.PathOf(TreePart.Table)} {words}");
        if (chance.OneIn(2))
            await RunAsync(Reopen(PickStudy()));
    }

    /// <summary>Starts two commands together whose order does not matter.</summary>
    private async Task RunAtOnceAsync()
    {
        var study = await PickTestableAsync();

        // A pilot's command may come first, so it is noted before the validation, whose cohort it need not know.
        var pilotCount = chance.Pick(0, 0, 1, 2);
        var first = pilotCount > 0 ? Reopen(PickStudy()) : project.Validate(study, HistoryHospital.Graz, adjusts: null);
        var second = pilotCount > 1 ? Reopen(PickStudy()) : project.Validate(study, HistoryHospital.Porto, adjusts: null);
        await TypeAsync(first, second);
    }

    private ChosenOptions MaybeChange(HistoryChoices choices) =>
        chance.OneIn(3) ? new OptionChooser(chance).Draw(choices, isFirst: project.Studies.Count == 0) : new(choices);

    private ExpectedStudy PickStudy() => chance.Pick(project.Studies);

    private HistoryHospital PickHospital() => chance.Pick(HistoryHospital.Graz, HistoryHospital.Porto);

    /// <summary>Picks a study on the features that the cohorts have. If its data have moved, its command first says where.</summary>
    private async Task<ExpectedStudy> PickTestableAsync()
    {
        var study = chance.Pick(project.Studies.Where(study => study.MeetsCohorts).ToList());
        if (!study.KnowsPlaces)
            await RunAsync(Reopen(study));
        return study;
    }

    private string[] Reopen(ExpectedStudy study) => Open(study, new ChosenOptions(study.Choices));

    private string[] Open(ExpectedStudy study, ChosenOptions options)
    {
        var mayOmitOutcome = study.Choices.Outcome == project.Studies[0].Choices.Outcome;
        return project.Pilot(study, options, namesOutcome: !mayOmitOutcome || chance.OneIn(2));
    }

    /// <summary>Runs a command, which is sometimes interrupted and repeated.</summary>
    private async Task RunAsync(string[] words)
    {
        if (chance.OneIn(5))
        {
            // The first few changes are as likely as the last hundreds.
            var changeCount = chance.Between(1, 1 << chance.Between(1, 9));
            await terminal.InterruptAsync(words, changeCount, plan.Kills);
        }

        await TypeAsync(words);
    }

    private async Task TypeAsync(params string[][] commands)
    {
        await terminal.TypeAsync(commands);
        judge.Check();
    }
}
