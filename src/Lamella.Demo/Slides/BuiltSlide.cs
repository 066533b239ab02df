namespace Lamella.Demo;

/// <summary>A slide created for a test or a demo.</summary>
/// <param name="TruthFile">The outlines of its lesions.</param>
/// <param name="Positive">True if the slide has a lesion.</param>
internal sealed record BuiltSlide(string File, string TruthFile, string Patient, bool Positive);
