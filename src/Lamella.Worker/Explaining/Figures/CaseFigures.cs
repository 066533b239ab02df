using System.Xml.Linq;

namespace Lamella.Worker;

/// <summary>
/// Writes the main model's heatmaps and decisive tiles as figures for a paper. Figures have only numbers. The list that says whose they
/// are lies outside their folder, so that it is not passed on with them.
/// </summary>
/// <param name="folder">The folder of the case book, whose pictures are used: no slide is opened again.</param>
internal sealed class CaseFigures(string folder)
{
    private const string Panel = $"{FigureFiles.FolderName}/decisive-tiles";

    private readonly List<(string Patient, CaseSlide Slide)> slides = [];
    private readonly List<PanelTile> tiles = [];

    /// <summary>Gets the name of the panel of tiles, without its extension; null if no tile has a picture.</summary>
    public string? PanelName => tiles.Count > 0 ? Panel : null;

    /// <summary>Adds a patient's slides and tiles.</summary>
    /// <returns>The same data, with the name of each slide's figure.</returns>
    public CaseData Add(string patient, CaseData data)
    {
        var named = data.Slides.Select(slide => AddSlide(patient, slide)).ToImmutableArray();
        var pictured = data.Top[0].Where(tile => tile.Picture is not null);
        tiles.AddRange(pictured.Select(tile => new PanelTile(patient, data.Slides[tile.Slide].Name, tile.Picture!, tile.Contribution,
            ScaleBar.GetMicronsAcross(data.Slides[tile.Slide]) * data.Slides[tile.Slide].Side)));
        return data with { Slides = named };
    }

    /// <summary>Writes the figures, and then the list of their patients.</summary>
    /// <param name="output">What a positive contribution speaks for.</param>
    /// <param name="range">Contribution at which colours end.</param>
    /// <returns>The names of the files; those of a figure have one name together.</returns>
    public List<string> Write(string output, double range, CancellationToken cancellation)
    {
        // The list of an earlier run would give these figures to other patients.
        var list = Path.Combine(folder, CaseBookFiles.FigurePatients);
        DurableFile.Delete(list);
        if (slides.Count == 0 && tiles.Count == 0)
            return [];

        // A passport supplies these words, and XML allows no control characters.
        var words = string.Concat(output.Where(letter => !char.IsControl(letter)));
        AllCores.ForEach(slides, shown =>
        {
            cancellation.ThrowIfCancellationRequested();
            Save(shown.Slide.Figure!, new HeatmapFigure(shown.Slide, range).Draw(folder, words));
        });
        List<string> names = [CaseBookFiles.FigurePatients, .. slides.Select(shown => shown.Slide.Figure!)];
        var rows = slides.ConvertAll(shown => ToRow(shown.Slide.Figure!, tile: null, shown.Patient, shown.Slide.Name));
        if (tiles.Count > 0)
        {
            var panel = new TilePanel(tiles);
            Save(Panel, panel.Draw(folder, words));
            names.Add(Panel);
            rows.AddRange(panel.Shown.Select((tile, place) => ToRow(Panel, place + 1, tile.Patient, tile.Slide)));
        }

        DurableFile.ReplaceText(list, "figure,tile,patient,slide\n" + string.Concat(rows));
        return names;
    }

    private static string ToRow(string figure, int? tile, string patient, string slide) =>
        $"{Path.GetFileName(figure)},{tile},{CsvCell.Write(patient)},{CsvCell.Write(slide)}\n";

    private CaseSlide AddSlide(string patient, CaseSlide slide)
    {
        if (slide.Folder is null || !slide.HasPlaces || slide.X.Length == 0)
            return slide;

        // The end of the colours is known only after the last patient. Until then, only the main model's map stays in memory.
        var named = slide with { Figure = $"{FigureFiles.FolderName}/heatmap-{slides.Count + 1:00}" };
        slides.Add((patient, named with { Contributions = [slide.Contributions[0]], Attention = [] }));
        return named;
    }

    private void Save(string name, XElement plot) => FigureFiles.WriteAs(folder, name, Html.Figure(plot));
}
