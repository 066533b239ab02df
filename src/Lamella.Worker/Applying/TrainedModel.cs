namespace Lamella.Worker;

/// <summary>A model that came with its passport, ready for patients of any hospital.</summary>
public sealed record TrainedModel
{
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

    /// <inheritdoc cref="ModelPassport.GivesRanks"/>
    internal bool GivesRanks { get; private init; }

    /// <summary>Gets whether the totals have the noise of <see cref="PublishedScale"/>.</summary>
    internal bool HasNoisyTotals { get; private init; }

    /// <summary>Opens the model in a study's results, or in a passport's folder, after checking the passport.</summary>
    /// <exception cref="LamellaException">The folder has no model, or its passport is invalid.</exception>
    public static TrainedModel Open(string folder) => Open(PassportFolder.Open(ResultsPassport.Find(folder)));

    /// <summary>
    /// Predicts for the patients of a map. It leaves out those who have no usable slide, whom the study's criteria exclude, or whose values
    /// or slides are unlike the study's.
    /// </summary>
    /// <param name="mapFile">The map; its paths start in its folder.</param>
    /// <exception cref="LamellaException">The data are missing, were made otherwise than the study's, or give no result.</exception>
    public IReadOnlyList<Prediction> Predict(string mapFile, CancellationToken cancellation = default)
    {
        var map = MapReader.WithFullPaths(MapReader.ReadOrThrow(mapFile), Path.GetDirectoryName(Path.GetFullPath(mapFile))!);
        var patients = Read(map, mapFile);
        if (patients.Examples.Count == 0 && patients.Refusals.Values.FirstOrDefault() is { } refusal)
        {
            throw new LamellaException(ErrorCodes.CohortEmpty, $"No patient gets a result. {refusal.Describe()}",
                $"Correct the data, or name the variable or {DataChecks.UnlikeSlides} under 'confirmed' in the map.");
        }

        return Predict(patients.Examples, cancellation);
    }

    internal List<Prediction> Predict(IReadOnlyList<Example> patients, CancellationToken cancellation)
    {
        if (patients.Count == 0)
            return [];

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
            GivesRanks = passport.Passport.GivesRanks,
            HasNoisyTotals = !passport.HasExactSums,
        };
    }

    /// <summary>Reads the patients of one hospital, and prepares them as the study did.</summary>
    /// <param name="map">Where they are, with paths in full; without tables, all patients with a bag.</param>
    /// <param name="tested">The slides of the cohorts that have tested the model; null for none.</param>
    /// <exception cref="LamellaException">The data are missing, were made in another way than the study's, or are unclear.</exception>
    internal PreparedPatients Read(SiteMap map, string mapFile, IReadOnlyList<TestedSlides>? tested = null)
    {
        var patients = new PreparedPatients(this, new SiteId("new"), new SiteSource(map, mapFile, Folder: "/"), tested ?? []);
        PreparedPatients.TakeInventory([patients]).RequireNoStop(hasMap: true);
        return patients;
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
