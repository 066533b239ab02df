namespace Lamella.Evidence;

/// <summary>The words of a report that apply only where hospitals work together.</summary>
/// <param name="IsSingle">Whether one hospital has trained and tested the models.</param>
internal readonly record struct SettingWords(bool IsSingle)
{
    /// <summary>Gets the adjective of the study's model, before a space.</summary>
    public string Federated => IfSeveral("federated ");

    /// <summary>Gets its name in a legend.</summary>
    public string Label => IsSingle ? "Model" : "Federated";

    public string Stratified => IfSeveral(", stratified by hospital");

    public string Within => IfSeveral(" within hospitals");

    /// <summary>Gets what a simulated model's passport does not prove.</summary>
    public string Unsigned =>
        IsSingle ? "This model was trained on one computer, and nobody else vouches for it." : ModelPassport.SimulationNotice;

    public string IfSeveral(string words) => IsSingle ? "" : words;
}
