namespace Lamella.Evidence;

/// <summary>Describes the data that a study reads at a hospital and the people they concern.</summary>
internal static class DataTexts
{
    public const string Home = "at the hospital; never in a message";

    public const string ExactSumsLeave = $"{SumsLeave}, masked but without noise";

    private const string SumsLeave =
        "the count, the sum and the sum of squares over all patients leave the hospital before the first round";

    /// <summary>Lists every variable of the study's dictionary, then images, ids, and model weights.</summary>
    public static IReadOnlyList<DossierData> Of(DossierSubject subject)
    {
        var protocol = subject.Protocol;
        var data =
            protocol.Dictionary.Select(v => new DossierData(v.Name, MeaningOf(v), UseOf(protocol, v), PlaceOf(subject, v))).ToList();
        if (protocol.Inputs.Bags is { } bags)
        {
            data.Add(new DossierData(
                "whole-slide images", "images of tissue", $"the hospital computes features from them: {bags.Dimension} numbers for each "
                    + $"{(bags.Kind == BagKind.Slide ? "slide" : "tile")}",
                bags.UsesSums && protocol.NeedsSums && !HeldOutTexts.OnlyTests(subject)
                    ? $"the images: {Home}. {DescribeSums(bags)}" : Home));
        }

        if (protocol.Inputs.Bags?.Extraction is { } extraction)
            data.Add(new DossierData("encoder", extraction.Describe(), "computes these features", DescribeOrigin(extraction)));

        var onlyTests = HeldOutTexts.OnlyTests(subject);
        var useOfIds = onlyTests ? "link tables and slides" : "link tables and slides, and assign patients to training and test sets";
        var results = onlyTests ? "test results" : "model weights and metrics";
        data.Add(new DossierData("patient ids", "ids or pseudonyms from the hospital's own tables", useOfIds, Home));
        data.Add(new DossierData(results, "computed from all patients together", "the result of the study",
            "leave the hospital in the messages below, and may reveal something about patients"));
        return data;
    }

    public static IReadOnlyList<DossierLine> People { get; } =
    [
        new(
            "patients",
            "the patients in the hospital's cohort. These are health data (GDPR Art. 9). No message names a patient. If a patient "
                + "withdraws consent, the hospital excludes them from all further training (site cohort exclude); existing "
                + "models keep what they have learned."),
        new("people at the hospital", "names and roles of those who approve, reject or revoke. Every site keeps them "
            + "in its copy of the ledger."),
        new("researchers", "names of those who propose or cancel the study. Every site keeps them in its copy of the ledger."),
    ];

    private static string DescribeOrigin(StudyExtraction extraction) => extraction switch
    {
        { IsBuiltIn: true } => "part of Lamella",
        { Weights: { Travels: true } weights } => $"its weights ({Readable.Bytes(weights.Bytes)}) come from the coordinator when a data "
            + "steward has accepted them and their licence. They contain no code, are checked by hash, and only the worker reads them",
        { Weights.DownloadFrom: { } page } => $"a data steward downloads its weights from {page}, and accepts their licence. They are "
            + "checked by hash, and only the worker reads them",
        _ => "the hospital's administrator registers it; it is checked by hash",
    };

    private static string DescribeSums(BagInput bags)
    {
        if (bags.Standardise != Standardisation.Noisy)
            return $"Of their features, {ExactSumsLeave}";

        return $"Of each patient's mean, spread and three quartiles of every feature, {SumsLeave}. Extreme values are clipped, and the "
            + $"sums have noise, without a guarantee. A hospital with fewer than {NoisySums.MinPatients} patients sends zeros. They are "
            + "computed once for each extraction contract: later studies that the hospital approves get the same sums, also after a "
            + "patient has withdrawn consent";
    }

    private static string MeaningOf(Variable variable)
    {
        var form = variable.Type switch
        {
            VariableType.Number => variable.Unit.Length > 0 ? $"number, {variable.Unit}" : "number",
            VariableType.Code => $"one of {string.Join(", ", variable.Codes)}",
            _ => "text",
        };
        return variable.Meaning.Length > 0 ? $"{variable.Meaning} ({form})" : form;
    }

    private static string PlaceOf(DossierSubject subject, Variable variable)
    {
        var protocol = subject.Protocol;
        var isPredictor = protocol.Inputs.Clinical.Contains(variable.Name);
        if (!isPredictor && !protocol.Task.OutcomeVariables.Contains(variable.Name))
            return IsAnalysed(protocol, variable) ? DescribeSummed(protocol) : Home;
        return subject.Texts.Locate(subject, variable);
    }

    private static string UseOf(StudyProtocol protocol, Variable variable) => RoleOf(protocol, variable)
        + (IsAnalysed(protocol, variable) ? "; it has a ratio or subgroups in the report" : "")
        + string.Concat((protocol.Include ?? []).Where(c => c.Variable == variable.Name)
            .Select(c => $"; only patients with {c.Describe()} are included, so every count and result tells about them"));

    public static string DescribeSummed(StudyProtocol protocol) =>
        $"at the hospital; sums over patients leave with a little {Disclosure.NameNoise(protocol)}: see the remaining risks";

    private static bool IsAnalysed(StudyProtocol protocol, Variable variable) =>
        protocol.Analyses!.ListVariables().Contains(variable.Name);

    private static string RoleOf(StudyProtocol protocol, Variable variable) =>
        protocol.Task.OutcomeVariables.Contains(variable.Name) ? "the outcome to predict"
        : protocol.Inputs.Clinical.Contains(variable.Name) ? "a predictor of the outcome"
        : "read, but not used as a predictor";
}
