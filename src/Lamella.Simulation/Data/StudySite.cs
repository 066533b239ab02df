namespace Lamella.Simulation;

/// <summary>A site of a simulated study for one seed: its data, and its patients scaled with the sums of all sites.</summary>
/// <param name="Cohort">The patients as read from the tables.</param>
internal sealed record StudySite(Cohort Cohort, SiteData Data, SiteExamples Patients)
{
    public SiteSpec Site => Data.Site;

    /// <summary>Gets what was excluded, and why.</summary>
    public ImmutableArray<string> Notes => Data.Notes;

    /// <summary>Gets the training patients; empty at an external site.</summary>
    public IReadOnlyList<Example> Train => Patients.Train;

    /// <summary>Gets the validation set of early stopping.</summary>
    public IReadOnlyList<Example> Validation => Patients.Validation;

    /// <summary>Gets the test patients.</summary>
    public IReadOnlyList<Example> Test => Patients.Test;
}
