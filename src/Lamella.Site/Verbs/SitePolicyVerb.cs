using System.CommandLine;
using static Lamella.Site.NumberText;

namespace Lamella.Site;

/// <summary><c>site policy FOLDER</c>: shows what the hospital's policy allows, or every error with its line.</summary>
internal static class SitePolicyVerb
{
    public static Command Create()
    {
        var folder = SiteVerb.Folder();
        var agreement = new Option<string>("--agreement")
        {
            Description = "Record the consortium's signed agreement by its title and date, and so admit studies without differential "
                + "privacy. An empty text removes it.",
        };
        var budget = new Option<double?>("--budget") { Description = "Set the epsilon that all studies may spend of one patient." };
        var command = new Command("policy", "Check this hospital's policy, and show what it allows.") { folder, agreement, budget };
        command.SetAction(parsed =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var file = SiteVerb.Open(parsed.GetRequiredValue(folder)).Policy;
            if (parsed.GetValue(agreement) is { } name && name != (PolicyReader.ReadOrThrow(file).Agreement ?? ""))
                Change(file, PrivacyChoices.AgreementKey, name.Length == 0 ? "null" : YamlText.Quote(name));
            if (parsed.GetValue(budget) is { } epsilon)
                Change(file, PrivacyChoices.BudgetKey, $"{epsilon}");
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
                output.WriteLine("  with secure aggregation, the patients of a sum without its largest hospital count, with at least "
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
            WritePrivacy(policy, new SiteFolder(parsed.GetRequiredValue(folder)), output);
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

    private static void WritePrivacy(SitePolicy policy, SiteFolder folder, TextWriter output)
    {
        if (policy.GetDemandedEpsilon() is { } most)
        {
            output.WriteLine($"  differential privacy: demanded, epsilon at most {most:0.##}; no agreement is recorded");
        }
        else
        {
            output.WriteLine($"  differential privacy: optional, under the agreement '{EventDescriber.Plain(policy.Agreement!)}'");
            output.WriteLine($"    {Disclosure.WhatAgreementGivesUp}");
        }

        output.WriteLine($"  each patient has a budget of epsilon {policy.Budget:0.##}, and the most that one has spent is "
            + $"{new PrivacyBudget(folder).GetSpent():0.##}");
        output.WriteLine($"    {PrivacyChoices.DescribeBudget(policy.Budget)}");
    }

    /// <param name="value">The value as JSON.</param>
    private static void Change(string file, string key, string value)
    {
        FolderOwner.RequireOwner(Path.GetDirectoryName(file)!);
        var text = SourceFile.ReadText(file, "policy", ErrorCodes.PolicyInvalid);
        var changed = DocumentEditor.Set(text, key, value) ?? throw new LamellaException(ErrorCodes.PolicyInvalid,
            $"Lamella cannot follow the layout of '{file}'. Nothing was changed.", $"Write '{key}' with an editor.");
        _ = PolicyReader.ParseOrThrow(changed, "the changed policy, which was not saved,");
        DurableFile.ReplaceText(file, changed);
    }
}
