namespace Lamella.Worker;

/// <summary>A model that came with its passport, ready for patients of any hospital.</summary>
public sealed record TrainedModel
{
    /// <summary>Fewer patients give no usable mean and spread: a single one would always be the average patient.</summary>
    private const int MinScaling = 20;

    internal TrainedModel(StudyProtocol protocol, ulong seed, float[] weights, ColumnSums? totals)
    {
        Protocol = protocol;
        Seed = seed;
        Weights = weights;
        Totals = totals;
    }

    /// <summary>Gets the protocol that trained it.</summary>
    public StudyProtocol Protocol { get; internal init; }

    /// <summary>Gets the seed of its training, which also drew the test patients.</summary>
    internal ulong Seed { get; }

    internal float[] Weights { get; init; }

    /// <summary>Gets the sums that scale its inputs; null if it needs none.</summary>
    internal ColumnSums? Totals { get; init; }

    /// <inheritdoc cref="ModelPassport.Features"/>
    internal FeatureContract? Features { get; private init; }

    /// <summary>Gets whether the totals have the noise of <see cref="PublishedScale"/>.</summary>
    internal bool HasNoisyTotals { get; private init; }

    /// <summary>Opens the model in a study's results, or in a passport's folder, after checking the passport.</summary>
    /// <exception cref="LamellaException">The folder has no model, or its passport is invalid.</exception>
    public static TrainedModel Open(string folder) => Open(PassportFolder.Open(ResultsPassport.Find(folder)));

    /// <summary>Predicts for the patients of a map. Those who have no slides, although the model needs some, are left out.</summary>
    /// <param name="mapFile">The map; its paths start in its folder.</param>
    /// <exception cref="LamellaException">The data are missing, or were made in another way than the study's.</exception>
    public IReadOnlyList<Prediction> Predict(string mapFile, CancellationToken cancellation = default) => Predict(Read(
        MapReader.WithFullPaths(MapReader.ReadOrThrow(mapFile), Path.GetDirectoryName(Path.GetFullPath(mapFile))!), mapFile), cancellation);

    internal List<Prediction> Predict(IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        using var bags = new BagCache(0);
        using var trainer = new LocalTrainer(UpdateLayout.ShapeOf(Protocol), Protocol.Task, Protocol.Training, bags: bags);
        var scores = OutputScores.Of(Protocol.Task, trainer.Predict(Weights, patients, cancellation)).Chunk(Protocol.Task.Outputs);
        return [.. patients.Zip(scores, Describe)];

        Prediction Describe(Example patient, float[] own)
        {
            var isUnlike = IsUnlike(Protocol, patient);
            return new Prediction(patient.PatientId, [.. own], isUnlike) { Warnings = SlideCautions.ListWarnings(patient, isUnlike) };
        }
    }

    /// <summary>Opens a model, after checking its passport.</summary>
    /// <exception cref="LamellaException">The passport is invalid, or the model has layers that stayed at the hospitals.</exception>
    internal static TrainedModel Open(PassportFolder passport)
    {
        var protocol = passport.ReadProtocol();
        var manifest = PassportFolder.RequireShared(protocol);

        // The caution reaches the page of cases, and the hospitals that approve a test of the model.
        if (passport.Passport.IsSimulated)
            protocol = protocol with { Caution = $"{protocol.Caution} {protocol.Setting.Unsigned}".Trim() };

        // A protocol may leave the encoder to its hospitals. Their model fits only the one that they used.
        if (passport.Passport.Features is { NamesEncoder: true } features && protocol.Inputs.Bags is { } bags)
            protocol = protocol with { Inputs = protocol.Inputs with { Bags = bags with { ContractSha256 = features.Hash() } } };
        using var file = passport.OpenWeights();
        return new TrainedModel(protocol, passport.Passport.Seed, Safetensors.Read(file, manifest, "The model"),
            passport.ReadTotals(protocol))
        {
            Features = passport.Passport.Features,
            HasNoisyTotals = !passport.HasExactSums,
        };
    }

