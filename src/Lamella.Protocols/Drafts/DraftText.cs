using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Prints a drafted protocol for its author: without the defaults, and with remarks on what to check.</summary>
internal sealed class DraftText(DraftBasis basis, DraftSizes sizes)
{
    private readonly StudyProtocol study = sizes.Protocol;

    private RecipeRemarks Remarks => study.Plan.Methods[0] is PrivateTraining method
        ? new(method.IsNetwork ? "not tested; the external hospitals test" : "tested without her own outcome", "fit the model",
            "# stands for the private fit; 'privacy' fixes training and strategies", Guarantee())
        : new("tested", "are cross-validated", "# lbfgs reads only the rounds; a fit ends earlier when it has converged", Protection());

    public string Write() => string.Concat(Head().Concat(Patients()).Concat(Inputs()).Append(Split()).Concat(Models())
        .Concat(Remarks.Protection).Select(line => line + "\n"));

    private static string Pool(ImmutableArray<TileStatistic>? pool) => pool is null ? "" : $"pool: {ListOf(pool.Value.Select(s => Of(s)))}";

    private static string Strategy(TrainingMethod method)
    {
        if (method.Regression is not { } regression)
            return MapOf("kind: fedavg");
        var choice = regression.ChooseRidge is true ? "chooseRidge: true" : "";
        var blend = regression.BlendRidge is true ? "blendRidge: true" : "";
        var tolerance = regression.Tolerance is { } factor ? $"tolerance: {factor}" : "";
        return MapOf("kind: lbfgs", choice, blend, tolerance);
    }

    private static string Fuse(Fusion fusion) => fusion == Fusion.None ? "" : $"fusion: {Of(fusion)}";

    private static string Model(ModelSpec model) => "model: " + MapOf([$"head: {model.Head}{NetworkRecipe.OptionsOf(model.Head)}",
        model.AverageWith is { } regression ? $"averageWith: {regression}" : "",
        model.ClinicalSpeed is { } speed ? $"clinicalSpeed: {speed}" : "",
        model.ClinicalSteps is { } steps ? $"clinicalSteps: {steps}" : "",
        model.ClinicalPenalty is { } penalty ? $"clinicalPenalty: {penalty}" : "",
        model.OutcomeScale is { } scale ? $"outcomeScale: {{typical: {scale.Typical}, spread: {scale.Spread}}}" : ""]);

    /// <summary>A regression reads little of its training, which so takes one line.</summary>
    private static string[] Training(TrainingSpec t)
    {
        var (optimiser, length) = (t.Optimiser, t.RoundSteps > 0 ? $"roundSteps: {t.RoundSteps}" : $"roundEpochs: {t.RoundEpochs}");
        string[] keys = [$"rounds: {t.Rounds}", length, $"batch: {t.Batch}", t.TilesPerStep is { } tiles ? $"tilesPerStep: {tiles}" : "",
            "optimiser: " + MapOf([$"kind: {Of(optimiser.Kind)}", $"learningRate: {optimiser.LearningRate}",
                optimiser.WeightDecay > 0 ? $"weightDecay: {optimiser.WeightDecay}" : "",
                optimiser.RisingDecay is true ? "risingDecay: true" : "",
                optimiser.Schedule == Schedule.Constant ? "" : $"schedule: {Of(optimiser.Schedule)}",
                optimiser.KeepState ? "keepState: true" : ""])];
        return t.RoundSteps > 0 ? ["training:", .. Indent(keys)] : [$"training: {MapOf(keys)}"];
    }

    private IEnumerable<string> Head() =>
    [
        $"# {basis.Heading}",
        $"study: {study.Study}",
        $"title: {Of(study.Title)}" + (study.Title == DraftBuilder.Title ? "   # WRITE" : ""),
        $"question: {Of(study.Question)}" + (study.Question == DraftBuilder.Question ? "   # WRITE: the report opens with it" : ""),
        $"runs: {(sizes.CanDeploy ? "deployed" : "simulated")}   # deployed: 'study check' fails where hospitals would refuse the study; "
            + "simulated: it does not",
        $"seeds: [{string.Join(", ", study.Seeds)}]",
        "sites:   # role: external is for a hospital that is only tested on",
        .. study.Sites.Select(PatientLines.Site),
        .. sizes.Notes.Select(note => $"  # {note}"),
        .. study.IsPooled ? ["oneComputer: true   # without this line, the study rehearses a federation"] : Array.Empty<string>(),
    ];

