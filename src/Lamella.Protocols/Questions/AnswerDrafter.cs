namespace Lamella.Protocols;

/// <summary>Drafts a protocol from the answers to a question, by the recipe for tables.</summary>
/// <remarks>
/// The draft leaves out a hospital that has not answered, has next to no outcomes, or has another contract. With differential
/// privacy, all others train. Under the agreement, one that answers fewer than 20 patients only tests, unless enough others hide it.
/// Only the chosen variables predict.
/// The draft adjusts for those that are nearly complete and have no rare code, as far as the events allow.
/// </remarks>
internal static class AnswerDrafter
{
    /// <summary>A hospital that answers fewer patients trains only among three or more, where its size does not matter.</summary>
    public const int MinAnswered = 20;

    /// <exception cref="LamellaException">The answers allow no study yet, or a choice is invalid.</exception>
    public static AnsweredDraft Draft(QuestionState asked, DraftChoices choices)
    {
        var (question, found) = (asked.Question, new Feasibility(asked, choices.Without ?? []));
        RequireKnown(choices.Without, question.Sites.Select(site => site.Id.Value), "hospital");
        var predictors = question.Predictors.Select(v => v.Name).ToList();
        RequireKnown(choices.Predictors, predictors, "predictor");
        RequireKnown(choices.AdjustFor, predictors.Union(question.Analyses?.ListVariables() ?? []), "predictor");
        var basis = ReadBasis(asked, found, choices);
        RequireEnough(found, basis, choices);
        var sizes = new DraftSizes(basis, new DraftOptions
        {
            Study = choices.Study ?? question.Study,
            External = choices.External ?? [.. found.Usable.Where(h => h.Site.Role == SiteRole.External).Select(h => h.Site.Id.Value)],
            Head = choices.Head ?? "",
            Epsilon = ChooseEpsilon(choices),
            ExternalEpsilon = choices.Agreement ? choices.Epsilon : null,
            BagDimension = found.Slides?.Dimension ?? 0,
            BagContract = found.Slides?.Contract,
            Extraction = question.Extraction ?? RecogniseBuiltIn(found.Slides),
            DeclaredContract = found.Slides?.Declared,
            HasTiles = found.Slides?.HasTiles ?? false,
        });
        var text = new DraftText(basis, sizes).Write();
        var protocol = Read(text);
        if (choices is { Agreement: true, Epsilon: not null } && protocol.ExternalPrivacy is null)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                "Under the agreement, epsilon is for hospitals that only test. There are none.",
                "Leave out --agreement or --epsilon.");
        }

        return new AnsweredDraft(text,
            [.. ListLeftOut(asked, found, choices), .. WarnOfOpenCodes(question), .. WarnOfEncoder(question, found),
                .. DescribeAnalyses(question, protocol, choices), .. sizes.Notes.Union(DraftSizes.ListObjections(protocol))]);
    }

    /// <exception cref="LamellaException">The researcher's choices have made the draft invalid.</exception>
    public static StudyProtocol Read(string draft)
    {
        var reading = ProtocolReader.Read(draft);
        return reading.Protocol ?? throw new LamellaException(ErrorCodes.UsageWrong,
            string.Join('\n', reading.Faults.Select(fault => $"{fault.Path}: {fault.Wrong} {fault.Allowed}")), "Change these choices.");
    }

    /// <summary>Lists the variables among which a person chooses the predictors. Their missing shares have the answers' noise.</summary>
    public static IEnumerable<ColumnOffer> ListColumns(Feasibility found)
    {
        foreach (var (predictor, variable) in found.Question.Predictors.Index())
        {
            var (missing, margin) = found.CountValue(predictor, 0);
            var share = missing > margin ? Math.Min(1, (double)missing / found.Eligible) : 0;
            var examples = variable.Type == VariableType.Code ? variable.Codes : [$"about {variable.Typical} {variable.Unit}".TrimEnd()];
            yield return new ColumnOffer(variable.Name, YamlText.Of(variable.Type), examples, share)
            {
                Objection = found.IsMostlyMissing(predictor) ? "it is missing for most patients" : null,
            };
        }
    }

    /// <returns>Null under the agreement.</returns>
    private static double? ChooseEpsilon(DraftChoices choices)
    {
        if (choices.Agreement)
            return null;
        if (choices.Head is not (null or "" or "linear") || choices.AdjustFor is [_, ..])
            throw new LamellaException(ErrorCodes.UsageWrong, "A study with differential privacy has no network and no adjusted ratios.",
                "Leave out --head and --adjust-for. Or add --agreement, if the hospitals have recorded the consortium's agreement.");
        return choices.Epsilon ?? PrivacySpec.UsualEpsilon;
    }

    private static DraftBasis ReadBasis(QuestionState asked, Feasibility found, DraftChoices choices)
    {
        var question = asked.Question;
        return new DraftBasis
        {
            Heading = $"Drafted from the answers to question {question.Study} ({Readable.Hash(asked.Hash)}). Hospitals can reuse their "
                + "matching if the dictionary stays as it is.",
            IsForRealHospitals = true,
            Title = choices.Title ?? question.Title,
            Question = choices.Question ?? question.Question,
            Dictionary = question.Dictionary,
            DictionaryLines = PatientLines.Dictionary(question.Dictionary),
            Clinical = [.. question.Predictors.Select(variable => variable.Name).Intersect(choices.Predictors ?? [])],
            Include = question.Include,
            Stain = question.Encoder is null ? null : question.Stain ?? Stains.Routine,
            RequiresSlides = question.Encoder is not null,
            Task = question.Task,
            TaskRemark = DescribeClasses(question, found),
            Hospitals = found.Usable.ConvertAll(h =>
                new DraftHospital(h.Site.Id, h.Site.Name, CountAtLeast(h.Counts), MayBeEmpty: Feasibility.MayBeEmpty(h.Counts))),
            ChooseTerms = (training, hasScore) => ChooseTerms(SelectAnswers(asked, training), choices, hasScore),
            AmendAnalyses = (drafted, training) => question.Analyses is { } own
                ? new AskedAnalyses(SelectAnswers(asked, training), own).Amend(drafted)
                : drafted,
        };
    }

    private static List<CodeLevels> ChooseTerms(Feasibility found, DraftChoices choices, bool hasScore)
    {
        var question = found.Question;
        if (question.Analyses is { } own && (choices.AdjustFor ?? own.AdjustFor?.ToList()) is { } names)
            return new AskedAnalyses(found, own).FitTerms(names);
        if (choices.AdjustFor is { } chosen)
            return [.. chosen.Distinct().Select(name => new CodeLevels(question.Find(name), []))];
        return AnswerTerms.Choose(found, choices.Predictors ?? [], hasScore);
    }

    private static IEnumerable<string> DescribeAnalyses(StudyQuestion question, StudyProtocol draft, DraftChoices choices)
    {
        if (question.Analyses is not { } own)
            return [];
        if (!choices.Agreement)
            return ["A study with differential privacy has none of the question's analyses. A draft under the agreement has them."];

        var wanted = own with { AdjustFor = choices.AdjustFor?.ToImmutableArray() ?? own.AdjustFor };
        return AskedAnalyses.ListLeftOut(wanted, draft.Analyses!);
    }

    private static Feasibility SelectAnswers(QuestionState asked, IReadOnlySet<SiteId> hospitals)
    {
        var others = asked.Question.Sites.Select(site => site.Id).Except(hospitals);
        return new Feasibility(asked, [.. others.Select(id => id.Value)]);
    }

    /// <summary>A policy judges the true number, so a draft takes one that noise has hardly raised.</summary>
    private static int CountAtLeast(QuestionCounts counts)
    {
        var likely = (int)(counts.Eligible - (2 * counts.EligibleNoise));
        if (counts.Eligible >= MinAnswered)
            return Math.Max(MinAnswered, likely);
        var tooFewAlone = (int)StartingPolicy.Value.MinPatients - 1;
        return Math.Clamp(likely, 1, tooFewAlone);
    }

    /// <summary>Names the codes of both classes. The answers count classes, and not single codes.</summary>
    private static string DescribeClasses(StudyQuestion question, Feasibility found)
    {
        if (question.Task is not BinaryTask)
            return "";
        return $"positive: {Describe(1)}; negative: {Describe(0)}";

        string Describe(int outcome)
        {
            var patients = found.Usable.Sum(hospital => hospital.Counts.Outcomes[outcome]);
            return $"{YamlText.OneLine(question.Outcomes[outcome])} (about {QuestionWords.Show(patients)})";
        }
    }

    /// <summary>Answers have only a contract's hash, by which the built-in encoder's usual settings can be recognised.</summary>
    private static StudyExtraction? RecogniseBuiltIn(ExtractedSlides? slides)
    {
        var usual = from budget in TileBudget.All.Append(TileBudget.Earlier)
                    from tissue in ContractWords.TissueMethods
                    select StudyExtraction.BuiltIn.WithBudget(budget) with { Tissue = tissue };
        return usual.FirstOrDefault(extraction => extraction.ContractSha256 == slides?.Contract);
    }

    private static IEnumerable<string> WarnOfEncoder(StudyQuestion question, Feasibility found)
    {
        if (question is { Stain: not null, Encoder: null })
            yield return "Warning: the question has a stain but no encoder, so the study has no slides.";
        else if (AskedEncoder.WarnResearcher(question, found.Slides) is { } warning)
            yield return $"Warning: {warning} The draft uses these features.";
        else if (question is { Contract: null, Encoder: { } named } && found.Slides?.Declared is { } declared)
            yield return $"The question asks for '{named}', and the hospitals declare the encoder {declared.Describe()}.";
        else if (question is { Contract: null, Encoder: { } words } && !AskedEncoder.IsBuiltIn(words))
            yield return $"The question names its encoder only in words. Ask the hospitals whether they used '{words}'.";
    }

    private static IEnumerable<string> WarnOfOpenCodes(StudyQuestion question)
    {
        if (question.Task is not BinaryTask task || (question.Include ?? []).Any(criterion => criterion.Variable == task.Outcome))
            yield break;
        var open = OpenOutcomes.FindWithMarks(question.Find(task.Outcome).Codes, isEvent: false).FindAll(code => !task.IsPositive(code));
        if (open.Count > 0)
            yield return $"Warning: patients with {string.Join(" or ", open)} count as negative, although their outcome seems unknown. "
                + $"To exclude them, move these codes of '{task.Outcome}' from 'codes' to 'missing' in the protocol.";
    }

    private static IEnumerable<string> ListLeftOut(QuestionState asked, Feasibility found, DraftChoices choices)
    {
        foreach (var site in asked.Question.Sites.Except(found.Usable.Select(h => h.Site)).ExceptBy(choices.Without ?? [], s => s.Id.Value))
        {
            yield return asked.AnswerOf(site.Id) switch
            {
                null => $"{site.Id} has not answered yet, and is left out.",
                { Counts: null } => $"{site.Id} has declined, and is left out.",
                _ => $"{site.Id}: {string.Join(' ', found.ListFindings(site.Id))}",
            };
        }

        if (choices.Predictors is null && ColumnOffer.DescribeCandidates(ListColumns(found)) is { } advice)
            yield return $"No clinical variable predicts until you choose it. {advice}";
    }

    private static void RequireEnough(Feasibility found, DraftBasis basis, DraftChoices choices)
    {
        if (found.Usable.Count == 0)
            throw new LamellaException(ErrorCodes.RequestRefused, "No hospital with eligible patients is left for a draft.",
                choices.Without is [_, ..] ? "Leave out fewer hospitals." : "Wait for further answers.");
        if (found.Usable.TrueForAll(h => choices.External?.Contains(h.Site.Id.Value) is true))
            throw new LamellaException(ErrorCodes.UsageWrong, "Every hospital would only test the model.", "Let at least one train.");
        if (basis.RequiresSlides && found.Slides is null)
            throw new LamellaException(ErrorCodes.RequestRefused, "No hospital has extracted its slides, so their features are unknown.",
                "Ask one hospital to extract its slides and to answer again.");
        if (!basis.RequiresSlides && basis.Clinical.IsEmpty)
            throw new LamellaException(ErrorCodes.UsageWrong, "The study has no slides and no predictors.",
                ColumnOffer.DescribeCandidates(ListColumns(found)) ?? "Ask a question with other variables, or with slides.");
        if (choices.Study is { } name && !SiteId.IsValid(name))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid short name: '{name}'.",
                "Use lower-case letters, digits and hyphens.");
    }

    public static void RequireKnown(IEnumerable<string>? chosen, IEnumerable<string> known, string what)
    {
        if (chosen?.Except(known).ToList() is [var unknown, ..])
            throw new LamellaException(ErrorCodes.UsageWrong, $"The question has no {what} '{unknown}'.",
                $"Choose from: {string.Join(", ", known)}.");
    }
}
