namespace Lamella.Worker;

/// <summary>
/// New patients, prepared for a model as its study prepared its own. Each either gets a result or has a <see cref="Refusal"/>. The command,
/// the pages and programs all predict from these.
/// </summary>
internal sealed class PreparedPatients
{
    /// <summary>Fewer patients give no usable mean and spread: a single one would always be the average patient.</summary>
    private const int MinScaling = 20;

    private readonly TrainedModel model;
    private readonly InputCautions inputs;
    private readonly Cohort cohort;

    /// <param name="source">Where they are, with paths in full.</param>
    /// <param name="tested">The slides of the cohorts that have tested the model.</param>
    /// <exception cref="LamellaException">The data are missing, or were made in another way than the study's.</exception>
    public PreparedPatients(TrainedModel model, SiteId site, SiteSource source, IReadOnlyList<TestedSlides> tested)
    {
        var protocol = model.Protocol;
        if (source.Map.Tables.IsEmpty && !protocol.Inputs.Clinical.IsEmpty)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"The model also reads clinical variables: {string.Join(", ", protocol.Inputs.Clinical)}.",
                "Give a map with the table that has them: --map FILE");
        }

        var features = protocol.Inputs.Bags is null ? null : new ModelBags(model, source, Cautions);
        this.model = model;
        Source = features?.Source ?? source;
        cohort = NewCohortReader.Read(protocol, site, Source.Map);
        Cautions.AddRange(cohort.Notes);

        var scales = InputScales.FromTotals(protocol, model.Totals);
        inputs = new InputCautions(protocol, scales.Numbers, Source.Map, cohort);
        Cautions.AddRange(inputs.ListForAll());
        var lost = LostSlides.List(cohort, Source.Map);
        RefuseExcluded(lost);
        if (cohort.Test.IsEmpty)
            return;

        var examples = ExtractionCautions.AddTo(Prepare(features?.Open(cohort), scales, lost), Source.Map.Bags, Cautions);
        var slides = new SlideCautions(model, examples);
        Cautions.AddRange(slides.ListForAll());
        var covered = tested.SelectMany(slides.ListCovered).ToHashSet();
        foreach (var (patient, example) in cohort.Test.Zip(examples.Select(slides.Judge)))
        {
            var isAccepted = Source.Map.Confirmed.Contains(DataChecks.UnlikeSlides) || covered.Contains(patient.Id);
            if ((inputs.FindRefusal(patient) ?? (isAccepted ? null : FindUnlike(example))) is { } refusal)
                Refusals[patient.Id] = refusal;
            else
                Examples.Add(example);
        }
    }

    public SiteSource Source { get; }

    /// <summary>Gets the patients who get a result, in ordinal order.</summary>
    public List<Example> Examples { get; } = [];

    /// <summary>Gets why each other patient gets none. Those whom the map leaves out are not among them.</summary>
    public SortedDictionary<string, Refusal> Refusals { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets what holds for all of them.</summary>
    public List<string> Cautions { get; } = [];

    /// <summary>Takes the inventory of the hospitals of one table.</summary>
    public static Inventory TakeInventory(IReadOnlyList<PreparedPatients> hospitals)
    {
        var first = hospitals[0];
        if (first.cohort.Tables is not null)
            return new StudyInventory(first.model.Protocol, hospitals.Select(own => (own.Source, own.GetPredicted()))).List();

        var files = first.cohort.Listed!.ListFiles()
            .Select(file => first.Refusals.TryGetValue(file.Patient, out var refusal) ? file with { Reason = refusal.Reason } : file);
        return new Inventory(Rows: [], [.. files]);
    }

    /// <summary>Says how the user of a command gets the results that a doubt has cost.</summary>
    /// <inheritdoc cref="InputCautions.ListRemedies" path="/param"/>
    public IEnumerable<string> ListRemedies(bool hasOwnMap)
    {
        var remedies = inputs.ListRemedies(hasOwnMap);
        if (!Refusals.Values.Any(refusal => refusal.IsUnlike))
            return remedies;

        return remedies.Append("Slides that are unlike the study's get a result after 'validate' has tested the model on their cohort. "
            + $"If you know that they are of the study's tissue and stain, add instead: --confirm {DataChecks.UnlikeSlides}");
    }

    /// <summary>Lists the ids of those who did not train the model, under their own id or with their slides under another.</summary>
    /// <param name="trained">Null if no patient of this hospital trained it.</param>
    public HashSet<string> ListUnseen(TrainedPatients? trained)
    {
        var known = new KnownPatients { IsTrained = trained is null ? null : trained.Contains, TrainedSlides = trained?.Slides ?? [] };
        return [.. known.WithoutTrained(cohort.Test, [.. cohort.Slides], notes: []).Select(patient => patient.Id)];
    }

    private Refusal? FindUnlike(Example patient)
    {
        if (TrainedModel.IsUnlike(model.Protocol, patient) is not true)
            return null;
        return new Refusal("the slides are unlike those of the study")
        {
            Detail = "Test the model on such patients first.",
            IsUnlike = true,
        };
    }

    private void RefuseExcluded(ILookup<string, string> lost)
    {
        var leftOut = cohort.Slides.Where(slide => slide.Use is not (SlideUse.Used or SlideUse.Unusable)).ToLookup(slide => slide.Patient);
        foreach (var (id, exclusion) in cohort.LeftOut.Where(patient => patient.Value.IsOfData))
        {
            if (exclusion.Kind == ExclusionKind.Criterion)
            {
                Refusals[id] = new Refusal($"the model's study excluded such patients ({exclusion.Reason})");
                continue;
            }

            var causes = lost[id].Concat(SlideSelection.DescribeLeftOut(leftOut[id]));
            Refusals[id] = new Refusal("no usable slide") { Detail = string.Join(' ', causes) };
        }

        if (cohort.Test.IsEmpty && Refusals.Count == 0 && !cohort.LeftOut.Values.Any(exclusion => exclusion == Exclusion.Filtered))
        {
            throw new LamellaException(ErrorCodes.CohortEmpty, "There is no patient with all that the model needs.",
                "In the map, check tables, filter and 'bags'.");
        }
    }

    private IEnumerable<Example> Prepare(SiteBags? bags, InputScales scales, ILookup<string, string> lost)
    {
        var protocol = model.Protocol;
        var patients = cohort.Test;
        if (InputScales.AreOfEachSite(protocol) && patients.Length < MinScaling)
        {
            throw new LamellaException(ErrorCodes.CohortEmpty,
                $"This model scales its inputs by the hospital's own patients, and needs at least {MinScaling} of them; there are "
                    + $"{patients.Length}.",
                "Give it all patients of the hospital together, or use a model that was trained with 'standardise: noisy' for bags "
                    + "and 'standardise: declared' for clinical variables.");
        }

        if (protocol.Inputs.Bags?.Extraction?.DescribeFirstLook() is { } firstLook)
            Cautions.Add($"First look. {firstLook}");

        var encoder = CovariateEncoder.ForOthers(protocol);
        var clinical = scales.Numbers ?? encoder.Standardise(protocol.Inputs.Standardise, patients, []);
        var scalesByPatients = protocol.Inputs.Bags?.Standardise == Standardisation.Site;
        var tiles = scalesByPatients ? Standardiser.FromSums([bags!.Sum(patients.Select(patient => patient.Id))]) : scales.Bags;
        return patients.Select(ToExample);

        Example ToExample(CohortPatient patient)
        {
            var outcome = new Outcome(patient.OutcomeValue, patient.OutcomeTime);
            return new Example(patient.Id, encoder.Encode(patient, clinical), bags?.Of(patient.Id, tiles), outcome)
            {
                InputWarnings = [.. lost[patient.Id], .. inputs.ListWarnings(patient)],
            };
        }
    }

    /// <summary>Gets the cohort of those with a result. Their outcomes are unknown to a prediction.</summary>
    private Cohort GetPredicted()
    {
        var leftOut = cohort.LeftOut.ToDictionary();
        foreach (var (id, refusal) in Refusals)
            leftOut.TryAdd(id, new Exclusion(ExclusionKind.Doubtful, refusal.Reason));

        var predicted = cohort.Test.Where(patient => !Refusals.ContainsKey(patient.Id));
        return cohort with { Test = [.. predicted.Select(patient => patient with { OutcomeValue = float.NaN })], LeftOut = leftOut };
    }
}
