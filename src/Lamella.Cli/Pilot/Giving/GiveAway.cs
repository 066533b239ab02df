namespace Lamella.Cli;

/// <summary>Gives a pilot's study a model for outsiders, within the project's budget. The caller has reserved the project.</summary>
internal sealed class GiveAway(PilotStudy pilot)
{
    /// <summary>With less, the noise leaves a model of a few hundred patients near chance.</summary>
    public const double MinEpsilon = 2;

    public string Folder => pilot.Folder.PathOf("give-away");

    public string Command => $"{CommandName.Current} passport give {ShellWord.Quote(pilot.Folder.FullName)}";

    private PilotProject Project => pilot.Folder.Project;

    private string Subject => StudyContent.NameResults(pilot.Folder.Results);

    /// <summary>Finds the model in its folder; null if there is none, or if it belongs to replaced results.</summary>
    public GivenEntry? Find()
    {
        var hash = HashPassport();
        return hash is null ? null : GivenRecord.Read(Project).Models.Find(model => model.Subject == Subject && model.Passport == hash);
    }

    /// <summary>Trains the model, unless the folder has it already.</summary>
    /// <param name="epsilon">Null: that of the study's earlier model, or else the usual one, as far as the budget allows.</param>
    /// <exception cref="LamellaException">The budget is spent, or the study's data have changed.</exception>
    public GivenEntry Train(double? epsilon, CancellationToken cancellation)
    {
        if (Find() is { } finished && (epsilon ?? finished.Epsilon) == finished.Epsilon)
            return finished;

        if (!pilot.HasItsData())
        {
            throw new LamellaException(ErrorCodes.RequestRefused, "The study's table or slides are not as they were in its training.",
                $"Train it again first: {pilot.Folder.Command}");
        }

        var study = Study.LoadResults(pilot.Folder.Results, pilot.Folder.FindData()).WithSlidesOf(pilot.Folder.Results);
        var entry = Book(study, epsilon);
        var model = new GivenModel(study, entry.Epsilon, entry.Secret);
        var weights = model.Train(cancellation);
        var figure = model.Measure(cancellation);
        PassportFolder.Clear(Folder);
        GivenPassport.Write(Folder, model.Protocol, weights, model.Features);

        var leftOut = pilot.Protocol.Inputs.Clinical.Except(model.Protocol.Inputs.Clinical);
        entry = entry with { Passport = HashPassport(), Figure = figure, LeftOut = [.. leftOut] };
        GivenRecord.Save(Project, entry);
        return entry;
    }

    /// <summary>Says what a model has lost and spent. These sentences are exact, and for the researcher alone.</summary>
    public IEnumerable<string> Describe(GivenEntry model)
    {
        yield return GivenPassport.DescribeGuarantee(model.Epsilon);
        var findings = pilot.ReadFindings();
        var metric = ReportFormat.Metric(findings.Metric);
        if (model.Figure is { } figure && findings.Figures.Find(FigureKind.Overall)?.Value is { } exact)
        {
            var loss = Math.Round(exact, 2) - Math.Round(figure, 2);
            yield return $"In a cross-validation, this training reached {metric} {figure:0.00}, and your exact model {exact:0.00}: "
                + (loss > 0 ? $"a loss of {loss:0.00}." : "no loss.") + " Keep these figures apart from the model.";
        }

        if (!model.LeftOut.IsEmpty)
        {
            yield return $"It does not read {ReportFormat.List([.. model.LeftOut])}. A predictor needs usual codes or a usual scale, "
                + "in enough patients to show through the noise.";
        }

        yield return GivenPassport.Scope;
        var left = GivenRecord.Read(Project).FindLeft(model.Patients);
        yield return $"All such models of this project share epsilon {GivenRecord.Budget} for each patient. "
            + DescribeLeft(left);
    }

    /// <summary>Gets whether the folder has a model of results that were replaced since.</summary>
    public bool HasOutdatedModel() => HashPassport() is not null && Find() is null;

    private static string DescribeLeft(double left) => left < MinEpsilon
        ? "These patients have too little left for a further one."
        : $"A further one can have epsilon {left:0.#}, since several epsilons count less than their sum.";

    /// <summary>Books the model before any of it exists. One that was booked before keeps its noise, and costs nothing more.</summary>
    private GivenEntry Book(Study study, double? asked)
    {
        var record = GivenRecord.Read(Project);
        var same = record.Models.FindAll(model => model.Subject == Subject && model.Program == GivenModel.Program);
        if (same.FindLast(model => (asked ?? model.Epsilon) == model.Epsilon) is { } booked)
            return booked;

        var patients = GivenModel.ListPatients(study);
        var left = record.FindLeft(patients);
        var epsilon = asked ?? Math.Min(left, PrivacySpec.UsualEpsilon);
        if (epsilon > left || left < MinEpsilon)
        {
            var remedy = left < MinEpsilon
                ? "Give away a model that the project has already, or train one on other patients."
                : $"Use what is left: {Command} --epsilon {left:0.#}";
            var cause = $"The models that this project gives away share epsilon {GivenRecord.Budget} for each patient. "
                + DescribeLeft(left);
            throw new LamellaException(ErrorCodes.BudgetSpent, cause, remedy);
        }

        var secret = RandomNumberGenerator.GetBytes(DrawSource.SecretBytes);
        var entry = new GivenEntry(Subject, GivenModel.Program, epsilon, secret, [.. patients]);
        GivenRecord.Save(Project, entry);
        return entry;
    }

    private string? HashPassport()
    {
        var file = Path.Combine(Folder, PassportFolder.Facts);
        return File.Exists(file) ? Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file))) : null;
    }
}
