namespace Lamella.Cli;

/// <summary><c>slides scan DIR</c>: checks every slide and estimates the cost of an extraction; writes nothing.</summary>
internal static class SlidesScanVerb
{
    public static Command Create()
    {
        var arguments = new SlideArguments();
        var json = new Option<bool>("--json") { Description = "Print the result as JSON." };
        var command = arguments.AddTo(new Command("scan", "Check every slide in a folder, and estimate time and disk space for an "
            + "extraction. Writes nothing."));
        command.Add(json);
        command.SetAction(async (parsed, cancellation) =>
        {
            var scan = await ConfinedWorker.RunAsync(arguments.Job(parsed), WorkerAnswers.Scan.Read, "slides",
                parsed.GetValue(arguments.Unconfined), cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(scan);
            else
                PrintScan(scan, parsed.GetRequiredValue(arguments.Folder));
            return SlideExitCode.Of(scan.Slides.SelectMany(slide => slide.Findings));
        });
        return command;
    }

    private static void PrintScan(SlideScan scan, string folder)
    {
        foreach (var slide in scan.Slides)
            SlideVerdictWriter.WriteSlide(slide.File, slide.Verdict, slide.Findings, Facts(slide));
        Console.WriteLine();
        SlideVerdictWriter.WriteFindings(Console.Out, scan.Slides.Select(slide => (slide.File, slide.Findings)));
        SlideVerdictWriter.WriteSkipped(scan.OtherFiles, scan.UnreadableFolders, scan.UnusedOverrides, scan.UnusedRegions);
        int Count(SlideVerdict verdict) => scan.Slides.Count(slide => slide.Verdict == verdict);
        SlideVerdictWriter.WritePatients(scan.Owners,
            scan.Slides.Where(slide => slide.Verdict != SlideVerdict.Refused).Select(slide => slide.Patient), "a usable slide");
        Console.WriteLine($"{Readable.Counted(scan.Slides.Count, "slide")} in {folder}: {Count(SlideVerdict.Ok)} ok, "
            + $"{Count(SlideVerdict.Warning)} usable with warning, {Count(SlideVerdict.Refused)} refused.");
        if (scan.Estimate is { Tiles: > 0 } estimate)
        {
            Console.WriteLine($"Extraction: {estimate.Tiles:N0} tiles, about {DurationText.Format(estimate.Time)} and "
                + $"{Readable.Bytes(estimate.Bytes)} on this machine (measured: reads {estimate.ReadRate:F0} tiles/s per thread, encodes "
                + $"{estimate.EncodeRate:F0} tiles/s on {estimate.EncodedOn}).");
        }
    }

    private static string Facts(ScannedSlide slide) => slide.Width == 0 ? ""
        : $"{slide.Format}, {slide.Width} x {slide.Height} px{(slide.Measures.MicronsPerPixel is { } mpp ? $", {mpp:0.###} um/px" : "")}, "
            + $"{slide.Measures.TissueSquareMillimetres ?? 0:0.##} mm2 tissue, "
            + $"{SlideVerdictWriter.Tiles(slide.Tiles, slide.Verdict == SlideVerdict.Refused ? 0 : slide.Measures.TilesFound ?? 0)}";
}
