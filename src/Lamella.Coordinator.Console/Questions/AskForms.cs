using Microsoft.Extensions.Primitives;

namespace Lamella.Coordinator.Console;

/// <summary>Takes a researcher through the steps of a question, and keeps what she has entered until she sends it.</summary>
internal sealed class AskForms(ConsoleOptions options)
{
    /// <summary>The route of a step, and the fields that name its form and its place.</summary>
    public const string Route = "/ask/steps", IdField = "form", StepField = "step";

    private const string ExampleField = "example";

    public static string AddressOf(Guid id, AskStep step) => $"/ask?{IdField}={id}&{StepField}={step}";

    /// <summary>Reads a value of the refused form, or else of the address.</summary>
    public static string ReadValue(HttpContext call, string name) => call.Features.Get<Refusal>()?.Act[name] ?? call.GetValue(name);

    /// <summary>Gets the values that a step has sent in place of its earlier ones.</summary>
    public static Dictionary<string, string> Merge(Dictionary<string, string> values, AskStep step, IFormCollection sent)
    {
        var own = sent.Where(field => StepOf(field.Key) == step).Select(field => KeyValuePair.Create(field.Key, $"{field.Value}".Trim()));
        return values.Where(field => StepOf(field.Key) != step).Concat(own).ToDictionary();
    }

    /// <summary>Gets a saved form, or begins one from the example or the copy that a request names.</summary>
    /// <param name="read">Reads a field of the request.</param>
    /// <exception cref="LamellaException">The form, the example or the copy does not exist.</exception>
    public async Task<AskForm> OpenAsync(HttpContext call, Func<string, string> read)
    {
        if (Guid.TryParse(read(IdField), out var id))
        {
            return JsonFile.Read<AskForm>(FileOf(id))
                ?? throw new LamellaException(ErrorCodes.FileMissing, "This question was sent already.", "Choose “Ask” for a new one.");
        }

        var copy = read(SlidesChoice.CopyField);
        var copied = copy.Length > 0 ? await QuestionStarts.FindAsync(call, copy) : null;
        var start = read(ExampleField).Length > 0 ? QuestionFile.FindExample(read(ExampleField)) : copied;
        var values = start is null ? [] : QuestionForm.Fill(start);
        values[SlidesChoice.CopyField] = copy;
        values[ExampleField] = read(ExampleField);
        if (copied is null)
            values["encoder"] = SlidesChoice.ChooseUsual(await call.GetClient().ListEncodersAsync(CancellationToken.None));
        else if (copied.Encoder is not null)
            values["encoder"] = SlidesChoice.Copied;
        return new AskForm(Id: null, values, Reached: AskStep.Study);
    }

    /// <summary>Checks and saves one step, and leads to the first that she has not completed.</summary>
    /// <exception cref="LamellaException">A field of the step is invalid.</exception>
    public async Task<Done> ContinueAsync(Act act)
    {
        if (!Enum.TryParse<AskStep>(act[StepField], out var step) || step is < AskStep.Study or >= AskStep.Check)
            throw new LamellaException(ErrorCodes.UsageWrong, "The form names no step.", "Reload the page.");

        var form = await OpenAsync(act.Call, name => act[name]);
        var values = Merge(form.Values, step, act.Form);
        var soFar = values.Where(field => !(StepOf(field.Key) > step)).ToDictionary();
        await CheckAsync(new AskForm(form.Id, soFar, step).ToAct(act.Call), step);

        var id = form.Id ?? new Guid(RandomNumberGenerator.GetBytes(16));
        var reached = form.Reached > step ? form.Reached : step + 1;
        JsonFile.Replace(FileOf(id), new AskForm(id, values, reached));
        return new Done(AddressOf(id, reached), "");
    }

    /// <summary>Deletes the form of a question that was sent.</summary>
    public void Forget(Act act)
    {
        if (Guid.TryParse(act[IdField], out var id))
            DurableFile.Delete(FileOf(id));
    }

    private static async Task CheckAsync(Act soFar, AskStep step)
    {
        QuestionForm.ReadName(soFar);
        if (step == AskStep.Study)
            return;

        // What later steps will say stands in as the usual choice.
        var slides = step == AskStep.Slides ? await SlidesChoice.ReadAsync(soFar) : new(StudyExtraction.BuiltInName, null);
        QuestionForm.Read(soFar, slides, sites: ["any"]);
    }

    /// <returns>Null for a field that belongs to no step.</returns>
    private static AskStep? StepOf(string field) => field.Split('-')[0] switch
    {
        "title" or "study" or "question" or "purpose" => AskStep.Study,
        QuestionForm.Outcome or "task" or "positive" or "event" => AskStep.Outcome,
        ['v', >= '1' and <= '9', ..] => AskStep.Variables,
        "encoder" or "budget" or "stain" or SlidesChoice.OutlinesField or "ignored" => AskStep.Slides,
        _ => null,
    };

    private string FileOf(Guid id) => Path.Combine(options.State, "questions", $"{id}.json");
}

/// <summary>What a researcher has entered for a question.</summary>
/// <param name="Id">Null before its first step is saved.</param>
/// <param name="Reached">The first step that she has not completed.</param>
internal sealed record AskForm(Guid? Id, Dictionary<string, string> Values, AskStep Reached)
{
    public Act ToAct(HttpContext call) =>
        new(call, new FormCollection(Values.ToDictionary(field => field.Key, field => new StringValues(field.Value))));
}

internal enum AskStep
{
    Study,
    Outcome,
    Variables,
    Slides,
    Check,
}
