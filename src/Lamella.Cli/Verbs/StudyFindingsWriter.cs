namespace Lamella.Cli;

/// <summary>Writes what <c>study check</c> found.</summary>
internal static class StudyFindingsWriter
{
    /// <param name="file">The protocol's file.</param>
    /// <param name="policyFile">The policy's file; null for the starting policy.</param>
    public static void Write(StudyFindings found, string file, string? policyFile, bool isVerbose, TextWriter output)
    {
        if (found.Reading.Protocol is not { } protocol)
        {
            var faults = found.Reading.Faults;
            output.WriteLine($"{file}: {faults.Length} error{(faults.Length == 1 ? "" : "s")}");
            foreach (var fault in faults)
                output.WriteLine($"  {fault}");
            return;
        }

        Describe(protocol, found.IsLocal, output);
        if (found.Inventory is { } inventory)
            InventoryWriter.Write(inventory, found.InventoryFile, hasMap: true, output);
        if (found.Policy is { } policy && (!found.IsLocal || policy.Refusals.Count > 0))
            PolicyFindingsWriter.Write(policy, protocol, found.Sites, policyFile, output);
        foreach (var line in found.CodeWarnings)
            output.WriteLine(line);
        foreach (var doubt in AnalysesRequirements.FindDoubts(protocol))
            output.WriteLine($"Warning: {doubt}");
        var cohorts = found.Sites.Select(site => site.Cohort).OfType<Cohort>().ToList();
        if (!found.IsLocal)
            WriteTotals(protocol, found, cohorts, output);
        if (found.Sites.Count > 0)
            WriteSites(protocol, found, isVerbose, output);
        if (found.IsLocal)
            PrivacyFindingsWriter.WriteLocal(protocol, found.Membership, output);
        else
            PrivacyFindingsWriter.Write(protocol, found, output);
        foreach (var line in SiteNotes.Describe(found.Faults.Select(f => (f.Site, $"{f.Fault.Code}: {f.Fault.Fault}\n  {f.Fault.Remedy}")),
            isVerbose))
            output.WriteLine(line);
        if (found.DataFault is { } stop)
            output.WriteLine(EventDescriber.PlainLines($"{stop.Code}: {stop.Fault}\n{stop.Remedy}"));
        if (new TestOnlyRemedy(protocol, found.Sites, found.Policy?.Refusals ?? []).Describe() is { } remedy)
            output.WriteLine(remedy);
    }

    private static void WriteTotals(StudyProtocol protocol, StudyFindings found, List<Cohort> cohorts, TextWriter output)
    {
        foreach (var note in ExactTotalsNotes.List(protocol, cohorts))
            output.WriteLine(note);
        if (OverallFigureWarning.Describe(protocol, found.Sites) is { } withheld)
            output.WriteLine($"Warning: {withheld}");
        foreach (var shortage in FigureShortage.OfHeldOut(protocol, cohorts))
            output.WriteLine($"Warning: {shortage}");
    }

    private static void Describe(StudyProtocol protocol, bool isLocal, TextWriter output)
    {
        var columns = CovariateLayout.Columns(protocol).Length;
        output.WriteLine($"{protocol.Study}: {protocol.Title}");
        output.WriteLine($"  sites       {protocol.Sites.Count(s => s.Role == SiteRole.Train)} train, "
            + $"{protocol.Sites.Count(s => s.Role == SiteRole.External)} external");
        output.WriteLine($"  inputs      {protocol.Inputs.Clinical.Length} variables ({columns} "
            + $"columns){(protocol.Inputs.Bags is { } bags ? $", bags of {bags.Dimension} features" : "")}");
        if (protocol.Include is { } criteria)
            output.WriteLine($"  includes    {string.Join("; ", criteria.Select(c => c.Describe()))}");
        if (protocol.Stain is { } stain)
            output.WriteLine($"  stain       {stain}");
        var later = protocol.Dictionary.Where(v => v.KnownAt == KnownAt.Later && v.Type != VariableType.Text
            && !protocol.Task.OutcomeVariables.Contains(v.Name)).Select(v => v.Name).ToList();
        if (later.Count > 0)
            output.WriteLine($"  not used    {string.Join(", ", later)} (known only after diagnosis)");
        DescribeModels(protocol, isLocal, output);
        var seeds = $"; {(protocol.Seeds.Length == 1 ? "seed" : "seeds")} {string.Join(", ", protocol.Seeds)}";
        var trainings = protocol.IsEvaluation ? 0 : protocol.Strategies.Sum(s => FoldFits.CountTrainedRuns(protocol, s.Name));
        var federated = $"{trainings:N0} {protocol.Setting.Federated}".TrimEnd();
        output.WriteLine($"  trainings   {federated}{DescribeFolds(protocol)}{seeds}");
        if (protocol.IsPooled)
            output.WriteLine("  figures     exact on this computer; before you propose it, remove the line 'oneComputer'");
        else if (isLocal)
            output.WriteLine($"  figures     exact on this computer; before you propose it, check with --policy {DefaultPolicy.Name}");
        else if (!protocol.IsEvaluation)
            output.WriteLine($"  protection  {Disclosure.Describe(protocol)}{DescribeNoise(protocol)}");
        foreach (var group in protocol.IsPooled ? [] : protocol.Plan.Groups.HeldOut)
            output.WriteLine($"  held out    {Disclosure.DescribeHeldOut(protocol, group)}");

        output.WriteLine($"  sha256      {ProtocolEncoding.Hash(protocol)}");
    }

