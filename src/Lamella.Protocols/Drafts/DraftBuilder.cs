namespace Lamella.Protocols;

/// <summary>Builds the protocol of a draft: a regression for a table, and with slides the models that a paper compares.</summary>
internal sealed class DraftBuilder(DraftBasis basis, DraftOptions options)
{
    /// <summary>What a draft has until its author has written title and question.</summary>
    public const string Title = "Title of the study, in one line", Question = "Question of the study, in plain language";

    private const ulong Seed = 42;

    private readonly DraftModels choice = new(basis, options);

    public StudyProtocol Build(ImmutableArray<SiteSpec> sites)
    {
        var training = sites.Where(site => site.Role == SiteRole.Train).Select(site => site.Id).ToHashSet();
        var patients = basis.Hospitals.Where(hospital => training.Contains(hospital.Id)).Sum(hospital => hospital.ForTraining);
        var models = choice.Build(patients);

        bool? oneComputer = basis.IsForOneComputer && sites.Length > 1 ? true : null;
        var study = new StudyProtocol
        {
            Study = options.Study,
            Title = basis.Title,
            Question = basis.Question,
            Seeds = [Seed],
            Sites = sites,
            OneComputer = oneComputer,
            Dictionary = basis.Dictionary,
            Include = basis.Include,
            Stain = basis.Stain,
            RequireSlides = basis.RequiresSlides ? true : null,
            Task = ChooseTask(),
            Inputs = BuildInputs(),
            Split = new CrossValidation { TestSet = basis.HasSplitColumn ? true : null },
            Model = models[0].Model,
            Training = models[0].Training,
            Strategies = [.. models.Select(choice.ChooseStrategy)],
            Baselines = new BaselineSpec(),
            Analyses = basis.AmendAnalyses(DraftAnalyses.Build(basis, training, choice.HasBags), training),
        };

        if (options.Epsilon is { } epsilon)
            return AddGuarantee(ChoosePrivateModel(study, patients), epsilon);

        if (choice.IsSingle)
            return DefaultSettings.Apply(study with { Inputs = models[0].Select(study.Inputs) });
        return DefaultSettings.Apply(study with { Models = models, Primary = choice.Primary });
    }

    private static StudyProtocol AddGuarantee(StudyProtocol study, double epsilon)
    {
        if (epsilon is not (> 0 and <= 1000))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid epsilon: {epsilon}.",
                $"Choose a number above 0 and up to 1000, such as {PrivacySpec.UsualEpsilon}.");
        if (!GuaranteeSettings.Suits(study))
            throw new LamellaException(ErrorCodes.UsageWrong, "Differential privacy needs training patients, predictors and an outcome "
                + "that varies.",
                "Draft the study without an epsilon, complete it, and then switch on its line 'privacy'.");
        return GuaranteeSettings.Apply(DefaultSettings.Apply(study with { Privacy = new PrivacySpec { Epsilon = epsilon } }));
    }

    private StudyProtocol ChoosePrivateModel(StudyProtocol study, int training)
    {
        if (!choice.HasNetwork)
            return study;

        var members = basis.Hospitals.IntersectBy(study.Sites.Select(site => site.Id), hospital => hospital.Id);
        var heldOut = members.Sum(hospital => hospital.All) - training;
        return GuaranteeSettings.ChooseNetwork(study, training, heldOut);
    }

    private TaskSpec ChooseTask()
    {
        if (basis.Task is not SurvivalTask survival)
            return basis.Task;

        var typicalTime = basis.GetVariable(survival.Time).Typical;
        if (typicalTime is not > 0)
            return survival with { Loss = CoxLoss.Breslow };

        // Under Cox's loss a hospital of three would teach next to nothing, and the scores of each fold would have another offset.
        return survival with { Loss = CoxLoss.Exponential, TypicalTime = typicalTime };
    }

    private InputSpec BuildInputs() => new()
    {
        Clinical = basis.Clinical,
        Standardise = basis.Clinical.IsEmpty ? Standardisation.None : Standardisation.Declared,
        Bags = BuildBags(),
    };

    private BagInput? BuildBags()
    {
        if (!choice.HasBags)
            return null;
        return new BagInput
        {
            Dimension = options.BagDimension,
            Standardise = Standardisation.Noisy,
            ContractSha256 = options.BagContract ?? "",
            Extraction = options.Extraction,
            DeclaredContract = options.DeclaredContract,
        };
    }
}
