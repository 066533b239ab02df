using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>Drafts a made-up study, edits the lines that its shape names, and follows the remedies of <c>study check</c>.</summary>
internal sealed class ShapedDraft(StudyShape shape, string folder, UserTerminal terminal)
{
    public const string Name = "study";

    private const int MaxAttempts = 3;

    private static readonly string[] OtherHeads = ["deepmil", "chowder", "weldon", "meanpool", "transformer", "transmil"];

    /// <summary>The variables that a user names. They include all on which an outcome can depend.</summary>
    private static readonly string[] Chosen = ["age", "subtype"];

    /// <summary>The settings that replace lines of the protocol. Fewer resamples save time, and change no model.</summary>
    private readonly List<string> settings = ["reporting.bootstrap=100"];

    private string[] external = ShapedHospital.ListExternal(shape);
    private string? advisedHead;

    public string Protocol => Path.Combine(folder, Name + ".yaml");

    /// <summary>Gets what the last check printed.</summary>
    public string Check { get; private set; } = "";

    public string Policy => Path.Combine(folder, "policy.yaml");

    /// <summary>Gets the arguments that name the protocol with all its changes.</summary>
    public string[] Edited => [Protocol, "--set", .. settings];

    /// <summary>Gets the options that name the hospitals' data and policy.</summary>
    public string[] Hospitals => shape.Has(Trait.OnlySimulated) ? ["--data", folder] : ["--data", folder, "--policy", Policy];

    public string GetMap(string hospital) => Path.Combine(folder, Name, hospital + ".map.yaml");

    /// <summary>Drafts and checks the study. After a refusal, it pastes all that the output advises, and tries again.</summary>
    /// <returns>Whether a check passed.</returns>
    public async Task<bool> PrepareAsync()
    {
        for (var i = 0; i < MaxAttempts; i++)
        {
            var hasPassed = await WriteAsync() && await terminal.TypeAsync(["study", "check", .. Edited, .. Hospitals]);
            Check = terminal.LastOutput;
            if (hasPassed)
                return true;
            if (!PasteRemedies(terminal.LastOutput))
                break;
        }

        return false;
    }

    /// <returns>Whether the refusal advises anything new.</returns>
    private bool PasteRemedies(string refusal)
    {
        if (advisedHead is null && Regex.Match(refusal, @"--head (\w+)") is { Success: true } head)
        {
            advisedHead = head.Groups[1].Value;
            return true;
        }

        if (Regex.Match(refusal, "--external (.+) --force") is { Success: true } hospitals)
        {
            external = hospitals.Groups[1].Value.Split(' ');
            return true;
        }

        if (refusal.Contains(RemedyRule.OneIdEach))
        {
            new ShapedSlides(shape, folder).DeleteCopies();
            return true;
        }

        if (refusal.Contains(RemedyRule.Hopeless))
            return false;
        var advised = Regex.Matches(refusal, @"\b[Ss]et(?: '(?<setting>[^']+)'| (?<setting>[\w.-]+=\S*[^\s.,;]))+")
            .SelectMany(match => match.Groups["setting"].Captures).Select(setting => setting.Value).Except(settings).ToList();
        settings.AddRange(advised);
        return advised.Count > 0;
    }

    /// <returns>Whether there is a draft.</returns>
    private async Task<bool> WriteAsync()
    {
        await File.WriteAllTextAsync(Policy, ShapedPolicy.GetText(shape));
        if (!await terminal.TypeAsync(["study", "new", "--force", "--out", Protocol, .. ListOptions()]))
            return false;
        Replace("^(title|question):.*", "$1: A made-up study");

        if (shape.Has(Trait.FilteredBiopsies))
            FilterMaps();
        if (shape.Has(Trait.FromTable) && shape.Has(Trait.Privacy))
            Replace("^# privacy:", "privacy:");
        if (!shape.Has(Trait.FromTable) && !DraftFromAnswers())
            return false;
        EditOtherLines();
        return true;
    }

    private void FilterMaps()
    {
        foreach (var map in Directory.GetFiles(Path.Combine(folder, Name), "*.map.yaml"))
        {
            var unconfirmed = File.ReadAllText(map).Replace($"confirmed: [{DataChecks.SlideKinds}]\n", "");
            File.WriteAllText(map, unconfirmed.Replace("where: {", "where: {specimen: [biopsy], "));
        }
    }

