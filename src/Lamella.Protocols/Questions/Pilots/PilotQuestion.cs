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
    public static StudyQuestion Of(StudyProtocol pilot)
    {
        var copied = StudyQuestion.Of(pilot);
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
            Dictionary = [.. copied.Dictionary.Select(variable => Generalise(variable, pilot.Task))],
            Encoder = pilot.Inputs.Bags is { Extraction: null } ? "as in the pilot" : copied.Encoder,
        };
        return WithDeclaredClasses(question);
    }

    /// <summary>Starts a question from the text of a protocol or of a pilot's file; null for the text of an ordinary question.</summary>
    /// <exception cref="LamellaException">The text is invalid. It may be a protocol, so it must not be sent.</exception>
    public static StudyQuestion? Find(string text, string source)
    {
        if (text.StartsWith(Beginning, StringComparison.Ordinal))
            return Read(text);

        var faults = new FaultList();
        var root = DocumentReader.Read(text, source, faults)
            ?? throw SourceFile.Invalid(ErrorCodes.ProtocolInvalid, source, faults.Sorted());
        var isProtocol = (root["inputs"] ?? root["models"] ?? root["model"]) is not null;
        return isProtocol ? Of(ReadProtocol(text, source)) : null;
    }

    /// <summary>Reads a protocol, whose title and question may still be the draft's.</summary>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public static StudyProtocol ReadProtocol(string text, string source) =>
        ProtocolReader.ParseOrThrow(text.Replace(DraftBuilder.Title, Unwritten).Replace(DraftBuilder.Question, Unwritten), source);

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
        var numbers = question.Predictors.Add(question.Find(question.Task.OutcomeVariables[0]));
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
