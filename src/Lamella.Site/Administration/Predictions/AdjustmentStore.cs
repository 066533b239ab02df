namespace Lamella.Site;

/// <summary>Stores the adjustment of risks that is in force for each finished model. A purge deletes it with the predictions.</summary>
internal sealed class AdjustmentStore(SiteFolder folder)
{
    public const string Removed = "The adjustment is removed. New predictions have only the model's own risks.";

    /// <summary>Two predictions may fit an adjustment at the same time.</summary>
    private readonly Lock writing = new();

    /// <summary>Gets the step that removes a model's adjustment.</summary>
    /// <param name="study">The study's name, or the first digits of its hash.</param>
    public static NextStep DescribeRemoval(string advice, string study, string model) =>
        new(advice, "site predict", $"FOLDER {ShellWord.Quote(study)} --model {ShellWord.Quote(model)} --adjust false");

    /// <returns>Null if none is in force.</returns>
    /// <exception cref="LamellaException">Its file is damaged.</exception>
    public RiskAdjustment? Find(string study, string model) => AdjustmentFile.Read(FileOf(study, model));

    /// <exception cref="LamellaException">An adjustment is in force.</exception>
    public void RequireNone(string study, string model)
    {
        if (Find(study, model) is not { } adjustment)
            return;
        var remedy = DescribeRemoval("To replace it, first remove it", Readable.Hash(study), model) with
        {
            OnPage = "To replace it, first remove it on the model's page under 'Use a model'.",
        };
        var fault = $"An adjustment is in force for this model already. {adjustment.Describe()}";
        throw new LamellaException(ErrorCodes.RequestRefused, fault, remedy);
    }

    /// <summary>Puts an adjustment in force.</summary>
    /// <exception cref="LamellaException">Another one is in force.</exception>
    public void Add(string study, string model, RiskAdjustment adjustment)
    {
        lock (writing)
        {
            // A prediction that resumes after a restart fits the same adjustment again.
            if (Find(study, model) == adjustment)
                return;
            RequireNone(study, model);
            AdjustmentFile.Write(FileOf(study, model), adjustment);
        }
    }

    /// <returns>Whether one was in force.</returns>
    public bool Remove(string study, string model)
    {
        var file = FileOf(study, model);
        if (!File.Exists(file))
            return false;
        DurableFile.Delete(file);
        return true;
    }

    private string FileOf(string study, string model) => Path.Combine(folder.ViewerOf(study), $"{model}-{RiskAdjustment.FileName}");
}
