namespace Lamella.Protocols;

/// <summary>Reads and writes a question as people do. The keys that it shares with a protocol get the same checks.</summary>
internal static class QuestionFile
{
    private static readonly GroupSchema Root = new(
    [
        .. StudySchema.Root.Pick("study", "title", "question", "sites", "dictionary", "task").Select(key => key with { Required = true }),
        .. StudySchema.Root.Pick("include", "stain"),
        new("encoder", SharedSchemas.Text, "The encoder with which hospitals are to extract their slides; left out: no slides."),
        new("budget", new ChoiceSchema([.. TileBudget.All.Select(budget => budget.Name)]),
            "How many tiles are read. With it, the coordinator adds the extraction of the encoder, which it must have."),
        .. ExtractionSchema.AreaKeys,
        ExtractionSchema.Key,
        DeclaredFeaturesSchema.Key,
        QuestionAnalyses.Key,
    ]);

    /// <summary>Gets the questions to start from.</summary>
    public static IReadOnlyList<StudyQuestion> Examples => field ??= [.. new[] { "response", "survival", "biomarker" }.Select(ReadExample)];

    /// <exception cref="LamellaException">There is no such example.</exception>
    public static StudyQuestion FindExample(string name) => Examples.FirstOrDefault(example => example.Study == name)
        ?? throw new LamellaException(ErrorCodes.UsageWrong, $"There is no example '{name}'.",
            $"Choose from: {string.Join(", ", Examples.Select(example => example.Study))}.");

    /// <param name="source">Where the text is from, for the message.</param>
    /// <param name="shared">The encoders that the coordinator has, beside the built-in one.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ProtocolInvalid"/>.</exception>
    public static StudyQuestion Parse(string text, string source, params IReadOnlyList<StudyExtraction> shared)
    {
        var faults = new FaultList();
        return Read(text, source, faults, shared) ?? throw SourceFile.Invalid(ErrorCodes.ProtocolInvalid, source, faults.Sorted());
    }

    /// <summary>Reads a question; null if there is any fault.</summary>
    public static StudyQuestion? Read(string text, string source, FaultList faults, params IReadOnlyList<StudyExtraction> shared)
    {
        if (DocumentReader.Read(text, source, faults) is not { } root)
            return null;
        Root.Check(root, "", faults);
        StudyChecks.CheckPatients(root, new DictionaryView(root, faults), faults);
        var extraction = ReadExtraction(root, shared, faults);
        var declared = ReadDeclared(root, faults);
        if (faults.Count > 0)
            return null;
        var question = new StudyQuestion
        {
            Study = root["study"]!.Text!,
            Title = root["title"]!.Text!,
            Question = root["question"]!.Text!,
            Sites = [.. ProtocolEncoding.Decode<SiteSpec[]>(Root.Json(root, "sites")!).OrderBy(site => site.Id)],
            Dictionary = StudyBuilder.Dictionary(root),
            Include = Root.Json(root, "include") is { } criteria ? ProtocolEncoding.Decode<ImmutableArray<Criterion>>(criteria) : null,
            Stain = root["stain"]?.Text,
            Task = StudyBuilder.Task(root),
            Encoder = extraction?.Encoder ?? declared?.EncoderSha256 ?? root["encoder"]?.Text,
            Extraction = extraction,
            DeclaredContract = declared,
            Analyses = Root.Json(root, "analyses") is { } analyses ? ProtocolEncoding.Decode<AnalysesSpec>(analyses) : null,
        };
        if (question.Task is MulticlassTask several && question.ListIncludedCodes(question.Find(several.Outcome)) is var included)
            question = question with { Task = several with { Classes = [.. several.Classes.Intersect(included)] } };
        foreach (var (key, wrong, allowed) in FindObstacles(question))
            faults.Add(root[key]!, key, wrong, $"Allowed: {allowed}.");
        foreach (var (wrong, allowed) in QuestionAnalyses.FindObstacles(question))
            faults.Add(root["analyses"]!, "analyses", wrong, $"Allowed: {allowed}.");
        return faults.Count > 0 ? null : question;
    }

    /// <summary>Finds the built-in encoder or a shared one by its name; null for neither.</summary>
    public static StudyExtraction? FindEncoder(string name, IEnumerable<StudyExtraction> shared) =>
        shared.Prepend(StudyExtraction.BuiltIn).FirstOrDefault(offer => offer.Encoder.Equals(name, StringComparison.OrdinalIgnoreCase));

    public static string Write(StudyQuestion question) => string.Join('\n',
    [
        $"study: {YamlText.Of(question.Study)}", $"title: {YamlText.Of(question.Title)}", $"question: {YamlText.Of(question.Question)}",
        "sites:", .. question.Sites.Select(PatientLines.Site),
        .. PatientLines.Dictionary(question.Dictionary), .. PatientLines.Include(question.Include), .. PatientLines.Stain(question.Stain),
        PatientLines.Task(question.Task),
        .. WriteSlides(question), .. QuestionAnalyses.Write(question.Analyses), "",
    ]);