    private IEnumerable<string> Patients() =>
    [
        .. basis.DictionaryLines,
        .. PatientLines.Include(study.Include),
        .. PatientLines.Stain(study.Stain),
        .. basis.SlideRemarks.Select(remark => $"# {remark}"),
        .. basis.RequiresSlides ? ["requireSlides: true   # patients without a slide are excluded"] : Array.Empty<string>(),
        PatientLines.Task(study.Task) + (basis.TaskRemark.Length > 0 ? $"   # {basis.TaskRemark}" : ""),
    ];

    private IEnumerable<string> Inputs()
    {
        var inputs = study.Inputs;
        var isAll = inputs.Clinical.Length == study.Dictionary.Count(v => v is { KnownAt: KnownAt.Diagnosis, Type: not VariableType.Text });
        var predictors = isAll ? "all" : ListOf(inputs.Clinical);
        var clinical = inputs.Clinical.IsEmpty ? "" : $"clinical: {predictors}";
        var remark = inputs.Clinical.IsEmpty ? "" : "   # clinical: all, or a list of names";
        var scale = inputs.Clinical.IsEmpty ? "" : $"standardise: {Of(inputs.Standardise)}";
        if (inputs.Bags is null or { Extraction: null, DeclaredContract: null })
        {
            var bags = inputs.Bags is null ? "" : $"bags: {MapOf(Bags(inputs.Bags))}";
            return [$"inputs: {MapOf(clinical, scale, bags, Fuse(inputs.Fusion))}{remark}"];
        }

        var bagKeys = Bags(inputs.Bags).Concat(ExtractionLines.Write(inputs.Bags.Extraction));
        return [$"inputs:{remark}", .. Indent([clinical, scale, Fuse(inputs.Fusion), "bags:", .. Indent(bagKeys)])];
    }

    private static string[] Bags(BagInput bags) =>
    [
        $"dimension: {bags.Dimension}", bags.Standardise is { } scale ? $"standardise: {Of(scale)}" : "", Pool(bags.Pool),
        bags.ContractSha256.Length > 0 ? $"contractSha256: \"{bags.ContractSha256}\"" : "",
        bags.DeclaredContract is { } declared ? MapWriter.Declare(declared.ToFeatureContract()) : "",
    ];

    private string Split()
    {
        var split = (CrossValidation)study.Split;
        var folds = $"kind: cross-validation, folds: {split.Folds}";
        if (split.TestShare is { } share)
            return $"split: {MapOf(folds, $"testShare: {share}")}   # secret lots hold out this share of the patients, who test the model";

        if (!split.ReadsMarks)
            return $"split: {MapOf(folds)}   # every patient trains and is {Remarks.Tested}";
        var use = Remarks.TrainingUse;

        var outside = split.OutsideTestSet is { } sites ? $"outsideTestSet: {ListOf(sites.Select(site => site.Value))}" : "";
        return $"split: {MapOf(folds, "testSet: true", outside)}   # patients marked train or val {use}; those marked test "
            + "only test the released model";
    }

    private IEnumerable<string> Models() => study.Models is not { } models
        ? [Model(study.Model), .. Training(study.Training), "strategies:", $"  - {Strategy(study.Plan.Methods[0])}   {Remarks.Rounds}"]
        : [
            $"models:   {Remarks.Rounds}",
            .. models.SelectMany(m => ((string[])[m.Reads == ModelInputs.All ? "" : $"reads: {Of(m.Reads)}", Pool(m.Pool), Fuse(m.Fusion),
                Model(m.Model), .. Training(m.Training), $"strategy: {Strategy(study.Plan[m.Name])}"])
                .Where(key => key.Length > 0).Select(key => "    " + key).Prepend($"  - name: {m.Name}")),
            $"primary: {study.Primary}   # answers the study",
        ];

