using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>The methods and the checklist say what the bench did: where the study ran, with whom, and what it changed afterwards.</summary>
internal sealed class MethodsRule : IShapeRule
{
    /// <summary>The hospitals of a later validation.</summary>
    private const int Validating = 2;

    private const string InAdvance = "beforehand|in advance|pre-?specified|fixed before";

    public IEnumerable<string> Judge(StudyTrail trail) =>
        ListCourses(trail).SelectMany(course => Judge(course, trail).Select(fault => $"{Path.GetFileName(course.Folder)}: {fault}"));

    /// <summary>Lists what was done for each report that the study has left.</summary>
    public static IEnumerable<Course> ListCourses(StudyTrail trail)
    {
        // A hospital without an eligible patient takes no part.
        var eligible = trail.Patients.Where(patient => patient.IsEligible && !IsSaidToBeLeftOut(patient, trail));
        var all = eligible.Select(patient => patient.Hospital).Distinct().Except([ShapedHospital.Unwanted]).ToList();
        var ofStudy = trail.Shape.Has(Trait.LaterValidation) ? all.Count - Validating : all.Count;
        var isReal = trail.Shape.Has(Trait.Processes);
        Course[] courses =
        [
            new(trail.Results, ofStudy, IsReal: isReal, IsFirst: isReal),
            new(trail.Validation, Validating, IsReal: false, IsFirst: false) { IsTest = true },
            new(trail.Rejected, ofStudy, IsReal: true, IsFirst: true),
            new(trail.FirstPilot, Hospitals: null, IsReal: false, IsFirst: true),
            new(trail.EditedPilot, Hospitals: null, IsReal: false, IsFirst: false) { IsEdited = true },
        ];
        return courses.Where(course => File.Exists(Path.Combine(course.Folder, "tripod-ai.md")));
    }

    /// <summary>A hospital that is too small to train can only test, and only with the patients whom its table marks for that.</summary>
    private static bool IsSaidToBeLeftOut(KnownPatient patient, StudyTrail trail)
    {
        var notice = $@"marked for training at [^.]*\b{patient.Hospital}\b[^.]* are left out";
        return patient.Mark != "test" && trail.Commands.Any(command => command.Is("study new") && Regex.IsMatch(command.Output, notice));
    }

    private static IEnumerable<string> Judge(Course course, StudyTrail trail)
    {
        var report = new ReportPage(Path.Combine(course.Folder, "report.html"));
        var methods = report.ReadSection("methods");
        var checklist = ReportPage.Normalise(File.ReadAllText(Path.Combine(course.Folder, "tripod-ai.md")));

        // Where it ran
        if (Regex.IsMatch(methods, "(?i)simulated|one computer") == course.IsReal)
            yield return "The methods are wrong about whether one computer had all data.";
        if (!course.IsReal && Regex.IsMatch(methods, "The hospitals (trained|tested)|They exchanged|The coordinator saw"))
            yield return "The methods describe a simulation as work between hospitals.";
        if (checklist.Contains("approval by each hospital") != course.IsReal)
            yield return "The checklist is wrong about the hospitals' approvals.";
        if (course.IsTest == !methods.Contains("nothing was trained") || (course.IsTest && report.Text.Contains("It was fitted")))
            yield return "The report is wrong about whether a model was trained.";

        // What was fixed when
        var claimsTiming = Regex.IsMatch($"{report.Text} {checklist}", InAdvance);
        if (claimsTiming != course.IsFirst)
            yield return "The report or the checklist is wrong about whether the protocol came first.";
        foreach (var text in new[] { methods, checklist })
        {
            if (Regex.IsMatch(text, "After a result had been seen, the primary model") != course.IsEdited)
                yield return "The methods or the checklist are wrong about a later change.";
        }

        if (course.Hospitals is { } hospitals)
        {
            foreach (var fault in JudgeHospitals(hospitals, report, checklist, course.Folder == trail.Rejected))
                yield return fault;
        }

        var hasHeldOut = report.Figures.Exists(figure => figure.Scope is StatedFigure.External or StatedFigure.TestSet);
        if (hasHeldOut && checklist.Contains("Not applicable: in the cross-validation"))
            yield return "The checklist overlooks the held-out patients.";

        var isConfirmed = report.Summary.Answers.Exists(answer => Regex.IsMatch(answer, "^Yes: the slide.*, also "));
        if (isConfirmed && !report.FindAnswer("slides add")!.Contains("The slides improve the prediction there."))
            yield return "A yes for held-out patients has no gain there whose interval excludes 0.";
    }

    private static IEnumerable<string> JudgeHospitals(int hospitals, ReportPage report, string checklist, bool wasRejected)
    {
        var methods = report.ReadSection("methods");
        if (ReportPage.FindNumber(methods, "The study included [^.]*?of # hospital") is not { } stated || stated != hospitals)
            yield return $"The methods do not count the {hospitals} hospitals that took part.";
        if (ReportPage.FindNumber(report.Byline, "# hospital") != hospitals)
            yield return $"The header does not count the {hospitals} hospitals that took part: {report.Byline}";
        if (methods.Contains("took no part.") != wasRejected)
            yield return "The methods are wrong about a hospital that took no part.";
        if (checklist.Contains(ShapedSequel.Refuser))
            yield return "The checklist names the hospital that rejected the study.";
        if (report.ListCells().Any(cell => cell is { Label: ShapedSequel.Refuser, Heading: "Role", Cell: "trains" }))
            yield return "A table says that the hospital which rejected the study trains.";
    }

    /// <param name="Hospitals">Those that took part; null for a pilot, which draws its own.</param>
    /// <param name="IsReal">Whether it ran between processes.</param>
    /// <param name="IsFirst">Whether Lamella can know that no result came before the protocol.</param>
    internal sealed record Course(string Folder, int? Hospitals, bool IsReal, bool IsFirst)
    {
        public bool IsTest { get; init; }

        public bool IsEdited { get; init; }
    }
}
