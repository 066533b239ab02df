namespace Lamella.Pathology;

/// <summary>The remedies for a slide in which a terminal has an option, and a page has a field. Most complete a sentence.</summary>
internal static class SlideSteps
{
    public static NextStep SetResolution { get; } =
        new("with --mpp or in a table of overrides.") { OnPage = $"under “{FieldLabels.Resolution}”." };

    public static NextStep AddOutlines { get; } = new("add --regions FOLDER.") { OnPage = $"upload it under “{FieldLabels.Masks}”." };

    public static NextStep Exclude { get; } = new("with --overrides.") { OnPage = "by removing it from the folder or the table." };

    /// <param name="setting">The option of the other contract, with its value.</param>
    public static NextStep ChangeContract(string advice, string encoder, string setting) =>
        new(advice, "encoder contract", $"{encoder} {setting} --out FILE.");

    public static NextStep OutlineTissue(string encoder)
    {
        const string Outline = "outline the tissue in QuPath with the class Tissue, and";
        var advice = $"{Outline} {AddOutlines} If the contract has another method, use one for pale stains";
        return ChangeContract(advice, encoder, "--tissue gaps") with { OnPage = $"{Outline} {AddOutlines.OnPage}" };
    }
}
