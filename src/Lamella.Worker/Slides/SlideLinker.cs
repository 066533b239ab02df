namespace Lamella.Worker;

/// <summary>Tries each way in which tables can name the slides of a folder, and takes the one that fits most of them.</summary>
internal static class SlideLinker
{
    /// <exception cref="LamellaException">The folder has no slides, a table is invalid, or no row has a slide.</exception>
    public static SlideLinks Link(LinksJob job, CancellationToken cancellation)
    {
        var slides = SlideSearch.List(job.Slides, cancellationToken: cancellation).Slides
            .Select(file => (File: file, Ids: SlideOpener.IdsOf(Path.Combine(job.Slides, file))))
            .ToList();
        var ways = job.Tables.Index().SelectMany(table => SlidePatients.ListWays(table.Item, job.SlideColumn),
            (table, way) => Try(way, table.Index)).ToList();

        // A column of slides also says which slides of a patient are meant. So ids in file names count only if no column fits half as well.
        static int Rate(SlideLinks links) => links.Linked.DistinctBy(slide => slide.Patient).Count() * (links.SlideColumn == "" ? 1 : 2);
        if (ways.MaxBy(Rate) is { Linked.IsEmpty: false } best)
            return best;

        var first = SlidePatients.Read(job.Tables[0], job.SlideColumn);
        var mismatch = first.CreateMismatchException(slides);
        var example = $"A slide is called '{PrintableText.Of(slides[0].File)}'.";
        throw new LamellaException(mismatch.Code, $"{mismatch.Fault} {example}", mismatch.Remedy);

        SlideLinks Try(SlidePatients way, int table)
        {
            var linked = new List<LinkedSlide>();
            var unlinked = new List<string>();
            foreach (var (file, ids) in slides)
            {
                if (way.Match(file, Path.Combine(job.Slides, file), ids) is { } match)
                    linked.Add(new LinkedSlide(file, match.Patient, match.Cell ?? Path.GetFileName(file)));
                else
                    unlinked.Add(file);
            }

            return new SlideLinks(table, way.SlideColumn ?? "", [.. linked], [.. unlinked]);
        }
    }
}
