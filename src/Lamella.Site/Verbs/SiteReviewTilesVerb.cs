using System.CommandLine;

namespace Lamella.Site;

/// <summary>
/// <c>site review-tiles send FOLDER STUDY DIR</c>: shows how many decisive tiles have which tissue, and signs the counts after a
/// confirmation at the terminal; the site may be stopped.
/// </summary>
internal static class SiteReviewTilesVerb
{
    public static Command Create()
    {
        var (folder, study) = (SiteVerb.Folder(), SiteVerb.Study());
        var tiles = new Argument<string>("tiles") { Description = "Folder of 'review-tiles make', with the readers' answers." };
        var yes = new Option<bool>("--yes") { Description = "Do not ask before signing." };
        var send = new Command("send",
            "Send the counts of each kind of tissue to the study. Shows them, and asks before it signs.") { folder, study, tiles, yes };
        send.SetAction(async (parsed, cancellation) =>
        {
            var (place, output) = (parsed.GetRequiredValue(folder), parsed.InvocationConfiguration.Output);
            var (hash, name) = await SiteVerb.FindStudyAsync(place, parsed.GetRequiredValue(study), cancellation);
            var reading = new TileReviewFolder(parsed.GetRequiredValue(tiles)).Read();
            var request = new TileCountsRequest(hash, reading.Key, reading.Readers);
            var release = await SiteVerb.DoAsync(place, "tile-counts", request, people => people.GetTileCountsAsync(request), cancellation);
            Write(release.Counts, output);
            if (release.IsSent)
            {
                output.WriteLine($"This hospital has sent these counts to {name} before. A study gets them once.");
                return 0;
            }

            output.WriteLine("The counts stay in the ledger permanently, and every hospital has a copy. No image leaves.");
            if (!parsed.GetValue(yes) && !SiteVerb.Confirms("Sign and send them?", output))
            {
                output.WriteLine("Nothing was signed. Without a terminal, add --yes.");
                return 1;
            }

            var seen = request with { Seen = release.Counts };
            await SiteVerb.DoAsync(place, "tile-releases", seen, people => people.SendTileCountsAsync(seen, Environment.UserName),
                cancellation);
            output.WriteLine($"Signed for {name}.");
            return 0;
        });
        return new Command("review-tiles", "Send the results of this hospital's blinded tile review.")
        {
            send
        };
    }

    private static void Write(TileCounts counts, TextWriter output)
    {
        output.WriteLine($"Tiles of at least {counts.Patients} patients, {counts.Readers} {(counts.Readers == 1 ? "reader" : "readers")}"
            + (counts.Kappa is { } kappa ? $", kappa {kappa:0.00}" : ""));
        var width = counts.Categories.Max(c => c.Name.Length);
        output.WriteLine($"  {"tissue".PadRight(width)}  {"raise",7}  {"lower",7}  {"random",7}");
        foreach (var category in counts.Categories)
            output.WriteLine($"  {category.Name.PadRight(width)}  {category.For,7}  {category.Against,7}  {category.Random,7}");
        output.WriteLine("Counts that rest on few patients are rounded, so they can differ from those of 'review-tiles stats'.");
        if (counts.Proposals is { } proposals)
            output.WriteLine($"Proposed patterns, which must name no patient:  {string.Join("; ", proposals)}");
    }
}
