namespace Lamella.Evidence.Tests;

/// <summary>Sentences follow from the record of what happened and was measured.</summary>
public sealed class WhatHappenedTests
{
    private static readonly StudyProtocol Study = TrainingWays.Of("drafted-two", "reporting.bootstrap=10");

    [Fact]
    public void Only_results_on_the_same_outcome_count_as_seen()
    {
        var edited = Study with { Title = "Another title", Analyses = Study.Analyses! with { Thresholds = [0.3] } };
        var otherOutcome = Study with { Task = new SurvivalTask("days", "death") };

        var seen = SeenResults.Find(edited, [Study, otherOutcome]);

        Assert.Equal(1, seen.Count);
        Assert.Equal([StudyPart.Thresholds], seen.Changed);
    }

    [Theory]
    [InlineData(0.02, 1.3, VerdictKind.Better, "Yes: the slides add to the clinical data, also at the external hospitals.")]
    [InlineData(-0.07, 1.3, VerdictKind.NotShown, "The slide score is associated with the outcome at the external hospitals, but")]
    [InlineData(0.0002, 1.3, VerdictKind.NotShown, "The slide score is associated with the outcome at the external hospitals, but")]
    [InlineData(-0.07, 0.9, VerdictKind.NotShown, "Not confirmed at the external hospitals")]
    public void Only_an_external_gain_confirms_a_yes(double lowestGain, double lowestRatio, VerdictKind verdict, string words)
    {
        var found = Find();
        var gain = new ReportedFigure(FigureKind.MinusClinicalModel, "") { Value = 0.045, Low = lowestGain, High = 0.159 };
        var ratio = new Effect("Slide score", "", LogRatio: Math.Log(lowestRatio) + (Interval.Z95 * 0.2), StandardError: 0.2, Size: null);
        var record = found with
        {
            Groups = [found.Groups[0], new GroupFindings(PatientGroup.External) { Curves = new(0), Figures = [gain] }],
            Effects = [found.Effects[0] with { Group = PatientGroup.External, HasSlideScore = true, Adjusted = [ratio] }],
        };

        var ofTraining = new ReportAnswer("", "Yes.", [], VerdictKind.Better);
        var answer = new HeldOutSlides(record).Judge(ofTraining, "the slides add", "the slides add to the clinical data");

        Assert.Equal(verdict, answer.Verdict);
        Assert.StartsWith(words, answer.Headline);
    }

    [Fact]
    public void Errors_that_cancel_between_external_hospitals_are_named_for_each()
    {
        static HospitalFit Fit(string site, double observed) =>
            new(new SiteId(site), 100, [ObservedExpected.OfEvents("yes", new(observed, observed - 0.08, observed + 0.08), 0.3)], null);
        var found = Find();
        var together = new PredictionCurves(0) { ObservedExpected = Fit("both", 0.3).ObservedExpected };
        var training = found.Groups[0] with { Curves = together };
        var external = training with { Group = PatientGroup.External, CalibrationByHospital = [Fit("east", 0.1), Fit("west", 0.5)] };

        var warnings = CalibrationText.ListWarnings(new ReportView(Study, found with { Groups = [training, external] }));

        string[] expected = ["The predicted risks are too high at east.", "The predicted risks are too low at west."];
        Assert.Equal(expected, warnings.Select(warning => warning.Brief));
    }

    [Fact]
    public void A_hospital_that_took_no_part_is_not_counted()
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(new BinaryTask("y", "yes"), seeds: 1));
        var invited = model.Protocol with { Sites = model.Protocol.Sites.Add(model.Protocol.Sites[0] with { Id = new SiteId("zulu") }) };
        var found = ExampleReports.Find(model);

        var view = Conclusions.Draw(invited, found with { Course = found.Course with { AbsentHospitals = [new SiteId("zulu")] } });

        var methods = MethodsSection.Build(view).Value;
        Assert.Contains($"of {model.Protocol.Sites.Length} hospitals", methods);
        Assert.Contains("1 further hospital was invited, but took no part.", methods);
        Assert.Equal(found.Accuracy!.Headline, view.Findings.Accuracy!.Headline);
    }

    [Theory]
    [InlineData(true, 0.45, true)]
    [InlineData(true, 0.55, false)]
    [InlineData(false, 0.45, false)]
    public void A_negative_answer_names_the_built_in_encoder(bool isBuiltIn, double low, bool isNamed)
    {
        var model = ExampleReports.Model(ExampleStudies.Protocol(new BinaryTask("y", "yes"), seeds: 1));
        var bags = new BagInput { Dimension = StudyExtraction.BuiltInDimension, Extraction = isBuiltIn ? StudyExtraction.BuiltIn : null };
        var protocol = model.Protocol with { Inputs = model.Protocol.Inputs with { Bags = bags } };
        var found = ExampleReports.Find(model);

        var view = Conclusions.Draw(protocol, found with { Figures = [.. found.Figures.Select(own => own with { Low = low })] });

        using var terminal = new StringWriter();
        ResultText.Write(terminal, protocol, view.Findings);
        Assert.Equal(isNamed, view.Findings.Accuracy!.Headline.Contains("built-in encoder"));
        Assert.Equal(isNamed, terminal.ToString().ReplaceLineEndings(" ").Contains("rests on the built-in encoder"));
    }

    private static ReportFindings Find() => ExampleReports.Find(ExampleReports.Model(Study.EachModel().First(), testPerSite: 120));
}
