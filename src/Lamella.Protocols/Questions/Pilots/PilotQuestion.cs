namespace Lamella.Protocols;

/// <summary>
/// Starts a question from a protocol that was drafted from a table. No steward has signed anything yet, so this runs on the researcher's
/// computer. It copies the names of the variables and her own choices, and takes scales and codes only from general knowledge.
/// </summary>
internal static class PilotQuestion
{
    /// <summary>The file in a pilot's folder that may be sent to a coordinator's console.</summary>
    public const string FileName = "question.json";

    /// <summary>What that file begins with. A browser sends no other file.</summary>
    public const string Beginning = "{\"pilotQuestion\":";

    /// <summary>What stands for a title or question that the draft's author has not written.</summary>
    private const string Unwritten = "unwritten";

    /// <summary>Gets a question without hospitals, in which some variables may be <see cref="ListUndeclared">undeclared</see>.</summary>
    /// <param name="file">The protocol's file. The maps beside it say how another program has made the features.</param>
    public static StudyQuestion Of(StudyProtocol pilot, string file)
    {
        var copied = StudyQuestion.Of(pilot);
        var used = UsedVariables.List(pilot);
        var declared = copied.DeclaredContract ?? FindDeclared(pilot, file);
        var isUnnamed = pilot.Inputs.Bags is { Extraction: null } && declared is null;
        var outcome = copied.Find(pilot.Task.OutcomeVariables[0]);
        var words = outcome.Meaning.Length > 0 ? outcome.Meaning : outcome.Name;
        var source = pilot.Inputs.Bags is null ? "clinical variables" : "slides";
        var hasQuestion = pilot.Question is not ("" or Unwritten);
        var question = copied with
        {
            Study = pilot.Study == Path.GetFileNameWithoutExtension(PilotMap.ProtocolName) ? DraftSites.IdOf(outcome.Name) : pilot.Study,
            Title = pilot.Title == Unwritten ? $"Predicting {words} from {source}" : pilot.Title,
            Question = hasQuestion ? pilot.Question : $"Do the {source} predict {words}?",
            Sites = [],
            Dictionary = [.. pilot.Dictionary.Where(v => used.Contains(v.Name)).Select(variable => Generalise(variable, pilot.Task))],
            Encoder = isUnnamed ? "as in the pilot" : declared?.EncoderSha256 ?? copied.Encoder,
            DeclaredContract = declared,
            Analyses = PilotAnalyses.KeepChoices(pilot),
        };
        return WithDeclaredClasses(question);
    }

    /// <summary>Starts a question from the text of a protocol or of a pilot's file; null for the text of an ordinary question.</summary>
    /// <exception cref="LamellaException">The text is invalid. It may be a protocol, so it must not be sent.</exception>
    /// <param name="onNote">Is told what the question lacks of its protocol.</param>
    public static StudyQuestion? Find(string text, string source, Action<string> onNote)
    {
        if (text.StartsWith(Beginning, StringComparison.Ordinal))
            return Read(text);

        var faults = new FaultList();
        var root = DocumentReader.Read(text, source, faults)
            ?? throw SourceFile.Invalid(ErrorCodes.ProtocolInvalid, source, faults.Sorted());
        var isProtocol = (root["inputs"] ?? root["models"] ?? root["model"]) is not null;
        if (!isProtocol)
            return null;

        var pilot = ReadProtocol(text, source);
        var question = Of(pilot, source);
        foreach (var note in ListChanges(pilot, question))
            onNote(note);
        return question;
    }

    /// <summary>Reads a protocol, whose title and question may still be the draft's.</summary>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public static StudyProtocol ReadProtocol(string text, string source) =>
        ProtocolReader.ParseExisting(text.Replace(DraftBuilder.Title, Unwritten).Replace(DraftBuilder.Question, Unwritten), source);

    public static string Write(StudyQuestion question) => $"{Beginning}{question.Encode()}}}\n";

