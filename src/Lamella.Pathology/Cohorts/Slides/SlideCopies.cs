namespace Lamella.Pathology;

/// <summary>Finds slides with identical bags. A model would train on one of them, and be tested on the other.</summary>
/// <remarks>
/// File format, order of tiles and 16 or 32 bits make no difference. Copies of a bag with fewer than six different values go
/// unnoticed.
/// </remarks>
internal static class SlideCopies
{
    private const string CopyReason = "identical to another slide";
    private const string DisputeReason = "identical to a slide of a patient with another outcome";
    private const string SharedReason = "another patient has the same slide";
    private const string TwiceReason = "the patient is in the study under another id";

    /// <summary>Groups the items whose slides are identical, in their order. Only bags with equally many tiles are read.</summary>
    public static List<List<T>> Find<T>(IReadOnlyList<T> items, Func<T, StudySlide> slideOf)
    {
        var signatures = items.Select(item => slideOf(item).ReadSignature()).ToList();
        var suspects = Enumerable.Range(0, items.Count).GroupBy(i => signatures[i].Tiles).Where(same => same.Count() > 1)
            .SelectMany(same => same);
        var groups = suspects.GroupBy(i => signatures[i].Hash, i => items[i]);
        return [.. groups.Where(same => same.Key is not null && same.Count() > 1).Select(same => same.ToList())];
    }

    /// <summary>Lists the slides whose file two patients have, each with its mark. The extraction has refused the other's file.</summary>
    public static Dictionary<StudySlide, StudySlide> ListOfTwoPatients(List<StudySlide> used) =>
        used.Where(slide => slide.IsOfTwoPatients).ToDictionary(slide => slide, slide => slide.Mark(SlideUse.Copy, SharedReason));

    /// <summary>Gets whether a slide is left out because another new patient has it too.</summary>
    public static bool IsShared(StudySlide slide) => slide.Reason == SharedReason;

    /// <summary>
    /// Lets each slide count once. Ids with the same slide and outcome are taken for one patient, who stays under the first of them. If
    /// the outcomes differ or are unknown, nobody knows whose slide it is, and all lose it.
    /// </summary>
    /// <param name="slides">In ordinal order of their patients. Copies are marked in place.</param>
    /// <param name="outcomes">The outcome of each patient with a used slide; null for new patients.</param>
    /// <param name="isolatesPatients">Whether only the slides of one patient are compared.</param>
    /// <returns>For each further id of a patient, the id that stays.</returns>
    public static Dictionary<string, string> LeaveOut(List<StudySlide> slides, IReadOnlyDictionary<string, float>? outcomes,
        bool isolatesPatients)
    {
        var firstIds = new Dictionary<string, string>();
        var used = Enumerable.Range(0, slides.Count).Where(i => slides[i].IsUsed).ToList();
        var compared = used.GroupBy(i => isolatesPatients ? slides[i].Patient : "");
        foreach (var same in compared.SelectMany(some => Find([.. some], i => slides[i])))
        {
            var ids = same.ConvertAll(i => slides[i].Patient);
            var isDisputed = ids.Exists(id => id != ids[0] && (outcomes is null || outcomes[id] != outcomes[ids[0]]));
            var dispute = outcomes is null ? SharedReason : DisputeReason;
            foreach (var i in isDisputed ? same : same[1..])
                slides[i] = slides[i].Mark(SlideUse.Copy, isDisputed ? dispute : CopyReason);
            if (isDisputed)
                continue;

            // Other slides may already have joined some of these ids with further ones.
            var people = ids.Select(FindFirst).Distinct().Order(StringComparer.Ordinal).ToList();
            foreach (var id in people[1..])
                firstIds[id] = people[0];
        }

        foreach (var i in used.Where(i => slides[i].IsUsed && firstIds.ContainsKey(slides[i].Patient)))
            slides[i] = slides[i].Mark(SlideUse.Copy, TwiceReason);
        return firstIds.Keys.ToDictionary(id => id, FindFirst);

        string FindFirst(string id) => firstIds.TryGetValue(id, out var first) ? FindFirst(first) : id;
    }
}
