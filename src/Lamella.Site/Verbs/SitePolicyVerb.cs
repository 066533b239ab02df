using System.CommandLine;
using static Lamella.Site.NumberText;

namespace Lamella.Site;

/// <summary><c>site policy FOLDER</c>: shows what the hospital's policy allows, or every error with its line.</summary>
internal static class SitePolicyVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var command = new Command("policy", "Check this hospital's policy, and show what it allows.") { folder };
        command.SetAction(parsed =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var file = SiteVerb.Open(parsed.GetRequiredValue(folder)).Policy;
            var policy = PolicyReader.ReadOrThrow(file);
            output.WriteLine($"{file}");
            Line("coordinators", policy.Coordinators);
            Line("studies", policy.Studies);
            Line("purposes", policy.Purposes);
            Line("approved by", policy.Approvers);
            Line("with accounts", policy.Accounts);
            output.WriteLine($"  required approvers: {policy.RequiredApprovers}");
            Line("metrics that may leave", policy.Metrics);
            output.WriteLine($"  reported numbers: at least {Number(policy.MinCellSize)} patients each; the coordinator "
                + $"{(policy.SharesPatientCounts ? "gets" : "does not get")} the number of patients from a check");
            output.WriteLine(
                $"  an update: at least {Number(policy.MinPatients)} different patients; at most {Number(policy.MaxParameters)} numbers, "
                    + $"{Number(policy.MaxUpdateBytes)} bytes; {Number(policy.MaxStudyBytes)} bytes in a study");
            if (policy.MinOwnPatients is { } own)
            {
                output.WriteLine("  with secure aggregation, the patients of all hospitals in a sum count, with at least "
                    + $"{Number(own)} of this one");
            }

            output.WriteLine($"  a study: at least {policy.MinBatchSize ?? 1} patients in a training step; hidden layers with clinical "
                + $"values as input of at most {Bound(policy.MaxWidth)} units, with dropout of at most {Bound(policy.MaxDropout)}; at most "
                + $"{Bound(policy.MaxRebuiltPatients)} reconstructed rows and {Bound(policy.MaxSeeds)} seeds");
            if (policy.MaxOutcomesRevealed is { } revealed)
                output.WriteLine($"  any model: the trial attack may read at most {revealed} in 100 outcomes beyond ordinary prediction");
            if (policy.MaxOutcomesRead is { } outcomes)
                output.WriteLine($"  a regression: the trial attack may read the outcomes of at most {outcomes} % of the patients");
            output.WriteLine(policy.MinSites > 1
                ? $"  only sums over at least {Number(policy.MinSites)} hospitals"
                    + (policy.CountsConfirmedSites ? " that a roll call has confirmed" : "")
                : "  this hospital may also train alone; the coordinator then sees its model updates");
            output.WriteLine("  differential privacy: "
                + (policy.MaxEpsilon is { } most ? $"demanded, epsilon at most {most:0.##}; " : "optional; ")
                + $"each patient has a budget of epsilon {policy.Budget:0.##}, and the most that one has spent is "
                + $"{new PrivacyBudget(new SiteFolder(parsed.GetRequiredValue(folder))).GetSpent():0.##}");
            output.WriteLine("  work starts "
                + $"{(policy is { WorkFrom: { } from, WorkUntil: { } until } ? $"from {from:HH:mm} until {until:HH:mm}, local time"
                    : "at any time of day")}");
            output.WriteLine("  a study's data here are deleted "
                + $"{(policy.RetentionDays is { } days ? $"{Number(days)} days after its end" : "on request (site purge)")}");
            output.WriteLine($"  work starts {(policy.AllowsUnconfinedWork ? "also without a sandbox" : "only in a sandbox")}");
            output.WriteLine(
                $"  work uses {(policy.MaxCores is { } cores ? $"at most {Number(cores)}" : "all")} processors; files use "
                    + $"{(policy.MaxBytesPerSecond is { } rate ? $"at most {Number(rate)} bytes per second" : "the full bandwidth")}");
            Line("archives of slides", policy.Archives.Select(archive => $"{archive.Name} ({archive.Address ?? archive.Command[0]})"));
            return 0;

            static string Bound(double? most) => most is { } number ? number.ToString("#,0.##") : "any";

            void Line(string what, IEnumerable<string> texts) =>
                output.WriteLine($"  {what}: {(texts.Any() ? string.Join(", ", texts.Select(t => t == "*" ? "any" : t)) : "none")}");
        });
        return command;
    }
}
