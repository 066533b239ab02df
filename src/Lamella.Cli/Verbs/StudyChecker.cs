namespace Lamella.Cli;

/// <summary>
/// <c>study check</c>: checks a protocol and, with data, every site's map, cohort and bags. Reports all errors; exits with 1 if there are
/// any.
/// </summary>
internal static class StudyChecker
{
    public static int Run(string file, string? data, IReadOnlyList<string> settings, string? policy, bool isVerbose, TextWriter output)
    {
        var reading = ProtocolReader.ReadFile(file, settings);
        if (reading.Protocol is not { } protocol)
        {
            output.WriteLine($"{file}: {reading.Faults.Length} error{(reading.Faults.Length == 1 ? "" : "s")}");
            foreach (var fault in reading.Faults)
                output.WriteLine($"  {fault}");
            return 1;
        }

        if (data is not null && !Directory.Exists(data))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{data}' does not exist.", "Check the path given with --data.");
        var hospitals = HospitalCheck.For(reading, policy);
        Describe(protocol, output);
        var sites = data is null ? [] : protocol.Sites.Select(site => SiteCheckResult.Of(file, protocol, site, data)).ToList();
        var cohorts = sites.Select(s => s.Cohort).OfType<Cohort>().ToList();
        var isAllowed = hospitals?.Write(protocol, sites, output) ?? true;
        VariableTable.WriteWarning(protocol, cohorts, output);
        return (data is null || WriteSites(protocol, sites, cohorts, isVerbose, output)) && isAllowed ? 0 : 1;
    }

    private static void Describe(StudyProtocol protocol, TextWriter output)
    {
        var columns = CovariateLayout.Columns(protocol).Length;
        output.WriteLine($"{protocol.Study}: {protocol.Title}");
        output.WriteLine($"  sites       {protocol.Sites.Count(s => s.Role == SiteRole.Train)} train, "
            + $"{protocol.Sites.Count(s => s.Role == SiteRole.External)} external");
        output.WriteLine($"  inputs      {protocol.Inputs.Clinical.Length} variables ({columns} "
            + $"columns){(protocol.Inputs.Bags is { } bags ? $", bags of {bags.Dimension} features" : "")}");
        if (protocol.Include is { } criteria)
            output.WriteLine($"  includes    {string.Join("; ", criteria.Select(c => c.Describe()))}");
        var later = protocol.Dictionary.Where(v => v.KnownAt == KnownAt.Later && v.Type != VariableType.Text
            && !protocol.Task.OutcomeVariables.Contains(v.Name)).Select(v => v.Name).ToList();
        if (later.Count > 0)
            output.WriteLine($"  not used    {string.Join(", ", later)} (known only after diagnosis)");
        DescribeModels(protocol, output);
        output.WriteLine($"  seeds       {string.Join(", ", protocol.Seeds)}");
        var trainings = protocol.IsEvaluation ? 0 : protocol.Strategies.Length * protocol.Seeds.Length;
        output.WriteLine($"  trainings   {trainings:N0} federated" + (protocol.Tune is { } tune
            ? $", and {trainings * tune.Folds * (tune.Settings.Length + 1):N0} to choose among {tune.Settings.Length + 1} settings" : ""));
        output.WriteLine($"  sha256      {ProtocolEncoding.Hash(protocol)}");
    }

    private static void DescribeModels(StudyProtocol protocol, TextWriter output)
    {
        if (protocol.Models is { } models)
        {
            foreach (var model in models)
                output.WriteLine($"  model       {model.Name}, {ModelWords.DescribeRelease(protocol.ForModel(model.Name))}");
            output.WriteLine(
                $"  primary     {(protocol.Primary == StudyModels.ByValidation ? "chosen on validation patients" : protocol.Primary)}");
            return;
        }

        var manifest = UpdateLayout.ShapeOf(protocol).Manifest;
        output.WriteLine($"  model       {protocol.Model.Head}, {manifest.TotalCount:N0} parameters");
        output.WriteLine($"  tensors     {string.Join(", ", PublishedWeights.Describe(manifest))}");
        output.WriteLine($"  strategies  {string.Join(", ", protocol.Strategies.Select(s => s.Name))}");
    }

    /// <summary>Writes what was found in the sites' data; returns whether they have no error.</summary>
    private static bool WriteSites(StudyProtocol protocol, List<SiteCheckResult> sites, List<Cohort> cohorts, bool isVerbose,
        TextWriter output)
    {
        SiteTable.Write(protocol, sites, output);
        CohortNotes.Write(cohorts, isVerbose, output);
        foreach (var note in sites.SelectMany(site => site.Notes, (site, note) => $"{site.Site.Id}: {note}"))
            output.WriteLine(note);
        VariableTable.Write(protocol, cohorts, isVerbose, output);

        if (sites.Exists(s => s.Leak is not null))
        {
            var rebuilt = sites.Where(s => s.Leak is { Rebuilt: > 0 })
                .Select(s => $"{s.Leak!.Value.Rebuilt} of {s.Leak.Value.Patients} patients of {s.Site.Id}").ToList();
            output.WriteLine(rebuilt.Count == 0
                ? "Trial attack on the updates that hospitals would send: no patient was reconstructed."
                : $"Trial attack on the updates that hospitals would send: it reconstructed {string.Join(", ", rebuilt)}.");
        }

        var faults = sites.Where(s => s.Fault is not null).Select(s => (s.Site.Id, Fault: s.Fault!))
            .Concat(ContractFaults(protocol, sites)).ToList();
        foreach (var (site, fault) in faults)
            output.WriteLine($"{site}: {fault.Code}: {fault.Fault}\n  {fault.Remedy}");
        return faults.Count == 0;
    }

    private static IEnumerable<(SiteId Site, LamellaException Fault)> ContractFaults(StudyProtocol protocol, List<SiteCheckResult> sites)
    {
        var with = sites.Where(s => s.Contract is not null).ToList();
        foreach (var site in with)
        {
            var fault = protocol.Inputs.Bags!.GetContractFault(site.Contract!)
                ?? (with[0].Contract!.FirstDifference(site.Contract!) is { } field
                    ? $"The bags differ from those of site '{with[0].Site.Id}' in {field}." : null);
            if (fault is not null)
                yield return (site.Site.Id, SiteDataLoader.CreateMismatchException(fault));
        }
    }
}
