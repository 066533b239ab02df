using System.Text.Json.Serialization;

namespace Lamella.Evidence;

/// <summary>
/// Describes a trained model to those who receive it: what it is for, who trained it, and how well it did. It describes no small group,
/// but the weights beside it can reveal patients.
/// </summary>
/// <remarks>
/// The scale has noise, because exact sums recognise the study's patients. The first layer makes up for it, so outputs stay the
/// same. The scale is not folded into the weights, because missing values and the check for unlike slides need a mean.
/// Each file is hashed, because an archive's bytes can change without its files. The ledger is left out, since it reveals other
/// studies.
/// </remarks>
internal sealed record ModelPassport
{
    /// <summary>The mark of a model from a simulated study.</summary>
    public const string SimulationNotice = "This model comes from a simulation and is signed by no federation.";

    /// <summary>Gets the study's short name.</summary>
    public required string Study { get; init; }

    /// <summary>Gets its title.</summary>
    public required string Title { get; init; }

    /// <summary>Gets what the model predicts, in words.</summary>
    public required string Predicts { get; init; }

    /// <summary>Gets the SHA-256 of the protocol's canonical bytes, which every hospital approved.</summary>
    public required string ProtocolSha256 { get; init; }

    public required string Strategy { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>Gets the name of the federation; empty after a simulation.</summary>
    public required string Federation { get; init; }

    /// <summary>Gets whether the model comes from a simulated study; not written otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSimulated { get; init; }

    /// <summary>Gets whether it is a <see cref="GivenPassport"/>, whose noise is secret; not written otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGiven { get; init; }

    /// <summary>Gets the ledger's last entry when the passport was made.</summary>
    public required Head Ledger { get; init; }

    /// <summary>Gets the hospitals.</summary>
    public required ImmutableArray<PassportHospital> Hospitals { get; init; }

    /// <summary>Gets each round with the patients of each hospital that contributed.</summary>
    public required ImmutableArray<PassportRound> Rounds { get; init; }

    /// <summary>Gets how well this model did, by scope, with 95 % intervals.</summary>
    public required ImmutableArray<MetricResult> Results { get; init; }

    /// <summary>Gets whether training together helped: the study's answer in one line.</summary>
    public required string Answer { get; init; }

    /// <summary>Gets what protects the patients of the study, and what does not.</summary>
    public required ImmutableArray<string> Privacy { get; init; }

    /// <summary>Gets what the model must not be used for, and what the study does not show.</summary>
    public required ImmutableArray<string> Limits { get; init; }

    /// <summary>Gets when it was made, as text.</summary>
    public required string Written { get; init; }

    /// <summary>
    /// Gets the SHA-256 of the weights as the study trained them, if the passport has rescaled or converted them; otherwise null.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? TrainedSha256 { get; init; }

    /// <summary>
    /// Gets how the features of the study's slides were made; null without slides, and where only the protocol's hash of that is known.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FeatureContract? Features { get; init; }

    /// <summary>Gets the scores at which a survival model's further risk groups begin; null if its study has fixed none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<double>? RiskCuts { get; init; }

    /// <summary>Gets how the trained model was calibrated; null if it was not. The passport's weights contain it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Rescaling? Rescaling { get; init; }

    /// <summary>Gets whether held-out patients have refuted the risks of a private model, so that new patients get ranks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool GivesRanks { get; init; }

    /// <inheritdoc cref="AnalysesSpec.SlideMirror"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<double>? SlideMirror { get; init; }

    /// <summary>Gets the SHA-256 of each file beside the passport.</summary>
    public ImmutableSortedDictionary<string, string> Files { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Gets the results on the hospitals together, then at each.</summary>
    [JsonIgnore]
    public IEnumerable<MetricResult> MainResults => Results.Where(r => r.Name == Results[0].Name);

    /// <summary>Describes the main federated model of a study under its first seed; null before one was trained and tested.</summary>
    public static ModelPassport? Of(ReportModel model)
    {
        var result = model.Results.Runs.FirstOrDefault(r => r.Arm == ArmNames.Federated && r.ModelSha256 is not null);
        if (model.Protocol.IsEvaluation || result is null or { Metrics.IsEmpty: true }
            || model.Runs.FirstOrDefault(r => r.Strategy == result.Strategy && r.Seed == result.Seed) is not { } run)
            return null;
        return Of(model, run, result.Metrics);
    }

    /// <summary>Describes one federated model of a simulated or deployed study.</summary>
    /// <param name="model">The study's report.</param>
    /// <param name="run">How the model was trained.</param>
    /// <param name="results">How well it did.</param>
    public static ModelPassport Of(ReportModel model, FederatedRun run, ImmutableArray<MetricResult> results)
    {
        var protocol = model.Protocol;
        var view = PublicRecord.Of(model, FindingsReader.Read(model));
        var findings = view.Findings;
        var withheld = model.ToWithhold;
        if (view.HasResults)
            results = [.. ListOverall(findings), .. results.Where(r => ScopeNames.SiteOf(r.Scope) is not null)];

        var developed = findings.Effects.FirstOrDefault(one => one.Group == PatientGroup.Development);
        var training = protocol.HasOlderTotals ? null : model.ListGroups().FirstOrDefault()?.Estimates;
        var rescaling = training?.Rescaling;
        long CountPatients(Participation part) => withheld.Sizes.Contains(part.Site) ? 0 : part.Samples;
        var passport = new ModelPassport
        {
            Study = protocol.Study,
            Title = protocol.Title,
            Predicts = DescribeOutput(protocol.Task),
            ProtocolSha256 = model.Results.ProtocolSha256,
            Strategy = run.Strategy,
            Seed = run.Seed,
            Federation = "",
            IsSimulated = false,
            Ledger = Lamella.Federation.Head.Empty,
            Hospitals = [.. view.Hospitals.Select(s => new PassportHospital(s.Id.Value, s.Name, RoleOf(s.Id, run, results)))],
            Rounds = [.. run.Rounds.Where(r => r.Round > 0).Select(r => new PassportRound(r.Round,
                r.Sites.Where(s => s.Kind == ParticipationKind.Contributed)
                    .ToImmutableSortedDictionary(s => s.Site.Value, CountPatients, StringComparer.Ordinal)))],
            Results = [.. results.Select(result => Hide(result, view, withheld))],
            Answer = AnswerOf(findings),
            Privacy = [$"In training, {Disclosure.Describe(protocol)}.", .. protocol.Texts.ListPassportTerms(view)],
            Limits = findings.Limits,
            Written = view.Course.Written,
            Features = protocol.Inputs.Bags is { } bags ? view.Course.Features ?? bags.DeclaredContract?.ToFeatureContract() : null,
            RiskCuts = developed?.RiskCuts is [_, ..] cuts ? rescaling?.ApplyToCuts(cuts) ?? cuts : null,
            Rescaling = rescaling,
            GivesRanks = training is not null && protocol is { IsPrivate: true, Task: not SurvivalTask } && IsRefuted(view),
            SlideMirror = training is { HasOnlySize: false } ? training.Plan.ReadMirror(training.Totals) : null,
        };
        passport = AddOrigin(passport, view);
        if (passport.RiskCuts is { } borders)
        {
            var scores = ReportFormat.List([.. borders.Select(cut => $"{cut}".Replace('-', '\u2212'))]);
            passport = passport with { Predicts = $"{passport.Predicts} A higher risk group begins at {scores}." };
        }

        if (FileAudiences.WarnOfModel(protocol, view.IsSimulated) is { } ofModel)
            passport = passport with { Privacy = passport.Privacy.Add(ofModel) };

        // The figures behind a warning of calibration can describe a few patients, which only a local report may.
        var warnings = findings.Warnings.Where(warning => warning.Kind != WarningKind.Origin)
            .Select(warning => warning.Kind == WarningKind.Calibration ? warning.Brief : warning.Text);
        if (findings.Slides is { Verdict: VerdictKind.Worse } slides)
            warnings = warnings.Append($"{slides.Question} {slides.Headline}");
        if (MethodsSection.DescribeDropped(view) is { } rare)
            warnings = warnings.Append(rare.Trim());
        return passport with { Limits = [.. warnings, .. passport.Limits] };
    }

    internal static string DescribeOutput(TaskSpec task) => task switch
    {
        BinaryTask binary => $"The probability of {binary.Outcome} = {binary.PositiveName}.",
        MulticlassTask => $"The probability of each class of {task.OutcomeVariables[0]}.",
        SurvivalTask => "A score of risk. It ranks patients; it is no probability of survival.",
        _ => $"The value of {task.OutcomeVariables[0]}.",
    };

    private static bool IsRefuted(ReportView view) => view.Findings.Warnings.Any(warning => warning.Kind == WarningKind.Calibration);

    private static ModelPassport AddOrigin(ModelPassport passport, ReportView view)
    {
        if (view.Course.Deployment is { } ledger)
        {
            var privacy = passport.Privacy.Insert(0, "Slides, tables and names stayed at the hospitals.");
            return passport with { Federation = ledger.Federation, Ledger = ledger.Head, Privacy = privacy };
        }

        if (!view.IsLocal)
        {
            var privacy = passport.Privacy.Insert(0, "One computer read the data of all hospitals. No hospital approved the study.");
            return passport with { IsSimulated = true, Privacy = privacy, Limits = passport.Limits.Insert(0, SimulationNotice) };
        }

        // The figure of a single hospital repeats the main one.
        bool IsRepeated(MetricResult result) =>
            view.IsOneCohort && result is { Value: not null, IsOfHospital: true } && result.Name == view.Metric;
        PassportHospital Describe(SiteSpec site) =>
            new(site.Id.Value, site.Name, site.Role == SiteRole.Train ? "trained and tested" : "tested only");
        return passport with
        {
            IsSimulated = true,
            Hospitals = [.. view.Hospitals.Select(Describe)],
            Results = passport.Results.RemoveAll(IsRepeated),
            Privacy = ["The model was fitted directly to the patients, with all their rare values.", MaskedTexts.NoGuarantee],
            Limits = passport.Limits.Insert(0, view.Setting.Unsigned),
        };
    }

    private static MetricResult Hide(MetricResult result, ReportView view, Withholding withheld)
    {
        double? Round(double? value) => view.IsLocal && value is { } exact ? RoundedRecord.Round(exact) : value;
        result = result with { Value = Round(result.Value), Low = Round(result.Low), High = Round(result.High) };
        if (result.Scope == ScopeNames.MeanOfSites && withheld.HidesMean(view.Protocol))
            return result with { Low = null, High = null, N = withheld.Sizes.IsEmpty ? result.N : 0 };
        if (RowNames.ReadScope(result.Scope).Site is not { } site)
            return result;

        var counted = withheld.Sizes.Contains(site) ? result with { N = 0 } : result;
        if (!withheld.Figures.Contains(site))
            return counted;
        return counted with { Value = null, Low = null, High = null, Withheld = Withholding.Reason };
    }

    /// <summary>Gets what a hospital did for this model, whatever its role in the protocol.</summary>
    private static string RoleOf(SiteId site, FederatedRun run, ImmutableArray<MetricResult> results)
    {
        var hasTrained = run.Rounds.SelectMany(r => r.Sites)
            .Any(s => s.Site == site && s.Kind is ParticipationKind.Contributed or ParticipationKind.Late);
        return results.Any(r => r.Scope == ScopeNames.Site(site))
            ? hasTrained ? "trained and tested" : "tested only"
            : hasTrained ? "trained only" : "neither trained nor tested";
    }

    /// <summary>A study with totals has one figure over all hospitals, also where a simulation knows the exact one.</summary>
    private static IEnumerable<MetricResult> ListOverall(ReportFindings findings)
    {
        foreach (var scope in GroupWords.HeldOut.Select(group => group.Scope).Prepend(PatientScope.Overall))
        {
            if (findings.Figures.Find(scope.Kind) is { } figure)
                yield return new(RowNames.Of(scope), findings.Metric, figure.Value, figure.Low, figure.High, figure.Patients);
        }
    }

    private static string AnswerOf(ReportFindings findings)
    {
        if (findings.ShownTogether is not { } together)
            return findings.Accuracy!.Headline;

        return string.Join(' ', [findings.Accuracy?.Headline, together.Headline, .. together.Sentences.Take(1)]).TrimStart();
    }
}

/// <param name="Role">What it did in the study.</param>
internal sealed record PassportHospital(string Site, string Name, string Role);

/// <param name="Patients">Training patients of each hospital that contributed to the round; 0 if the number is withheld.</param>
internal sealed record PassportRound(int Round, ImmutableSortedDictionary<string, long> Patients);
