namespace Lamella.Cli;

/// <summary><c>slides inspect FILE</c>: shows format, levels, resolution, verdict, and metadata that may identify a person.</summary>
internal static class SlidesInspectVerb
{
    public static Command Create()
    {
        var file = new Argument<string>("file") { Description = "A slide." };
        var mpp = new Option<double?>("--mpp") { Description = "Micrometres per pixel, if the file does not state it." };
        var json = new Option<bool>("--json") { Description = "Print the result as JSON." };
        var unconfined = ConfinedWorker.CreateOption();
        var command = new Command("inspect", "Check a slide, and list metadata that may identify a "
            + "person (without values).") { file, mpp, json, unconfined };
        command.SetAction(async (parsed, cancellation) =>
        {
            var path = parsed.GetRequiredValue(file);
            if (!File.Exists(path))
                throw new LamellaException(ErrorCodes.FileMissing, $"The slide '{path}' does not exist.",
                    Directory.Exists(path) ? "This is a folder. To check all its slides: ./lamella slides scan FOLDER" : "Check the path.");
            if (SlideArguments.IsDicomDir(path))
                throw new LamellaException(ErrorCodes.UsageWrong, $"'{path}' is a list of slides, not a slide.",
                    $"To check all slides in it: ./lamella slides scan {ShellWord.Quote(path)}");
            var inspection = await ConfinedWorker.AskAsync(new InspectJob(Path.GetFullPath(path), parsed.GetValue(mpp)),
                WorkerAnswers.Inspection, "slides", parsed.GetValue(unconfined), cancellation);
            if (parsed.GetValue(json))
                VerbJson.Write(inspection);
            else
                Print(inspection);
            return SlideExitCode.Of(inspection.Slide.Findings);
        });
        return command;
    }

    private static void Print(SlideInspection inspection)
    {
        var slide = inspection.Slide;
        SlideVerdictWriter.WriteSlide(slide.File, slide.Verdict, slide.Findings);
        foreach (var finding in slide.Findings)
            Console.WriteLine($"    {finding.Code}: {finding.Words}");
        if (slide.Width == 0)
            return;
        Console.WriteLine($"Format      {slide.Format}, {slide.Width} x {slide.Height} px");
        Console.WriteLine($"Resolution  {Words(inspection.Resolution, slide)}");
        if (slide.Measures.Magnification is { } magnification)
            Console.WriteLine($"Objective   {magnification:0.##}x, as the file states");
        if (slide.Measures.HasColourProfile is true)
            Console.WriteLine("Colours     The file has an ICC colour profile. Lamella reads RGB pixels as stored, without it.");
        Console.WriteLine("Levels      "
            + string.Join(", ", inspection.Levels.Select(level => $"{level.Width} x {level.Height} (1/{level.ScaleX:0.##})")));
        Console.WriteLine($"Tissue      {slide.Measures.TissueSquareMillimetres ?? 0:0.##} mm2 in "
            + $"{Readable.Counted(slide.Measures.Cuts, "cut")}; {Readable.Counted(slide.Tiles, "tile")} of 112 um");
        if (slide.Measures.Stain is { } stain)
            Console.WriteLine($"Stain       {stain}");
        Console.WriteLine(inspection.Identifying.Count == 0 ? "Identifying none found" : "Identifying (kind and location only; bags and "
            + "reports contain none of it)");
        foreach (var matter in inspection.Identifying.GroupBy(matter => matter.Kind))
            Console.WriteLine($"    {Kind(matter.Key)}: {string.Join(", ", matter.Select(m => m.Where))}");
    }

    private static string Words(Resolution? resolution, ScannedSlide slide) => resolution switch
    {
        { Source: ResolutionSource.Vendor } r => Number(r, "from the scanner"),
        { Source: ResolutionSource.TiffTags } r => Number(r, "from the TIFF tags"),
        { } r => Number(r, "from --mpp"),
        null => slide.Measures.MicronsPerPixel is null ? "unknown; add --mpp or --overrides" : "",
    };

    private static string Number(Resolution r, string source) => $"{r.X:0.####} x {r.Y:0.####} um/px, {source}";

    private static string Kind(IdentifyingKind kind) => kind switch
    {
        IdentifyingKind.LabelImage => "photo of the label",
        IdentifyingKind.MacroImage => "photo of the whole slide",
        IdentifyingKind.OtherImage => "other image",
        IdentifyingKind.Date => "date or time",
        IdentifyingKind.Identifier => "number or code",
        IdentifyingKind.Person => "person",
        IdentifyingKind.Device => "device",
        IdentifyingKind.FreeText => "free text",
        _ => "file name",
    };
}
