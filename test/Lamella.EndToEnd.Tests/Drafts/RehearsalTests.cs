namespace Lamella.EndToEnd.Tests;

public sealed class RehearsalTests : FolderTests
{
    [Theory]
    [InlineData("binary, outcome: kind, positive: '+'")]
    [InlineData("multiclass, outcome: kind")]
    [InlineData("survival, time: days, event: died")]
    [InlineData("regression, outcome: days")]
    public void Made_up_patients_meet_the_criteria_and_end_in_a_report_that_says_so(string task)
    {
        var study = new DraftedStudy(Cli.Commands.All, PathOf("study.yaml"), Folder);
        File.WriteAllText(study.File, $$$"""
            study: trial
            title: A trial
            seeds: [1]
            sites: [{id: north}, {id: south}]
            dictionary:
              - {name: patient, type: number, typical: -2, spread: 1, knownAt: diagnosis}
              - {name: grade, type: code, codes: [low, high, other], knownAt: diagnosis}
              - {name: kind, type: code, codes: ['a, "b"', '+', élevé], knownAt: later}
              - {name: days, type: number, typical: 400, spread: 600, knownAt: later}
              - {name: died, type: number, knownAt: later}
            include: [{variable: patient, max: -1.5}, {variable: grade, codes: [low, high]}]
            task: {kind: {{{task}}}}
            inputs: {clinical: all, standardise: declared}
            split: {kind: column}
            model: {head: linear}
            training: {rounds: 3, roundEpochs: 1, batch: 16, optimiser: {learningRate: 0.1}}
            strategies: [{kind: lbfgs}]
            reporting: {bootstrap: 20}
            """);

        var run = study.Run("study", "rehearse", study.File, "--out", PathOf("out"), "--patients", "60");

        var report = File.ReadAllText(run.Output.Split("Report: ")[1].Trim());
        Assert.Contains("120 patients", report);
        Assert.Contains("This is a rehearsal on made-up patients", report);
    }
}
