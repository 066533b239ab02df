namespace Lamella.Bench;

/// <summary>Each group that is large enough has curves of its own, held-out groups too.</summary>
internal sealed class CurveRule : IShapeRule
{
    /// <summary>A curve needs three ranges of about 20 patients.</summary>
    private const int EnoughPatients = 60;

    /// <summary>So many patients of the rarer outcome, or so many events, stand out from the noise.</summary>
    private const int EnoughInformative = 25;

    public IEnumerable<string> Judge(StudyTrail trail)
    {
        // An earlier policy does not allow the totals, from which curves are drawn.
        foreach (var results in trail.ReadAllResults())
        {
            foreach (var group in StatedFigure.Groups)
            {
                var rows = results.SelectGroup(group);
                if (rows.Count < EnoughPatients || results.CountInformative(rows) < EnoughInformative)
                    continue;
                var prefix = group == StatedFigure.Overall ? "" : $"{group}-";
                foreach (var curve in ListCurves(trail.Shape))
                {
                    if (!File.Exists(Path.Combine(results.FullName, "figures", $"{prefix}{curve}.svg")))
                        yield return $"The {rows.Count} patients ({group}) have no figure '{curve}'.";
                }
            }
        }
    }

    private static string[] ListCurves(StudyShape shape)
    {
        // The guarantee pays for no curves.
        if (shape.Has(Trait.Privacy))
            return [];
        if (shape.Has(Trait.Survival))
            return ["survival"];
        return shape.Has(Trait.Binary) ? ["roc", "calibration"] : [];
    }
}