    private static IEnumerable<string> Analyses(AnalysesSpec analyses)
    {
        string?[] lines =
        [
            $"  version: {analyses.Version}",
            DescribeOutliers(analyses),
            DescribeCorrections(analyses),
            .. AnalysesLines.Write(analyses),
        ];
        return ["analyses:   # figures and curves over all hospitals, from masked totals", .. lines.OfType<string>()];
    }

    private static string? DescribeOutliers(AnalysesSpec analyses) =>
        analyses.CountOutliers is true ? "  countOutliers: true   # with privacy, outliers widen the interval of R2" : null;

    private static string? DescribeCorrections(AnalysesSpec analyses) =>
        analyses.CountCorrections is true ? "  countCorrections: true   # slides that were excluded or outlined by hand" : null;

    private string[] Quorum() => study.Quorum.Sites > 0
        ? [$"quorum: {{sites: {study.Quorum.Sites}}}   # after the deadline, the study runs if so many hospitals remain"]
        : [];

    private IEnumerable<string> Guarantee() =>
    [
        $"# {DraftWords.DescribeMasks(study)}",
        $"secureAggregation: {{deadlineHours: {study.SecureAggregation!.DeadlineHours}}}",
        "analyses: " + MapOf($"version: {study.Analyses!.Version}", study.Analyses.CountOutliers is true ? "countOutliers: true" : "")
            + "   # the report, from sums that differential privacy covers",
        .. Quorum(),
        "# Differential privacy takes the dictionary's codes, typical values and spreads to be public knowledge.",
        $"privacy: {{epsilon: {study.Privacy!.Epsilon}}}   # differential privacy; smaller is safer, and costs more accuracy",
        $"reporting: {{minimumCell: {study.Reporting.MinimumCell}}}",
    ];

    private IEnumerable<string> Protection()
    {
        var masks = study.SecureAggregation!;
        var commonCode = masks.CommonCode is { } common ? $"commonCode: {common}" : "";
        var merging = masks.MergeRareCodes is true ? "mergeRareCodes: true" : "";
        yield return $"# {DraftWords.DescribeMasks(study)}";
        yield return "secureAggregation: " + MapOf($"deadlineHours: {masks.DeadlineHours}, attempts: {masks.Attempts}", commonCode, merging)
            + "   # regressions also get perturbation: secret weights and a little noise";
        foreach (var line in Analyses(study.Analyses!).Concat(Quorum()))
            yield return line;
        foreach (var line in DescribeTesters())
            yield return line;
        yield return $"# privacy: {{epsilon: {PrivacySpec.UsualEpsilon}}}   # differential privacy: one regression and its "
            + "accuracy then replace the models, folds and analyses above";
        yield return $"reporting: {{minimumCell: {study.Reporting.MinimumCell}, verdict: {{margin: {study.Reporting.Verdict!.Margin}}}}}   "
            + "# margin: a difference that does not matter";
    }

    private string[] DescribeTesters()
    {
        if (!study.Plan.Groups.HeldOut.Contains(PatientGroup.External))
            return [$"# The study has no differential privacy. {PrivacyLimits.AgreementNeeded}"];

        var epsilon = sizes.ExternalEpsilon ?? PrivacySpec.UsualEpsilon;
        var forecast =
            TesterForecast.Describe(study.ForModel(study.Strategies[0].Name) with { ExternalPrivacy = new() { Epsilon = epsilon } });
        var key = $"externalPrivacy: {{epsilon: {epsilon}}}   # {forecast}";
        return sizes.ExternalEpsilon is null
            ? [$"# The study has no differential privacy. {PrivacyLimits.AgreementNeeded}", $"# {key}"]
            : [$"# The training has no differential privacy. {PrivacyLimits.AgreementNeeded}", key];
    }

    /// <summary>The remarks and lines in which the drafts of the two recipes differ.</summary>
    private sealed record RecipeRemarks(string Tested, string TrainingUse, string Rounds, IEnumerable<string> Protection);
}
