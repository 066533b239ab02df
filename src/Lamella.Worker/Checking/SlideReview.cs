namespace Lamella.Worker;

/// <summary>Finds what a model could learn from the slides of some hospitals instead of the disease.</summary>
internal sealed class SlideReview(StudyProtocol protocol, IEnumerable<Cohort> cohorts)
{
    private readonly List<CohortTraits> hospitals = protocol.Inputs.Bags is null ? [] : [.. cohorts.Select(own => new CohortTraits(own))];

    public List<SlideShortcut> FindShortcuts() => ShortcutCheck.Find(protocol.Task, hospitals.ConvertAll(hospital => hospital.Measure()));

    /// <summary>Lists the signs that bags of other programs were made in different ways, within hospitals or between them.</summary>
    public List<string> CompareBags() => ForeignComparison.ListWarnings(hospitals.SelectMany(hospital => hospital.Bags));

    public IEnumerable<string> ListWarnings() => FindShortcuts().Select(SlideShortcutText.ForCheck).Concat(CompareBags());

    /// <summary>Counts the outlined slides, and says what could not be tried.</summary>
    public IEnumerable<string> ListNotes()
    {
        var outlined = hospitals.Sum(hospital => hospital.OutlinedCount);
        if (outlined > 0)
            yield return $"Outlines choose the tissue of {Readable.Counted(outlined, "slide")}.";

        if (hospitals.Exists(hospital => hospital.HasEarlierTissueRule))
            yield return EarlierTissueRule.Advice;

        var unlisted = hospitals.Sum(hospital => hospital.UnlistedCount);
        if (unlisted > 0)
            yield return $"Not checked for artefacts or scanners: {Readable.Counted(unlisted, "bag")} without a store's catalogue.";

        var unknown = hospitals.Sum(hospital => hospital.UnknownOutlineCount);
        if (unknown > 0)
        {
            yield return $"Not checked for outlines: {Readable.Counted(unknown, "slide")} from 0.4.0 or earlier. Repeat their extraction "
                + "with the same options, which encodes nothing again.";
        }
    }
}
