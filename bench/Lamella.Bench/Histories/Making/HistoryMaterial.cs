namespace Lamella.Bench;

/// <summary>Gives the content of each patient's slide or features. Slides are painted once, when the first history needs them.</summary>
internal sealed class HistoryMaterial(string folder)
{
    private readonly Lazy<Task> painting = new(() => PaintAsync(folder));

    /// <summary>Gets the contract that reads a few small tiles of a slide with the built-in encoder.</summary>
    public string Contract => ContractIn(folder);

    public Task PrepareAsync(HistoryInput input) => input == HistoryInput.Slides ? painting.Value : Task.CompletedTask;

    /// <param name="isOtherSet">Whether the features are those of a second encoder, which has another length.</param>
    public byte[] Make(HistoryPatient patient, HistoryInput input, bool isOtherSet)
    {
        if (input == HistoryInput.Slides)
            return File.ReadAllBytes(Path.Combine(folder, "painted", "slides", $"alder-{patient.Slide:000}.tif"));

        var features = isOtherSet ? 6 : 8;
        var tiles = input == HistoryInput.Tiles ? 4 : 1;
        var chance = new UntidyChance((ulong)patient.Slide, $"history features {features}");
        var shift = patient.HasLesion ? 0.8 : -0.8;
        var means = Enumerable.Range(0, tiles * features).Select(index => index % features < 2 ? shift : 0);
        return TinyFiles.MakeBag([.. means.Select(mean => (float)(mean + chance.Gaussian()))], features);
    }

    private static string ContractIn(string folder) => Path.Combine(folder, "contract.json");

    private static async Task PaintAsync(string folder)
    {
        var count = Enum.GetValues<HistoryHospital>().Length * HistoryPatient.SlidesPerHospital;
        var painted = Path.Combine(folder, "painted");

        // At this size all slides pass the checks of quality. The criteria leave no patient to spare.
        await RunAsync("slides", "build", "--out", painted, "--slides", $"{count}", "--size", "384", "--tile-size", "128");
        await RunAsync("encoder", "contract", "builtin", "--tile-size", "32", "--max-tiles", "6", "--out", ContractIn(folder));
    }

    /// <summary>These verbs print to the console, so they get a process of their own.</summary>
    private static async Task RunAsync(params string[] words)
    {
        var (exit, _, errors) = await LamellaProcess.RunAsAsync(through: [], words);
        if (exit != 0)
            throw new HistoryException(HistoryError.FailedCommand, $"The slides could not be prepared: {errors}");
    }
}
