namespace Lamella.Evidence;

/// <summary>
/// A kind of tissue that the encoder recognises at a hospital, and what happens to each patient's result without it. It stays at the
/// hospital.
/// </summary>
/// <param name="Category">Its place in the study's list.</param>
/// <param name="Found">Share of the tissue's read tiles that are recognised by those of other patients.</param>
/// <param name="Mistaken">Share of other read tiles that are taken for this tissue.</param>
internal sealed record TestedTissue(int Category, double Found, double Mistaken, ImmutableArray<PatientChange> Patients)
{
    /// <summary>Gets whether it belongs to a reading, and has possible numbers.</summary>
    public bool Fits(TileKey key) => Category >= 0 && Category < key.Categories.Length
        && Found is >= 0 and <= 1 && Mistaken is >= 0 and <= 1 && !Patients.IsDefault
        && Patients.All(p => !p.Changes.IsDefault && p.Changes.Length == TissueNeed.Shares.Length
            && p.Changes.All(double.IsFinite));
}

/// <summary>How far a patient's result changes without a kind of tissue, beyond as many random tiles.</summary>
/// <param name="IsHigh">Whether it is one of the hospital's higher results.</param>
/// <param name="Changes">Change of the raw output towards the other result for each of <see cref="TissueNeed.Shares"/>.</param>
internal sealed record PatientChange(bool IsHigh, ImmutableArray<double> Changes)
{
    /// <summary>Gets the patient's pseudonym.</summary>
    public string Patient { get; init; } = "";
}
