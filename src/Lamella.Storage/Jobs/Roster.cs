namespace Lamella.Storage;

/// <summary>
/// Records the patients, slides and folds of a study at one hospital, where it stays. It has pseudonyms only, so the site can keep it
/// without seeing a patient.
/// </summary>
/// <remarks>
/// Folds that were dealt again for a grown table would show patients with models that trained on them. A copy of the table would
/// outlive the hospital's corrections and deletions.
/// </remarks>
/// <param name="Key">The key of the pseudonyms and stamps.</param>
/// <param name="Patients">The study's patients in ordinal order of their ids, including those who have withdrawn consent.</param>
/// <param name="Slides">The slides of the cohort, used or not.</param>
/// <param name="Draws">How each seed has divided the patients.</param>
internal sealed record Roster(byte[] Key, ImmutableArray<RosterPatient> Patients, ImmutableArray<RosterSlide> Slides,
    ImmutableArray<RosterDraw> Draws)
{
    /// <summary>Its name among the inputs of a job.</summary>
    public const string InputName = "roster.json";

    /// <summary>Gets the fingerprint of the cohort's files when it was made; empty in a simulation.</summary>
    public string Fingerprint { get; init; } = "";

    /// <summary>Reads a roster; null if the file does not exist.</summary>
    public static Roster? Read(string file) => JsonFile.Read<Roster>(file, JobFolder.Json);

    public void Write(string file) => DurableFile.Replace(file, stream => JsonSerializer.Serialize(stream, this, JobFolder.Json));

    /// <summary>Gets the pseudonym of a patient's id or of a slide's name.</summary>
    public string NameOf(string id) => PatientPseudonym.Of(Key, id);

    /// <summary>Counts the slides that are left out although their patient meets the criteria.</summary>
    public int CountLeftOut() => Slides.Count(slide => slide.Use is not (SlideUse.Used or SlideUse.PatientExcluded));

    /// <summary>Keeps the folds of an earlier roster's patients, because models may have been trained on the other folds.</summary>
    public Roster WithFoldsOf(Roster earlier) => this with
    {
        Draws = [.. Draws.Zip(earlier.Draws, (draw, before) =>
        {
            var known = before.Folds.ToDictionary(fold => earlier.Patients[fold.Key].Name, fold => fold.Value);
            int FoldOf(int place) => known.GetValueOrDefault(Patients[place].Name, draw.Folds[place]);
            return draw with { Folds = draw.Folds.Keys.ToImmutableSortedDictionary(place => place, FoldOf) };
        })],
    };

    /// <summary>Lists the signatures of the slides on which a seed's models were trained.</summary>
    public IEnumerable<string> ListTrainedSlides(ulong seed)
    {
        var trained = Draws.Where(draw => draw.Seed == seed).SelectMany(draw => draw.Train, (_, place) => Patients[place].Name).ToHashSet();
        return Slides.Where(slide => trained.Contains(slide.Patient)).Select(slide => slide.Signature).OfType<string>();
    }

    /// <summary>Removes a patient's stamp and slides. The place in the draws stays, so that nobody else moves.</summary>
    public Roster Without(string id)
    {
        var name = NameOf(id);
        return this with
        {
            Patients = [.. Patients.Select(patient => patient.Name == name ? patient with { Stamp = null } : patient)],
            Slides = Slides.RemoveAll(slide => slide.Patient == name),
        };
    }
}

/// <param name="Stamp">A keyed hash of the patient's values and outcome; null after a withdrawal.</param>
/// <param name="OtherNames">The pseudonyms of further ids under which the table has this patient's slides.</param>
internal sealed record RosterPatient(string Name, string? Stamp, ImmutableArray<string> OtherNames);

/// <param name="Reason">Why it is left out; empty if it is used.</param>
internal sealed record RosterSlide(string Name, string Patient, SlideUse Use, string Reason)
{
    /// <summary>Gets a hash of a sample of the bag's file; null unless the slide is used.</summary>
    public string? Stamp { get; init; }

    /// <summary>Gets the hash by which copies of the bag are found; null unless the slide is used, and has one.</summary>
    public string? Signature { get; init; }
}

/// <summary>How a seed has divided a hospital's patients. Each is given by its place among the study's patients.</summary>
internal sealed record RosterDraw
{
    public required ulong Seed { get; init; }

    public required ImmutableArray<int> Train { get; init; }

    public required ImmutableArray<int> Test { get; init; }

    /// <summary>Gets the test set beside a cross-validation.</summary>
    public required ImmutableArray<int> HeldOut { get; init; }

    /// <summary>Gets the training patients who only validate.</summary>
    public required ImmutableArray<int> Validation { get; init; }

    /// <summary>Gets the patients of exact sums.</summary>
    public required ImmutableArray<int> Summed { get; init; }

    /// <summary>Gets the fold of each patient of a cross-validation, from 0.</summary>
    public required ImmutableSortedDictionary<int, int> Folds { get; init; }

    public required double TestShare { get; init; }

    public required ImmutableArray<RosterExclusion> Excluded { get; init; }
}

/// <summary>Counts the patients of the tables whom a reason excludes.</summary>
internal sealed record RosterExclusion(string Reason, int Patients);
