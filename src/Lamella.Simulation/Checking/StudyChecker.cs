namespace Lamella.Simulation;

/// <summary>Checks a protocol and, with data, every site's map, cohort and bags, and its privacy. It reports all errors at once.</summary>
internal static class StudyChecker
{
    /// <param name="file">The protocol, YAML or JSON.</param>
    /// <param name="data">The folder with the sites' data; null: only the protocol is checked.</param>
    /// <param name="settings"><c>key=value</c> pairs that replace parts of the protocol.</param>
    /// <param name="policyFile">A hospital's policy; null: the starting policy.</param>
    /// <exception cref="LamellaException">A file or the folder is missing, or the policy is invalid.</exception>
    public static StudyFindings Check(string file, string? data, IReadOnlyList<string> settings, string? policyFile)
    {
        // The protocol of a finished pilot, which lies beside its results, can still be checked for what it gives away.
        var isPilot = OutputFolder.IsStarted(Path.Combine(Path.GetDirectoryName(file) ?? "", "results"));
        var reading = ProtocolReader.ReadFile(file, settings, mayBeFinished: isPilot);
        if (reading.Protocol is not { } protocol)
            return new StudyFindings(reading);
        if (data is not null && !Directory.Exists(data))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{data}' does not exist.", "Check the path given with --data.");
        var policy = policyFile is not null ? DefaultPolicy.Read(policyFile)
            : reading.IsDeployed is false ? null : DefaultPolicy.Starting;
        var trained = TrainedSlidesFile.Read(file, protocol);
        var sites = data is null ? [] : protocol.Sites.Select(site => SiteCheckResult.Of(file, protocol, site, data, trained)).ToList();
        List<Cohort> cohorts = [.. sites.Select(s => s.Cohort).OfType<Cohort>()];
        var shared = new SharedSlides(protocol, cohorts);
        List<(SiteId, LamellaException)> faults = [.. sites.Where(s => s.Fault is not null).Select(s => (s.Site.Id, s.Fault!))];
        faults.AddRange(ContractFaults(sites));
        faults.AddRange(shared.ListFaults());
        var readable = sites.Where(s => s.Cohort is not null && s.Source is not null).Select(s => (s.Source!, s.Cohort!)).ToList();
        var inventory = readable.Count == 0 ? null : new StudyInventory(protocol, readable).Take(readsBags: true);
        var isLocal = policyFile is null && LocalStudy.IsPossible(protocol);
        var audited = faults.Count > 0 || inventory?.FindStop(hasMap: true) is not null ? [] : sites.ConvertAll(s => (s.Site, s.Source!));
        var sound = sites.Where(s => s.Fault is null).Select(s => (s.Source!, s.Cohort!));
        return new StudyFindings(reading)
        {
            CodeWarnings = [.. QuotedCodes.ListWarnings(protocol, [.. sound])],
            Inventory = inventory,
            InventoryFile = inventory is null ? null : RenewInventory(file, protocol, inventory),
            Sites = sites,
            IsLocal = isLocal,
            SlideNotes = cohorts.Exists(c => !c.Slides.IsEmpty) ? [.. DescribeSlides(protocol, cohorts), .. shared.ListWarnings()] : [],
            Policy = policy is null ? null
                : PolicyFindings.Of(policy, protocol, sites, isBinding: policyFile is not null || reading.IsDeployed is true),
            Variables = cohorts.Count == 0 ? [] : [.. protocol.Inputs.Clinical.Select((_, i) => new VariableReview(protocol, cohorts, i))],
            Membership = PrivacyAudit.MeasureMembership(protocol, audited),
            Forecasts = PrivacyAudit.ForecastNoise(protocol, audited),
            Faults = faults,
        };
    }

    /// <summary>Replaces the list that a draft has left beside its maps. A check creates no file.</summary>
    /// <returns>The path of the list; null if the draft has left none.</returns>
    private static string? RenewInventory(string file, StudyProtocol protocol, Inventory inventory)
    {
        var path = Path.Combine(Path.GetDirectoryName(file) ?? "", protocol.Study, Inventory.FileName);
        if (!File.Exists(path))
            return null;

        try
        {
            inventory.Write(path);
            return path;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or LamellaException)
        {
            // A colleague can check a study in a folder that she may only read.
            return null;
        }
    }

    private static IEnumerable<string> DescribeSlides(StudyProtocol protocol, List<Cohort> cohorts)
    {
        var review = new SlideReview(protocol, cohorts);
        foreach (var note in review.ListNotes())
            yield return note;
        foreach (var warning in review.ListWarnings())
            yield return $"Warning: {warning}";
    }

    private static IEnumerable<(SiteId Site, LamellaException Fault)> ContractFaults(List<SiteCheckResult> sites)
    {
        var with = sites.Where(s => s.Contract is not null).ToList();
        foreach (var site in with)
        {
            if (with[0].Contract!.FirstDifference(site.Contract!) is not { } field)
                continue;
            var fault = $"The bags differ from those of site '{with[0].Site.Id}' in {field}.";
            yield return (site.Site.Id, SiteDataLoader.CreateMismatchException(fault));
        }
    }
}
