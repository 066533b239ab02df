namespace Lamella.Demo;

/// <summary>
/// Generates four fictional hospitals: painted H&amp;E-like slides with lesions, each hospital with its own stain and table format, and an
/// outcome that depends on the share of lesion or on a focal pattern. The data say nothing about real patients. The same options give the
/// same data.
/// </summary>
internal static class SyntheticConsortium
{
    /// <summary>Class of lesion outlines in the truth files.</summary>
    public const string LesionClass = TruthFile.ClassName;

    /// <summary>Resolution of the slides in um/px.</summary>
    public const double MicronsPerPixel = 1;

    private const string Mark = "synthetic.txt";
    private const double TissueShare = 0.5;

    /// <summary>Writes <c>{folder}/{site}/</c> for four hospitals. Existing data with the same options are kept.</summary>
    /// <param name="folder">A new or empty folder, or one written with the same options.</param>
    /// <param name="options">The amount of data.</param>
    /// <param name="progress">Receives the completed share, 0 to 1.</param>
    /// <exception cref="LamellaException">The folder contains other files.</exception>
    public static IReadOnlyList<SyntheticSite> Write(string folder, SyntheticOptions options, IProgress<double>? progress = null,
        CancellationToken cancellationToken = default)
    {
        var mark = MarkOf(options);
        var markFile = Path.Combine(folder, Mark);
        var sites = HospitalProfile.All
            .Select(hospital => new SyntheticSite(hospital.Id, hospital.Name, Path.Combine(folder, hospital.Id), options.PatientsPerSite,
                hospital.Table.Slide, hospital.Table.Patient))
            .ToArray();
        if (File.Exists(markFile) ? File.ReadAllText(markFile) != mark
            : Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{folder}' contains other files.", "Choose a new or empty folder.");
        Directory.CreateDirectory(folder);
        File.WriteAllText(markFile, mark);
        var done = 0;
        var total = sites.Sum(site => site.Patients);
        foreach (var (hospital, site) in HospitalProfile.All.Zip(sites))
        {
            // A hospital's folder appears only when it is complete.
            if (!Directory.Exists(site.Folder))
                WriteSite(hospital, site, options, () => progress?.Report(Interlocked.Increment(ref done) / (double)total),
                    cancellationToken);
        }

        progress?.Report(1);
        return sites;
    }

    /// <summary>Gets the plans from which a hospital's slides are painted, by the patient's id.</summary>
    internal static Dictionary<string, TissuePlan> ListPlans(SyntheticOptions options, string site)
    {
        var hospital = HospitalProfile.All.First(profile => profile.Id == site);
        var patients = Enumerable.Range(0, options.PatientsPerSite).Select(number => SyntheticPatient.Draw(options, hospital, number));
        return patients.Index().ToDictionary(entry => entry.Item.Id, entry => Plan(options, hospital, entry.Item, entry.Index, out _));
    }

    /// <param name="stream">The slide's random stream, after the draws of the plan.</param>
    private static TissuePlan Plan(SyntheticOptions options, HospitalProfile hospital, SyntheticPatient patient, int number,
        out RandomStream stream)
    {
        stream = new RandomStream(options.Seed, hospital.Id + "/slides", Purposes.Synthetic, (ulong)number);
        var width = (int)(options.SlideWidth * (0.85 + (0.3 * stream.NextDouble())));
        var plan = TissuePlan.Draw(ref stream, width, width * 4 / 5, TissueShare, patient.LesionShare);
        return options.HasFocalPattern ? plan.WithFocalPattern(patient.HasFocus) : plan;
    }

    private static void WriteSite(HospitalProfile hospital, SyntheticSite site, SyntheticOptions options, Action slideDone,
        CancellationToken cancellationToken)
    {
        var partial = site with { Folder = site.Folder + ".partial" };
        if (Directory.Exists(partial.Folder))
            Directory.Delete(partial.Folder, recursive: true);
        Directory.CreateDirectory(partial.Folder);
        var patients = Enumerable.Range(0, site.Patients).Select(number => SyntheticPatient.Draw(options, hospital, number)).ToArray();
        ParallelWork.For(patients.Length, options.Threads, number =>
        {
            PaintSlide(partial, options, hospital, patients[number], number, cancellationToken);
            slideDone();
        }, cancellationToken);

        ClinicalTable.Write(partial.ClinicalFile, hospital.Table, patients);
        File.WriteAllText(Path.Combine(partial.Folder, "map.yaml"), ClinicalTable.Map(hospital.Table));
        Directory.Move(partial.Folder, site.Folder);
    }

    private static void PaintSlide(SyntheticSite site, SyntheticOptions options, HospitalProfile hospital, SyntheticPatient patient,
        int number, CancellationToken cancellationToken)
    {
        var plan = Plan(options, hospital, patient, number, out var stream);
        var slide = new BuiltSlide(Path.Combine(site.SlideFolder, patient.Slide + ".tif"),
            Path.Combine(site.TruthFolder, patient.Slide + ".geojson"), patient.Id, Positive: true);

        PaintedSlideBuilder.Paint(slide, hospital.WithStainOf(ref stream, SyntheticOptions.StainVariation, patient.Response), plan,
            new PyramidOptions { MicronsPerPixel = MicronsPerPixel, Levels = LevelsOf(plan.Width) }, MicronsPerPixel, cancellationToken);
    }

    /// <summary>Gets the number of levels; small slides need one only, which makes them faster to write and to check.</summary>
    private static int? LevelsOf(int width) => width <= 2048 ? 1 : null;

    private static string MarkOf(SyntheticOptions options) =>
        $"Generated slides and patients: no real person, no real tissue.\nversion 5, seed {options.Seed}, {options.PatientsPerSite} "
            + $"patients a site, slides {options.SlideWidth} px wide, label noise {SyntheticOptions.LabelNoise:R}, stain variation "
            + $"{SyntheticOptions.StainVariation:R}{(options.HasFocalPattern ? ", focal pattern" : "")}\n";
}
