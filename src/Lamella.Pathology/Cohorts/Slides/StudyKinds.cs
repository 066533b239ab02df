namespace Lamella.Pathology;

/// <summary>Finds the stain and the specimen that a study is about, if these are not the routine ones.</summary>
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

    /// <summary>Finds the one marker that most patients have a slide of, if too few have a routine one; null for none.</summary>
    public static string? FindStain(List<SlideName> names)
    {
        var patients = names.GroupBy(name => name.Slide.Patient, name => name.FindMarker()).ToList();
        if (SlideColumns.IsUsualKind(patients.Count(markers => markers.Contains(null)), patients.Count))
            return null;

        var counts = patients.SelectMany(markers => markers.OfType<string>().Distinct()).CountBy(marker => marker);
        return counts.Where(count => SlideColumns.IsUsualKind(count.Value, patients.Count)).ToList() is [var only] ? only.Key : null;
    }
}