    /// <summary>Does what <c>study new --answers</c> does, but without a coordinator, and with the seed's noise on the answers.</summary>
    private bool DraftFromAnswers()
    {
        try
        {
            AnswersBenchmark.Redraft(new DraftedStudy(Cli.Commands.All, Protocol, folder), FillForm(), shape.Seed);
            return true;
        }
        catch (LamellaException refusal)
        {
            terminal.Record(new TypedCommand("study new --answers", 1, $"{refusal.Code} {refusal.Fault} {refusal.Remedy}"));
            return false;
        }
    }

    private List<string> ListOptions()
    {
        List<string> options = ["--table", Path.Combine(folder, ShapedPatients.Table), "--site", "hospital"];
        options.AddRange(shape.Has(Trait.Survival) ? ["--time", "months", "--event", "outcome"] : ["--outcome", "outcome"]);
        if (!shape.Has(Trait.TableOnly))
            options.AddRange("--bags", Path.Combine(folder, ShapedPatients.Bags));
        if (ChooseHead() is { } head)
            options.AddRange("--head", head);
        if (external.Length > 0)
            options.AddRange(["--external", .. external]);
        options.AddRange(["--predictors", .. shape.Has(Trait.FewerPredictors) ? Chosen : ShapedPatients.ListPredictors(shape)]);
        if (shape.Has(Trait.AdjustFor) && shape.Has(Trait.FromTable) && !shape.Has(Trait.Privacy))
            options.AddRange(["--adjust-for", .. Chosen]);

        // Among few patients, a strong predictor can look like a leak. The user knows better.
        if (shape.Has(Trait.StrongPredictor))
            options.AddRange("--confirm", "age");
        if (shape.Has(Trait.Include))
            options.AddRange("--include", $"age={ShapedPatients.MinIncludedAge}..");
        if (shape.Has(Trait.IncludedBiopsies))
            options.AddRange("--include", "specimen=biopsy");

        // The draft asks about the mixture, which the maps' filter then ends.
        if (shape.Has(Trait.FilteredBiopsies))
            options.AddRange("--confirm", DataChecks.SlideKinds);
        if (shape.Has(Trait.MergedClasses))
            options.AddRange("--positive", "yes", "partly");
        return options;
    }

    private string? ChooseHead()
    {
        if (advisedHead is not null)
            return advisedHead;
        if (shape.HasAny(Trait.TableOnly, Trait.OneVector, Trait.DraftedNetwork))
            return null;
        var random = new RandomStream(shape.Seed, "head", Purposes.Synthetic, 0);
        return shape.Has(Trait.NoNetwork) ? "linear" : OtherHeads[random.NextInt(OtherHeads.Length)];
    }

    private DraftChoices FillForm()
    {
        var choices = new DraftChoices
        {
            External = external,
            Without = shape.Has(Trait.WithoutHospital) ? [ShapedHospital.Unwanted] : null,
            Predictors = shape.Has(Trait.FewerPredictors) ? Chosen : null,
        };
        if (shape.Has(Trait.Privacy))
            return choices;
        return choices with { Agreement = true, AdjustFor = shape.Has(Trait.AdjustFor) ? Chosen : null, Head = ChooseHead() };
    }

    private void EditOtherLines()
    {
        if (shape.Has(Trait.NamedPrimary))
            Replace(@"^primary: \w+", "primary: network");
        if (shape.Has(Trait.OnlySimulated))
            Replace(@"^runs: \w+", "runs: simulated");

        // With all its steps, one transformer's study can take longer than a hundred others.
        if (ChooseHead() is "transformer" or "transmil")
            Replace(@"roundSteps: \d+", "roundSteps: 1");
        if (!shape.Has(Trait.OtherNumbers))
            return;
        Replace(@"^seeds: \[42", "seeds: [7, 8");
        Replace(@"folds: \d+", "folds: 3");
        Replace(@"testShare: [\d.]+", "testShare: 0.25");
        Replace(@"thresholds: \[.*?\]", "thresholds: [0.1, 0.8]");
        Replace(@"cuts: \[.*?\]", "cuts: [50, 65]");
        Replace(@"riskGroups: \d+", "riskGroups: 2");
        Replace(@"times: \[.*?\]", "times: [12, 60]");
        Replace(@"minimumCell: \d+", "minimumCell: 10");
        Replace(@"margin: [\d.]+", "margin: 0.02");
    }

    private void Replace(string pattern, string replacement) =>
        File.WriteAllText(Protocol, Regex.Replace(File.ReadAllText(Protocol), pattern, replacement, RegexOptions.Multiline));
}
