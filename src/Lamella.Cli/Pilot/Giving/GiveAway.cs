namespace Lamella.Cli;

/// <summary>Gives a pilot's study a model for outsiders, within the project's budget. The caller has reserved the project.</summary>
internal sealed class GiveAway(PilotStudy pilot)
{
    /// <summary>With less, the noise leaves a model of a few hundred patients near chance.</summary>
    public const double MinEpsilon = 2;

    public string Folder => pilot.Folder.PathOf("give-away");

    public string Command => $"{CommandName.Current} passport give {ShellWord.Quote(pilot.Folder.FullName)}";

    private PilotProject Project => pilot.Folder.Project;

    /// <summary>Gets the hash of the study's exact model, which no title or analysis changes.</summary>
    private string Subject
    {
        get
        {
            var folder = Path.Combine(pilot.Folder.Results, ResultsPassport.FolderName);
            if (HashPassport(folder) is null)
                return StudyContent.NameResults(pilot.Folder.Results);
            var passport = PassportFolder.Open(folder).Passport;
            return passport.TrainedSha256 ?? passport.Files[StartSpec.ModelName];
        }
    }

    /// <summary>Finds the model in its folder; null if there is none, or if it belongs to replaced results.</summary>
    public GivenEntry? Find() =>
        HashPassport(Folder) is { } hash ? ListOwn(GivenRecord.Read(Project)).Find(model => model.Passport == hash) : null;

    /// <summary>Gets the epsilon of the study's kept model, or else one that every patient of the project has left.</summary>
    public double ProposeEpsilon()
    {
        var record = GivenRecord.Read(Project);
        var left = record.FindLeft(record.Models.SelectMany(model => model.ListNames()));
        return FindKept(record, epsilon: null)?.Epsilon ?? Math.Min(PrivacySpec.UsualEpsilon, left);
    }

    /// <summary>Puts the study's model into its folder, and trains it if the project has none.</summary>
    /// <param name="epsilon">Null: that of the study's earlier model, or else the usual one.</param>
    /// <exception cref="LamellaException">The budget does not suffice, or the study's data have changed.</exception>
    public GivenEntry Give(double? epsilon, CancellationToken cancellation)
    {
        if (Find() is { } present && (epsilon ?? present.Epsilon) == present.Epsilon)
            return present;

        var record = GivenRecord.Read(Project);
        var entry = FindKept(record, epsilon);
        if (entry is null)
        {
            // Nothing of a model is shown before it is booked, so a stopped training costs nothing.
            entry = Train(record, epsilon ?? PrivacySpec.UsualEpsilon, cancellation);
            record.SaveWith(entry, Project);
        }

        // The facts come last, because they mark the folder as complete.
        PassportFolder.Clear(Folder);
        DurableFile.CreateFolder(Folder);
        foreach (var (name, bytes) in entry.Files.OrderBy(file => file.Key == PassportFolder.Facts))
            DurableFile.Replace(Path.Combine(Folder, Path.GetFileName(name)), stream => stream.Write(bytes));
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
        var left = GivenRecord.Read(Project).FindLeft(model.ListNames());
        yield return $"All such models of this project share epsilon {GivenRecord.Budget} for each patient. "
            + DescribeLeft(left);
    }

    /// <summary>Gets whether the folder has a model of results that were replaced since.</summary>
    public bool HasOutdatedModel() => HashPassport(Folder) is not null && Find() is null;

    private static string DescribeLeft(double left) => left < MinEpsilon
        ? "These patients have too little left for a further one."
        : $"A further one can have epsilon {left:0.#}, since several epsilons count less than their sum.";

    private static string? HashPassport(string folder)
    {
        var file = Path.Combine(folder, PassportFolder.Facts);
        return File.Exists(file) ? FileDigest.Sha256(file) : null;
    }

    private ImmutableList<GivenEntry> ListOwn(GivenRecord record)
    {
        string[] subjects = [Subject, StudyContent.NameResults(pilot.Folder.Results)];
        return record.Models.FindAll(model => subjects.Contains(model.Subject));
    }

    private GivenEntry? FindKept(GivenRecord record, double? epsilon) =>
        ListOwn(record).FindLast(model => model.Files.Count > 0 && (epsilon ?? model.Epsilon) == model.Epsilon);

    /// <summary>Each training draws new noise, and forgets it.</summary>
    private GivenEntry Train(GivenRecord record, double epsilon, CancellationToken cancellation)
    {
        if (!pilot.HasItsData())
        {
            throw new LamellaException(ErrorCodes.RequestRefused, "The study's table or slides are not as they were in its training.",
                $"Train it again first: {pilot.Folder.Command}");
        }

        var study = Study.LoadResults(pilot.Folder.Results, pilot.Folder.FindData()).WithSlidesOf(pilot.Folder.Results);
        var slides = GivenModel.ListSlides(study);
        var entry = new GivenEntry(Subject, epsilon, [.. slides.Keys]) { Slides = slides };
        RequireBudget(epsilon, record.FindLeft(entry.ListNames()));

        var model = new GivenModel(study, epsilon, RandomNumberGenerator.GetBytes(DrawSource.SecretBytes));
        var weights = model.Train(cancellation);
        var figure = model.Measure(cancellation);
        var written = TemporarySpace.CreateFolder();
        try
        {
            GivenPassport.Write(written, model.Protocol, weights, model.Features);
            return entry with
            {
                Files = Directory.GetFiles(written).ToDictionary(file => Path.GetFileName(file), File.ReadAllBytes),
                Passport = HashPassport(written),
                Figure = figure,
                LeftOut = [.. pilot.Protocol.Inputs.Clinical.Except(model.Protocol.Inputs.Clinical)],
            };
        }
        finally
        {
            Directory.Delete(written, recursive: true);
        }
    }

    private void RequireBudget(double epsilon, double left)
    {
        if (epsilon <= left)
            return;

        var replacing = HashPassport(Folder) is null ? "" : ", and replace the model in the folder give-away";
        var remedy = left < MinEpsilon
            ? "Give away a model that the project has already, or train one on other patients."
            : $"To spend what is left{replacing}: {Command} --epsilon {left:0.#}";
        var cause = $"The models that this project gives away share epsilon {GivenRecord.Budget} for each patient. {DescribeLeft(left)}";
        throw new LamellaException(ErrorCodes.BudgetSpent, cause, remedy);
    }
}
