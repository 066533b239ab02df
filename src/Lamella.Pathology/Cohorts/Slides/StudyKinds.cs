namespace Lamella.Pathology;

/// <summary>Finds the stain and the specimen that a study is about, and the slides that a standard shows to be of another.</summary>
internal static class StudyKinds
{
    /// <summary>Lists the kinds that a protocol's criteria ask for, or that its map states for all slides.</summary>
    public static List<SpecimenKind> ListWanted(StudyProtocol protocol, SiteMap map)
    {
        var ofSlides = (protocol.Include ?? []).Where(criterion => SlideColumns.DescribesSlides(criterion.Variable));
        var choices = ofSlides.Select(criterion => criterion.Codes ?? []).Where(codes => !codes.IsEmpty).ToList();
        if (map.Always?.GetValueOrDefault(SpecimenKind.Column) is { } stated)
            choices.Add([stated]);
        return [.. SpecimenKind.All.Where(kind => choices.Exists(codes => codes.All(kind.IsStatedBy)))];
    }

    /// <summary>Finds the kind of specimen that all names state; null for none.</summary>
    public static SpecimenKind? FindSpecimen(List<SlideName> names) =>
        SpecimenKind.All.LastOrDefault(kind => names.Count > 0 && names.TrueForAll(name => name.States(kind)));

    /// <summary>Finds the one marker that all names state; null for none.</summary>
    public static string? FindStain(List<SlideName> names) =>
        names.Select(name => name.FindMarker()).Distinct().ToList() is [var only] ? only : null;

    /// <summary>Lists the slides that their <see cref="SampleCodes"/> leave out, each with its mark.</summary>
    /// <param name="wanted">The kinds that the study is about.</param>
    public static Dictionary<StudySlide, StudySlide> ListCodedOthers(IEnumerable<StudySlide> used, List<SpecimenKind> wanted)
    {
        var names = used.Select(slide => new SlideName(slide)).ToList();
        var marks = new Dictionary<StudySlide, StudySlide>();
        foreach (var kind in SpecimenKind.All)
        {
            var isWanted = wanted.Contains(kind);
            var patients = names.GroupBy(name => name.Slide.Patient).ToList();
            var isMixed = patients.Exists(own => own.DistinctBy(name => name.IsCodedAs(kind)).Count() > 1);

            // If many patients have only the other kind, the study may be about that, so the inventory asks.
            if (!isMixed || !SlideColumns.IsUsualKind(patients.Count(own => !own.All(IsOther)), patients.Count))
                continue;

            var reason = $"{(isWanted ? "other than " : "")}{kind.Name}, by the barcode or DICOM's codes";
            foreach (var slide in names.Where(IsOther).Select(name => name.Slide))
                marks[slide] = slide.Mark(SlideUse.NotSelected, reason);
            names.RemoveAll(IsOther);

            bool IsOther(SlideName name) =>
                isWanted ? name.Slide is { CodedAs.Length: > 0, ChosenAs.Length: 0 } && !name.States(kind) : name.IsCodedAs(kind);
        }

        return marks;
    }
}