    private static IEnumerable<string> WriteSlides(StudyQuestion question) => question switch
    {
        { DeclaredContract: { } declared } => [$"{MapWriter.Declare(declared.ToFeatureContract())}   # every hospital's map needs this"],
        { Extraction: null, Encoder: { } words } =>
            [$"encoder: {YamlText.Of(words)}", "# budget: overnight   # or thorough; with it, the question sets how hospitals extract"],
        _ => ExtractionLines.Write(question.Extraction),
    };

    private static DeclaredFeatures? ReadDeclared(DocumentNode root, FaultList faults)
    {
        const string Key = "declaredContract";
        if (root[Key] is { } node && (root["encoder"] ?? root["extraction"]) is not null)
            faults.Add(node, Key, "The slides are described twice.", $"Allowed: one of encoder, extraction and {Key}.");
        return DeclaredFeaturesSchema.Read(root[Key], Key, faults);
    }

    /// <summary>Reads the extraction that a question spells out, or that its encoder and budget stand for; null for neither.</summary>
    private static StudyExtraction? ReadExtraction(DocumentNode root, IReadOnlyList<StudyExtraction> shared, FaultList faults)
    {
        if (root["budget"] is null && (root["outlines"] ?? root["ignoreOutlines"]) is { } classes)
            faults.Add(classes, "outlines", "Outlines need a budget.", "Allowed: beside encoder and budget, or inside extraction.");

        if (root["extraction"] is { } spelt)
        {
            if ((root["encoder"] ?? root["budget"]) is not null)
                faults.Add(spelt, "extraction", "The slides are described twice.", "Allowed: extraction, or encoder with budget.");
            return ExtractionSchema.Read(spelt, "extraction", faults);
        }

        if (root["budget"] is not { } chosen || TileBudget.Find(chosen.Text) is not { } budget)
            return null;
        var name = root["encoder"]?.Text ?? "";
        if (FindEncoder(name, shared) is { } found)
            return WithOutlines(found.WithBudget(budget), root, faults);
        var available = shared.Select(offer => offer.Encoder).Prepend(StudyExtraction.BuiltInName);
        var fault = name.Length == 0 ? "A budget needs an encoder." : $"The coordinator has no encoder '{name}'.";
        faults.Add(root["encoder"] ?? chosen, "encoder", fault,
            $"Allowed: {string.Join(", ", available)}. To add another: ./lamella encoder share --help");
        return null;
    }

    private static StudyExtraction WithOutlines(StudyExtraction extraction, DocumentNode root, FaultList faults)
    {
        ImmutableArray<string>? ReadClasses(string key) =>
            !faults.Touches(key) && Root.Json(root, key) is { } list ? ProtocolEncoding.Decode<ImmutableArray<string>>(list) : null;

        var outlined = extraction with { Outlines = ReadClasses("outlines"), IgnoreOutlines = ReadClasses("ignoreOutlines") };
        foreach (var (wrong, allowed) in ExtractionSchema.FindConflicts(outlined).Except(ExtractionSchema.FindConflicts(extraction)))
            faults.Add(root["outlines"] ?? root, "outlines", wrong, $"Allowed: {allowed}.");
        return outlined;
    }

    /// <summary>Finds what would stop the draft, before any hospital spends its budget on an answer.</summary>
    private static IEnumerable<(string Key, string Wrong, string Allowed)> FindObstacles(StudyQuestion question)
    {
        var outcome = question.Find(question.Task.OutcomeVariables[0]);
        foreach (var number in question.Predictors.Append(outcome)
            .Where(v => v is { Type: VariableType.Number } and ({ Typical: null } or { Spread: null })))
            yield return ("dictionary", $"'{number.Name}' needs a typical value and a spread.", "rough values from general knowledge");
        if (question.Task is SurvivalTask && outcome.Typical <= 0)
            yield return ("dictionary", $"The typical value of '{outcome.Name}' is no time.", "a number above 0");
        if (question.Task is SurvivalTask { CompetingEvents: not null })
            yield return ("task", "A question counts only events and censored patients.", "competingEvents in the drafted protocol");
        if (question.Dictionary.Length > StudyQuestion.MaxVariables
            || question.Dictionary.Any(v => v.Codes.Length > StudyQuestion.MaxCodes))
            yield return ("dictionary", "The question is too long.",
                $"{StudyQuestion.MaxVariables} variables with {StudyQuestion.MaxCodes} codes each");
        if (question is { Stain: not null, Encoder: null })
            yield return ("stain", "The question has a stain but no encoder, so its study would have no slides.",
                $"with 'encoder: {StudyExtraction.BuiltInName}' or another encoder; or without 'stain', for a study without slides");
        if (question.Predictors.IsEmpty && question.Encoder is null)
            yield return ("dictionary", "There is nothing to predict from.", "slides, or a variable that is known at diagnosis");
        if (question.Task is MulticlassTask { Classes.Length: < 2 }
            || (question.Task is BinaryTask binary && question.ListIncludedCodes(outcome).DistinctBy(binary.IsPositive).Count() < 2))
            yield return ("task", $"All included patients have the same class of '{outcome.Name}'.", "criteria that leave two classes");
    }

    private static StudyQuestion ReadExample(string name)
    {
        using var text = new StreamReader(typeof(QuestionFile).Assembly.GetManifestResourceStream($"{name}.yaml")!);
        return Parse(text.ReadToEnd(), name);
    }
}
