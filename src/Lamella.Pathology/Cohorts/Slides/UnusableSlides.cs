namespace Lamella.Pathology;

/// <summary>Finds the slides whose features are empty, damaged or constant.</summary>
internal static class UnusableSlides
{
    private const string Damaged = "empty or damaged features", Constant = "constant features, as after a failed extraction";

    /// <summary>Lists the slides to leave out, each with its mark.</summary>
    /// <param name="readsValues">Whether the whole bags are read, and not only their headers.</param>
    /// <param name="problems">Receives an error if no slide is usable.</param>
    public static Dictionary<StudySlide, StudySlide> List(List<StudySlide> used, bool readsValues, CohortProblems problems)
    {
        var reasons = AllCores.Select(used, slide => FindReason(slide.ReadSignature(), readsValues));
        var marks = new Dictionary<StudySlide, StudySlide>();
        foreach (var (slide, reason) in used.Zip(reasons))
        {
            if (reason is not null)
                marks[slide] = slide.Mark(SlideUse.Unusable, reason);
        }

        if (used.Count > 0 && used.TrueForAll(marks.ContainsKey))
            problems.Add(DescribeNoneLeft(used[0], readsValues));
        return marks;
    }

    /// <summary>Lists the few slides whose tiles are all the same. If most are so, one vector was repeated on purpose.</summary>
    public static Dictionary<StudySlide, StudySlide> ListWithEqualTiles(List<StudySlide> used)
    {
        var equal = used.FindAll(slide => slide.ReadSignature().Profile is { HasEqualTiles: true });
        return 2 * equal.Count < used.Count ? equal.ToDictionary(slide => slide, slide => slide.Mark(SlideUse.Unusable, Constant)) : [];
    }

    private static string? FindReason(BagSignature bag, bool readsValues)
    {
        if (FindDamage(bag, readsValues) is not null)
            return Damaged;
        return readsValues && bag.Profile is { IsConstant: true } ? Constant : null;
    }

    /// <summary>A missing bag, another contract or a failing disk is an error of the whole study, which it reports later.</summary>
    private static LamellaException? FindDamage(BagSignature bag, bool readsValues)
    {
        var fault = bag.HeaderFault ?? (readsValues ? bag.Profile?.Fault : null);
        var isOfMachine = fault?.InnerException is OutOfMemoryException or (IOException and not EndOfStreamException);
        return fault?.Code is ErrorCodes.BagCorrupt or ErrorCodes.FeatureNotFinite && !isOfMachine ? fault : null;
    }

    private static LamellaException DescribeNoneLeft(StudySlide example, bool readsValues)
    {
        const string NoneLeft = "No slide has usable features.";
        if (FindDamage(example.ReadSignature(), readsValues) is { } fault)
            return new LamellaException(fault.Code, $"{NoneLeft} {fault.Fault}", fault.Remedy);
        return new LamellaException(ErrorCodes.BagCorrupt, $"{NoneLeft} '{example.BagFile}' has {Constant}.", "Extract the slides again.");
    }
}
