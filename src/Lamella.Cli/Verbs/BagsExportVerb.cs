namespace Lamella.Cli;

/// <summary><c>bags export STORE --as PROGRAM --out DIR</c>: writes bags for other programs.</summary>
internal static class BagsExportVerb
{
    public static Command Create()
    {
        var store = new Argument<string>("store") { Description = "The store that 'slides extract' wrote." };
        var program = new Option<BagLayout>("--as") { Description = "The program that will read them.", Required = true };
        program.AcceptOnlyFromAmong("clam", "trident", "stamp");
        var output = new Option<string>("--out") { Description = "Folder for the bags.", Required = true };
        var command = new Command("export", "Write the bags of a store for CLAM, TRIDENT or STAMP.") { store, program, output };
        command.SetAction(parsed =>
        {
            var folder = parsed.GetRequiredValue(output);
            using var opened = SlideStore.OpenForReading(parsed.GetRequiredValue(store));
            var count = BagExport.Run(opened, parsed.GetRequiredValue(program), folder);
            Console.WriteLine($"Wrote {count} bags to {folder}.");
            foreach (var slide in opened.Catalogue.Slides().Where(s => s.BagSha256.Length > 0 && s.Measures.PixelAspect is < 0.99 or > 1.01
                && parsed.GetRequiredValue(program) != BagLayout.Stamp))
            {
                Console.WriteLine($"The slide {slide.Slide} has pixels that are not square: in its pixels, a tile is "
                    + $"{slide.Measures.PixelAspect:0.##} times as high as wide. The features and corners are correct, but CLAM and "
                    + "TRIDENT draw square tiles. For heatmaps, use --as stamp.");
            }

            Console.WriteLine(opened.Catalogue.Slides().Count(s => s.BagSha256.Length > 0 && s.Patient.Length == 0) is > 0 and var unlinked
                ? $"{unlinked} of them have no patient. To list them in the store's 'slides.csv', repeat 'slides extract' with --table."
                : "The store's 'slides.csv' names the patient of each.");
        });
        return command;
    }
}