    /// <exception cref="LamellaException">The text is not as <see cref="Write"/> left it.</exception>
    public static StudyQuestion Read(string text)
    {
        var whole = text.Trim();
        var isWrapped = whole.StartsWith(Beginning, StringComparison.Ordinal) && whole.EndsWith('}');
        if (isWrapped && StudyQuestion.Decode(whole[Beginning.Length..^1]) is { } question)
            return question;

        throw new LamellaException(ErrorCodes.UsageWrong, "The pilot's question is missing or was changed.",
            $"Choose {FileName} in the pilot's folder. Running the pilot again restores it.");
    }

    /// <summary>Lists the variables whose scale or codes the researcher has yet to state.</summary>
    public static List<Variable> ListUndeclared(StudyQuestion question)
    {
        var analysed = (question.Analyses?.ListVariables() ?? []).Select(question.Find);
        var numbers = question.Predictors.Add(question.Find(question.Task.OutcomeVariables[0])).AddRange(analysed);
        return [.. question.Dictionary.Where(IsUndeclared)];

        bool IsUndeclared(Variable variable) => variable.Type switch
        {
            VariableType.Code => variable.Codes.IsEmpty,
            VariableType.Number => variable.Typical is null && numbers.Contains(variable),
            _ => false,
        };
    }

    /// <summary>Replaces the classes that occurred in the table with the outcome's declared codes.</summary>
    public static StudyQuestion WithDeclaredClasses(StudyQuestion question)
    {
        if (question.Task is not MulticlassTask task)
            return question;

        var classes = question.ListIncludedCodes(question.Find(task.Outcome)).DefaultIfEmpty("undeclared");
        return question with { Task = task with { Classes = [.. classes] } };
    }

    /// <summary>Finds the contract that all of a pilot's maps declare; null if they name no encoder, or are not the protocol's.</summary>
    private static DeclaredFeatures? FindDeclared(StudyProtocol pilot, string file)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(file))!;
        var maps = pilot.Sites.Select(site => Path.Combine(folder, SiteMapLocator.Beside(pilot.Study, site.Id))).Where(File.Exists);
        if (pilot.Inputs.Bags is not { Extraction: null } bags)
            return null;
        if (maps.Select(map => MapReader.ReadOrThrow(map).DeclaredContract).Distinct().ToList() is not [{ } common])
            return null;
        return bags.GetContractFault(common) is null ? DeclaredFeatures.Of(common) : null;
    }

    private static IEnumerable<string> ListChanges(StudyProtocol pilot, StudyQuestion question)
    {
        if (question is { Encoder: not null, Contract: null })
            yield return "The pilot does not name the encoder of its features, so the question cannot tell the hospitals which ones fit. "
                + "To name it, run the pilot again with --encoder NAME.";

        if (PilotAnalyses.ListWithheld(pilot) is [_, ..] withheld)
            yield return $"These analyses may describe your table, and are chosen again: {string.Join(", ", withheld)}. "
                + "To keep them, copy them from the protocol into the question's 'analyses'.";

        if (question.Inputs.Except(pilot.Inputs.Clinical).ToList() is [_, ..] further)
            yield return $"The question also offers these variables as predictors: {string.Join(", ", further)}. "
                + "You choose the predictors when you draft the study.";

        if (pilot.Task is SurvivalTask { CompetingEvents: true })
            yield return "A question counts only events and censored patients. Add 'competingEvents' again in the drafted protocol.";
    }

    private static Variable Generalise(Variable drafted, TaskSpec task)
    {
        var survival = task as SurvivalTask;
        var scale = drafted.Name == survival?.Time ? GeneralKnowledge.FindFollowUp(drafted.Unit) : DraftScale.FindInTextbooks(drafted);

        // Among competing events, a draft describes the event by the table's cells.
        var quotesCells = survival is { CompetingEvents: true } && drafted.Name == survival.Event;
        var meaning = EventMeaning.ListRecorded(drafted.Meaning).Length > 0 ? EventMeaning.Plain : drafted.Meaning;
        return new Variable
        {
            Name = drafted.Name,
            Type = drafted.Type,
            Meaning = quotesCells ? "" : meaning,
            Unit = drafted.Unit,
            KnownAt = drafted.KnownAt,
            Typical = scale?.Typical,
            Spread = scale?.Spread,
            Codes = drafted.Type == VariableType.Code ? GeneralKnowledge.FindCodes(drafted.Codes.Remove(Variable.NotKnown)) : [],
        };
    }
}
