namespace Lamella.Evidence;

/// <summary>Describes outcome and predictors, and how they were prepared.</summary>
internal static class PredictorText
{
    /// <summary>Describes the outcome.</summary>
    public static string Outcome(StudyProtocol p)
    {
        string Of(string name) => Describe(p.Dictionary.FirstOrDefault(v => v.Name == name), name);
        return p.Task switch
        {
            BinaryTask t => $"The outcome is {Of(t.Outcome)}; positive: {t.PositiveName}; negative: {new StudyWords(p).NegativeClass}.",
            MulticlassTask t => $"The outcome is {Of(t.Outcome)}, with {t.Classes.Length} classes: {string.Join(", ", t.Classes)}.",
            SurvivalTask t => $"The outcome is the time to an event. Time: {Of(t.Time)}. Event: {Of(t.Event)}.",
            _ => $"The outcome is a number: {Of(p.Task.OutcomeVariables[0])}.",
        };
    }

    /// <summary>Names the predictors in one sentence.</summary>
    public static string Summarise(StudyProtocol p)
    {
        const int MaxNamed = 10;
        string[] slides = p.Inputs.Bags is { } bags
            ? [$"{bags.Dimension:#,0} features of each {(bags.Kind == BagKind.Slide ? "slide" : "tile of the slides")}"] : [];
        string[] clinical = p.Inputs.Clinical.Length > MaxNamed ? [$"{p.Inputs.Clinical.Length:#,0} clinical variables"]
            : [.. p.Inputs.Clinical];
        var encoder = p.Inputs.Bags?.Extraction switch
        {
            null => "",
            { IsBuiltIn: true } => " The features came from Lamella\u2019s built-in encoder, which calculates fixed statistics of the "
                + "stains\u2019 intensity and texture, and was not trained.",
            var extraction => $" The features came from the {extraction.Encoder} encoder.",
        };
        return $"It was predicted from {ReportFormat.List([.. clinical, .. slides])}.{encoder}";
    }

    /// <summary>Lists the clinical predictors; those with a common meaning share a line.</summary>
    public static XElement? List(StudyProtocol p)
    {
        if (p.Inputs.Clinical.IsEmpty)
            return null;

        var lines = Variables(p).GroupBy(v => (v.Meaning.Length > 0 ? "" : v.Name, v.Meaning, v.Unit, v.Type, string.Join(", ", v.Codes)));
        return El("ul", lines.Select(alike => El("li", DescribeAlike([.. alike]))));
    }

    /// <summary>Describes how gaps were filled, numbers scaled and tiles represented.</summary>
    public static List<string> Preparation(ReportView view)
    {
        var sentences = new List<string>();
        if (!view.Protocol.Inputs.Clinical.IsEmpty)
            sentences.AddRange(DescribeClinical(view));
        if (view.Protocol.Inputs.Bags is not null)
        {
            sentences.AddRange(DescribeBags(view));
            sentences.AddRange(DescribeFusion(view.Protocol));
            if (view.Protocol.Model.OutcomeScale is { } outcome)
                sentences.Add($"The outcome was learned as (value \u2212 {outcome.Typical}) / {outcome.Spread}.");
        }

        return sentences;
    }

    private static string DescribeAlike(List<Variable> variables)
    {
        var first = variables[0];
        var text = variables.Count > 1 ? $"{variables.Count} variables" : first.Name;
        if (first.Meaning.Length > 0)
            text += $": {first.Meaning}";
        if (first.Unit.Length > 0)
            text += $", in {first.Unit}";
        if (!first.Codes.IsEmpty)
            text += $" ({string.Join(", ", first.Codes)})";
        if (variables.Count > 1)
            text += $". These are {string.Join("; ", variables.Select(v => v.Name))}.";
        return text;
    }

    private static IEnumerable<string> DescribeClinical(ReportView view)
    {
        var p = view.Protocol;
        yield return "The protocol declares that all clinical predictors are known at diagnosis.";
        if (view.Protocol.Dictionary.Any(variable => variable.Codes.Contains(Variable.NotKnown)))
            yield return $"Where a variable has the code {Variable.NotKnown}, patients without a value were given that code.";
        yield return DescribeMissingValues(view);
        if (Variables(p).Any(v => v.Type == VariableType.Code))
            yield return "Codes were one-hot encoded.";

        if (Variables(p).Any(v => v.Type == VariableType.Number))
            yield return Scaling(p, p.Inputs.Standardise, "Numbers");
    }

    private static string DescribeMissingValues(ReportView view)
    {
        const string Replaced = "A missing number was replaced by the median, and a missing code by the most frequent code, of";
        var isScaled = view.Protocol.Inputs.Standardise != Standardisation.None;
        if (view.Course.HasAllValues)
            return "None of their values is missing.";
        if (view.Protocol.IsPrivate)
            return "A missing number counted as its declared typical value, and a missing code as none of the codes.";
        if (view.Setting.IsTest)
            return $"A missing number counted as {(isScaled ? "the average" : "0")}, and a missing code as none of the codes.";
        if (view.IsOneCohort)
            return $"{Replaced} the training patients.";

        return $"{Replaced} {OwnPatients(view.Protocol)}. If a hospital had no value of a variable at all, its number was set to "
            + $"{(isScaled ? "0 after scaling" : "0")} and its codes to none.";
    }