    private static string DescribeFolds(StudyProtocol protocol)
    {
        if (protocol.Split is not CrossValidation { Folds: > 1 } folds)
            return "";
        return FoldFits.AveragesFolds(protocol)
            ? $", each with the models of {folds.Folds} folds at once"
            : $", with {FoldFits.Count(protocol)} fits at once: {folds.Folds} folds for each seed, and the final model";
    }

    private static string DescribeNoise(StudyProtocol protocol) => protocol.Texts.NameNoise() is { } noise ? $"; {noise}" : "";

    private static void DescribeModels(StudyProtocol protocol, bool isLocal, TextWriter output)
    {
        if (protocol.Models is { } models)
        {
            Func<StudyProtocol, string> describe = isLocal ? ModelWords.Describe : ModelWords.DescribeRelease;
            foreach (var model in models)
                output.WriteLine($"  model       {model.Name}, {describe(protocol.ForModel(model.Name))}");
            output.WriteLine("  primary     " + (!protocol.ChoosesPrimary() ? protocol.Primary
                : protocol.Primary == StudyModels.ByResult ? "the model on slides with the best figure" : "chosen on validation patients"));
            return;
        }

        var manifest = UpdateLayout.ShapeOf(protocol).Manifest;
        output.WriteLine($"  model       {protocol.Model.Head}, {manifest.TotalCount:N0} parameters");
        output.WriteLine($"  tensors     {string.Join(", ", PublishedWeights.Describe(manifest))}");
        output.WriteLine($"  strategies  {string.Join(", ", protocol.Strategies.Select(s => s.Name))}");
    }

    private static void WriteSites(StudyProtocol protocol, StudyFindings found, bool isVerbose, TextWriter output)
    {
        var (sites, cohorts) = (found.Sites, found.Sites.Select(s => s.Cohort).OfType<Cohort>().ToList());
        var hasTable = SiteTable.Write(protocol, sites, isVerbose, output);
        var training = cohorts.Sum(cohort => cohort.Train.Length);
        var heldOut = cohorts.Sum(cohort => cohort.Patients.Count()) - training;
        if (protocol.Texts.DescribeTesting(training, heldOut) is { } testing)
            output.WriteLine(testing);
        else if (hasTable && protocol.Split is CrossValidation)
            output.WriteLine($"Cross-validation: {protocol.Setting.IfSeveral("at a training hospital, ")}train and test are the same "
                + "patients. Each is tested by a fit on the others.");

        foreach (var note in found.SlideNotes)
            output.WriteLine(note);

        // Missing values are in the table of predictors.
        var notes = cohorts.SelectMany(c => c.Notes.Except(c.Gaps), (c, text) => (c.Site, text));
        foreach (var note in SiteNotes.Describe(notes, isVerbose)
            .Concat(SiteNotes.Describe(sites.SelectMany(site => site.Notes, (site, text) => (site.Site.Id, text)), isVerbose)))
            output.WriteLine(note);
        VariableTable.Write(found.Variables, cohorts, isVerbose, output);
    }
}
