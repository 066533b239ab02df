using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site review FOLDER STUDY --cohort NAME --out DIR</c>: writes the hospital's own dossier of a study, and prints its hash for the
/// approval.
/// </summary>
internal static class SiteReviewVerb
{
    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var cohort = new Option<string>("--cohort") { Description = "The cohort for the study (see site cohort add).", Required = true };
        var output = new Option<string>("--out")
        {
            Description = $"Folder for {DossierWriter.PageName} and {DossierWriter.DocumentName}; replaces older ones.",
            Required = true
        };
        var command = new Command("review", "Write the dossier of a study with this hospital's cohort, number of patients and policy, and "
            + "print its hash for the approval.") { folder, study, cohort, output };
        command.SetAction(async (parsed, cancellation) =>
        {
            var place = parsed.GetRequiredValue(folder);
            using var client = SiteVerb.Ask(place);
            var status = await client.GetAsync<SiteStatus>("status", cancellation);
            var asked = SiteVerb.StudyNamed(status, parsed.GetRequiredValue(study));
            var review = await client.PostAsync<StudyReview>("reviews", new ReviewRequest(asked.Study, parsed.GetRequiredValue(cohort)),
                cancellation);
            var (page, document) = DossierWriter.Write(SubjectOf(status, asked, review), Path.GetFullPath(parsed.GetRequiredValue(output)));
            if (!OperatingSystem.IsWindows())
            {
                // It has numbers of patients, which other accounts of this machine need not know.
                File.SetUnixFileMode(page, UnixFileMode.UserRead | UnixFileMode.UserWrite);
                File.SetUnixFileMode(document, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            var said = parsed.InvocationConfiguration.Output;
            said.WriteLine(review.Hash);
            said.WriteLine();
            said.WriteLine($"Read {page} (as data: {document}).");
            var obstacles = Obstacles(new SiteId(status.Site), asked, review).ToList();
            foreach (var line in obstacles)
                said.WriteLine(EventDescriber.Plain(line));
            if (obstacles.Count == 0)
                said.WriteLine($"To approve exactly this: ./lamella site approve {ShellWord.Quote(place)} {asked.Name} --cohort "
                    + $"{review.Cohort} --by NAME --role ROLE --yes --dossier {review.Hash}{Without(asked, review)}");
        });
        return command;
    }

    /// <summary>Says why an approval will be refused, and what helps.</summary>
    private static IEnumerable<string> Obstacles(SiteId site, SiteStudy asked, StudyReview review)
    {
        var (protocol, policy) = (ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(asked.Protocol)), PolicyOf(review));
        var own = PolicyLimits.OfHospital(policy, protocol, site, review.MinTrained ?? review.MinPatients, review.Leak?.Rebuilt).ToList();
        if (string.Join("; ", own.Select(o => o.Reason).Prepend(asked.Against).OfType<string>()) is { Length: > 0 } against)
            yield return $"This hospital's policy forbids the study, so an approval will be refused: {against}";
        foreach (var remedy in PolicyLimits.OfProtocol(policy, protocol).Concat(own).Select(o => o.Remedy).Distinct())
            yield return $"For the researcher: {remedy}";
        if (review.ReleaseConflict is { } conflict)
            yield return $"An approval will be refused ({conflict.Code}). {conflict.Fault} {conflict.Remedy}";
    }

    /// <summary>Gets the option that leaves out the figures which the policy does not allow; empty if it allows all.</summary>
    private static string Without(SiteStudy asked, StudyReview review) =>
        string.Concat(asked.Metrics.Except(PolicyOf(review).Metrics).Select(metric => $" --without {metric}"));

    private static SitePolicy PolicyOf(StudyReview review) => PolicyReader.ParseOrThrow(review.Policy, SiteFolder.PolicyName);

    private static DossierSubject SubjectOf(SiteStatus status, SiteStudy asked, StudyReview review)
    {
        var (confinement, policy) = (WorkerSandbox.Detect(), PolicyOf(review));
        return new DossierSubject
        {
            Protocol = ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(asked.Protocol)),
            Purpose = review.Purpose,
            ProposedBy = asked.ProposedBy,
            Metrics = [.. asked.Metrics],
            Status = $"{StatusText.Of(asked.Status)}, at {status.Site}",
            Hospital = new DossierHospital(
                new SiteId(status.Site), review.Coordinator, policy, review.Cohort, StudySummary.DescribePatients(review),
                review.Leak?.Description, review.Hash,
                asked.Against, asked.WhyNot, confinement.Describe(policy.AllowsUnconfinedWork), confinement.IsActive),
            WrittenAt = TimeProvider.System.GetUtcNow(),
        };
    }
}