    private static IEnumerable<string> DescribeBags(ReportView view)
    {
        var p = view.Protocol;
        var bags = p.Inputs.Bags!;
        var limit = bags.MaxTiles > 0 ? $", at most {bags.MaxTiles:#,0} tiles of a patient, drawn at random" : "";
        if (bags.Kind == BagKind.Slide)
            yield return $"Each slide was represented by an embedding of {bags.Dimension:#,0} features.";
        else
            yield return $"Slides were represented by tiles with {bags.Dimension:#,0} features each{limit}.";
        if (bags.Extraction is { } extraction)
            yield return $"Encoder: {DescribeExtraction(p, extraction)}. Its hash is {extraction.EncoderSha256}.";
        else if ((view.Course.Features ?? bags.DeclaredContract?.ToFeatureContract()) is { } features)
            yield return DescribeEncoder(features);
        if (bags.Pool is { } pool)
            yield return $"All tiles of a patient were summarised by these values of each feature: {string.Join(", ", pool.Select(Name))}.";
        foreach (var sentence in DescribeBagScale(p))
            yield return sentence;
    }

    /// <summary>A study that neither names nor counts outlines does not know which part of its slides was read.</summary>
    private static string DescribeExtraction(StudyProtocol protocol, StudyExtraction extraction)
    {
        var knowsArea = (extraction.Outlines ?? extraction.IgnoreOutlines) is not null || CorrectionCounts.IsDeclared(protocol);
        return knowsArea ? extraction.Describe() : extraction.DescribeEncoding();
    }

    private static IEnumerable<string> DescribeBagScale(StudyProtocol p)
    {
        var bags = p.Inputs.Bags!;
        if (bags.Standardise is not { } rule)
            yield break;

        yield return Scaling(p, rule, bags.Pool is null ? "Tile features" : "These values");
        if (bags.HasShares)
            yield return "A share s was used as (s \u2212 0.5) / 0.25.";
    }

    private static string DescribeEncoder(FeatureContract features)
    {
        var source = features.Declared ? ", as declared" : "";
        var size = features.TileSize > 0 ? $"{features.TileSize} pixels" : "unknown size";
        var resolution = features.MicronsPerPixel > 0 ? $"{features.MicronsPerPixel:0.###} \u00B5m per pixel" : "unknown resolution";
        return $"Feature encoder{source}: {features.EncoderSha256}; tiles of {size} at {resolution}; preprocessing: "
            + $"{features.Preprocessing}.";
    }

    private static IEnumerable<string> DescribeFusion(StudyProtocol p)
    {
        if (p.Inputs.Fusion == Fusion.Early)
            yield return "Clinical predictors were appended to the slide\u2019s vector.";
        if (p.Inputs.Fusion != Fusion.Late)
        {
            if (p.Model.ClinicalSteps is { } first)
                yield return $"In the first {first} steps only the last bias learned, and it had no weight decay.";
            yield break;
        }

        yield return "A linear model of the clinical predictors was added to the output of the slide model; both were trained together.";
        if (p.Model.ClinicalSpeed is { } speed)
            yield return $"Its weights started at 0; they and the last bias took steps {speed} times as long as the others.";
        if (p.Model.ClinicalSteps is { } steps)
            yield return $"In the first {steps} steps only these learned, and they had no weight decay.";
        if (p.Model.ClinicalPenalty is { } penalty)
        {
            yield return $"Each clinical weight w added {penalty} s\u00B2 log(1 + w\u00B2 / s\u00B2) / 2 to the mean loss, "
                + $"with s = {ModelSpec.SmallClinicalWeight}.";
        }
    }

    private static IEnumerable<Variable> Variables(StudyProtocol p) =>
        p.Inputs.Clinical.Select(name => p.Dictionary.First(v => v.Name == name));

    private static string Scaling(StudyProtocol p, Standardisation rule, string what) => rule switch
    {
        Standardisation.None => $"{what} were used as recorded.",
        Standardisation.Declared => $"{what} were scaled by typical values and spreads that the protocol declares.",
        Standardisation.Site => $"{what} were scaled with the mean and standard deviation of {OwnPatients(p)}.",
        Standardisation.Noisy when p.NeedsSums && (p.IsPooled || !p.Setting.IsJoint) =>
            $"{what} were scaled with their mean and standard deviation over "
            + "the patients, without outcomes. The model file carries this scale, so it was clipped and shifted slightly at random.",
        Standardisation.Noisy when p.NeedsSums => Scaling(p, Standardisation.Federated, what)
            + " A hospital that had released such sums for an earlier study sent those instead, which may cover other patients."
            + $" Each hospital clipped extreme values, and added normal noise of {NoisySums.MeanNoise} standard deviations to its means "
            + $"and of {NoisySums.DeviationNoise} to the logarithms of its standard deviations. Hospitals with fewer than "
            + $"{NoisySums.MinPatients} patients added nothing.",
        _ when !p.NeedsSums => $"{what} were scaled with the mean and standard deviation of the patients in the finished model\u2019s "
            + "training.",
        _ => $"{what} were scaled with the mean and standard deviation over all hospitals that train, from one sum released by each. "
            + (p.Split.IsSameForAllSeeds ? "The sums cover the training patients."
                : "The sums cover all patients of these hospitals, because training sets differ by seed; they contain no outcomes."),
    };

    private static string OwnPatients(StudyProtocol p) => $"the {p.Setting.IfSeveral("hospital\u2019s own ")}training patients"
        + (p.Sites.Any(s => s.Role == SiteRole.External) ? " (of all its patients, if it only tested)" : "");

    private static string Name(TileStatistic statistic) => statistic switch
    {
        TileStatistic.Mean => "mean",
        TileStatistic.Spread => "standard deviation",
        TileStatistic.Quartiles => "quartiles",
        TileStatistic.Share => "share of tiles above the mean of training patients",
        _ => "maximum",
    };

    private static string Describe(Variable? variable, string name) =>
        name + (variable is null || (variable.Meaning + variable.Unit).Length == 0 ? ""
            : $" ({string.Join("; ", new[] { variable.Meaning, variable.Unit }.Where(t => t.Length > 0))})");
}
