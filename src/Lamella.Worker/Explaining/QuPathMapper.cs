namespace Lamella.Worker;

/// <summary>Makes the map for QuPath of each of a patient's slides. It opens no slide.</summary>
internal sealed class QuPathMapper(SlideFiles files, ExplainedOutcome outcome, ICasePictures book)
{
    public void Add(FeatureBag tiles, float[] contributions)
    {
        foreach (var (slide, name) in tiles.SlideNames.Index())
        {
            var own = CaseDescriber.ListTiles(tiles, slide);
            if (files.Find(name) is not { } record || own.Length == 0 || tiles.Coordinates is null)
                continue;

            var corner = files.ScannedAreaOf(name) is { } area ? (area.X, area.Y) : default;
            var places = CaseDescriber.PlacesOf(tiles, own, files.SideOf(tiles, slide));
            var placed = own.Zip(places, (tile, at) => (at.X - corner.X, at.Y - corner.Y, (double)contributions[tile] * tiles.Count));
            var ranked = Enumerable.Range(0, own.Length).OrderByDescending(tile => contributions[own[tile]]).ToList();
            var decisive = ranked.Take(CaseDescriber.TopTiles).Union(ranked.TakeLast(CaseDescriber.TopTiles));
            book.AddMap(record, new QuPathMap(files.ExtentOf(tiles, slide), outcome.Output, [.. placed], [.. decisive]));
        }
    }
}
