namespace Lamella.Coordinator.Console;

/// <summary>Says which study descends from which.</summary>
/// <param name="studies">All studies, the oldest first.</param>
internal sealed class StudyLineage(IReadOnlyList<ListedStudy> studies)
{
    public ListedStudy? Find(string? hash) => studies.FirstOrDefault(listed => listed.Study.Study == hash);

    /// <summary>Lists each first study with its descendants. The family with the newest study comes first.</summary>
    public List<List<ListedStudy>> ListFamilies() =>
    [
        .. studies.Where(listed => listed.Parent is null).Select(first => ListWithDescendants(first).ToList())
            .OrderByDescending(family => family.Max(listed => listed.Proposed)),
    ];

    /// <summary>Finds the test of the earlier model that was proposed with an update, or in place of a cancelled one.</summary>
    public ListedStudy? FindTest(ListedStudy update) => studies
        .Where(listed => listed.Descent == Descent.TestOnNewPatients && listed.Parent == update.Parent)
        .FirstOrDefault(test => test.Proposed >= update.Proposed && test.Study.Status is not (StudyStatus.Cancelled or StudyStatus.Failed));

    /// <summary>Says how a study follows from another; null if it does not.</summary>
    public string? Describe(ListedStudy listed)
    {
        var parent = Find(listed.Parent) is { } earlier ? $"“{earlier.Progress.Title}”" : "a model from elsewhere";
        return listed.Descent switch
        {
            Descent.Update => $"Retraining of {parent}",
            Descent.TestOnNewPatients => $"Test of {parent} on new patients",
            Descent.Validation => $"External validation of {parent}",
            Descent.FurtherTraining => $"Further training of {parent}",
            _ => null,
        };
    }

    private IEnumerable<ListedStudy> ListWithDescendants(ListedStudy parent) =>
        studies.Where(listed => listed.Parent == parent.Study.Study).SelectMany(ListWithDescendants).Prepend(parent);
}