    /// <summary>
    /// Reads patients and prepares them as the study did. Those who have no slides, although the model needs some, are left out.
    /// </summary>
    /// <param name="map">Where they are, with paths in full; without tables, all patients with a bag.</param>
    /// <exception cref="LamellaException">The data are missing, or were made in another way than the study's.</exception>
    /// <param name="withoutSlides">Receives the ids of patients who are left out.</param>
    /// <param name="cautions">Receives reasons why results may be wrong.</param>
    internal IReadOnlyList<Example> Read(SiteMap map, string mapFile, List<string>? withoutSlides = null, List<string>? cautions = null)
    {
        var (patients, inputs) = ReadWithCautions(map, mapFile, withoutSlides ?? [], cautions ?? []);
        cautions?.AddRange(inputs.ListForAll(hasOwnMap: true));
        return patients;
    }

    /// <summary>Reads patients as <see cref="Read"/> does, and finds what is unusual in their clinical values.</summary>
    /// <param name="notes">Receives what was decided about cells that the map does not explain.</param>
    internal (IReadOnlyList<Example> Patients, InputCautions Inputs) ReadWithCautions(SiteMap map, string mapFile,
        List<string> withoutSlides, List<string> notes)
    {
        if (map.Tables.IsEmpty && !Protocol.Inputs.Clinical.IsEmpty)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"The model also reads clinical variables: {string.Join(", ", Protocol.Inputs.Clinical)}.",
                "Give a map with the table that has them: --map FILE");
        var bags = Protocol.Inputs.Bags is null ? null : ModelBags.Open(this, map, mapFile, notes);
        var all = map.Tables.IsEmpty ? [.. bags!.Patients.Except(map.Without, ComposedText.Comparer).Order(StringComparer.Ordinal)
                .Select(id => new CohortPatient(id, [], float.NaN, float.NaN))]
            : CohortReader.ReadAll(Protocol, map, "/", notes);
        var patients = all.RemoveAll(p => bags?.Patients.Contains(p.Id) is false);
        withoutSlides.AddRange(all.Select(p => p.Id).Except(patients.Select(p => p.Id)));
        if (patients.IsEmpty)
            throw new LamellaException(ErrorCodes.CohortEmpty, "There is no patient with all that the model needs.",
                "In the map, check tables, filter and 'bags'.");
        if (InputScales.AreOfEachSite(Protocol) && patients.Length < MinScaling)
            throw new LamellaException(ErrorCodes.CohortEmpty, "This model scales its inputs by the hospital's own patients, and needs "
                + $"at least {MinScaling} of them; there are {patients.Length}.",
                "Give it all patients of the hospital together, or use a model that was trained with 'standardise: noisy' for bags "
                    + "and 'standardise: declared' for clinical variables.");
        var encoder = CovariateEncoder.ForOthers(Protocol);
        var scales = InputScales.FromTotals(Protocol, Totals);
        var clinical = scales.Numbers ?? encoder.Standardise(Protocol.Inputs.Standardise, patients, []);
        var tiles = Protocol.Inputs.Bags?.Standardise == Standardisation.Site
            ? Standardiser.FromSums([bags!.Sum(patients.Select(p => p.Id))]) : scales.Bags;
        if (Protocol.Inputs.Bags?.Extraction?.DescribeFirstLook() is { } firstLook)
            notes.Add($"First look. {firstLook}");
        var inputs = new InputCautions(Protocol, scales.Numbers, map, patients);
        var examples = ExtractionCautions.AddTo(patients.Zip(inputs.ListForEach(), Prepare), map.Bags, notes);
        return (SlideCautions.Judge(this, examples, notes), inputs);

        Example Prepare(CohortPatient patient, ImmutableArray<string> warnings)
        {
            var covariates = encoder.Encode(patient, clinical);
            var outcome = new Outcome(patient.OutcomeValue, patient.OutcomeTime);
            return new Example(patient.Id, covariates, bags?.Of(patient.Id, tiles), outcome) { InputWarnings = warnings };
        }
    }

    /// <summary>Gets whether a patient's slides look unlike those of the study: the model's answer then means little.</summary>
    /// <returns>Null if the study has no mean and spread of its slides.</returns>
    internal static bool? IsUnlike(StudyProtocol protocol, Example patient)
    {
        if (patient.Bag is not { } bag)
            return false;
        if (!protocol.Inputs.Bags!.UsesSums)
            return null;
        return patient.SlideWarning is { } warning ? warning.Length > 0 : SlideLikeness.IsUnlikeByAnyScale(bag);
    }
}
