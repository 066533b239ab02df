namespace Lamella.Evidence;

/// <summary>Answers whether an update's model is better than the earlier one, from the new patients alone.</summary>
/// <param name="study">The update with all its models.</param>
internal sealed class UpdateAnswer(StudyProtocol study)
{
    private const string Question = "Is the new model better?";

    private readonly string metric = ReportFormat.Metric(MetricSet.For(study.Task).Primary.Name);

    /// <returns>Null unless the report is about a model that can answer an update.</returns>
    public static UpdateFindings? Read(ReportModel report)
    {
        var study = report.Study;
        if (study.RetrainedStudy is null)
            return null;
        if (study.Plan.EarlierModel is null)
            return Decline("This retraining does not compare the two models.", UpdateWords.NoComparison);
        if (report.Protocol.Plan.Methods[0].Tally?.Update is not { } comparison)
            return null;

        return new UpdateAnswer(study).Read(comparison.Read(report.Tally!));
    }

    /// <summary>Without any event there is no figure. A few events must look the same, or its absence would tell every outcome.</summary>
    public static UpdateFindings? Withhold(UpdateFindings? update, StudyProtocol study) => update?.Patients is { } patients
        ? new UpdateAnswer(study).Read(new UpdateEstimates(patients, Hospitals: 0, Earlier: null, Difference: null))
        : update;

    /// <summary>Describes the comparison for a paper; nothing if the report has none.</summary>
    public static IEnumerable<string> DescribeMethod(UpdateFindings? update)
    {
        if (update?.Difference is null)
            yield break;

        yield return "The earlier study\u2019s released model and the new model were compared on the patients who were not in that study, "
            + "as pairs and within hospitals. Each was scored by a new model that had not seen them. The interval follows from the "
            + "infinitesimal jackknife, and includes the noise. Its variance was multiplied by one plus their ratio to the training "
            + "patients, at most by two.";
    }

    /// <summary>Words the earlier model's figure, which has noise even where the report's counts are exact.</summary>
    public static string DescribeEarlier(double figure) => $"about {figure:0.00}".Replace('-', '\u2212');

    public UpdateFindings Read(UpdateEstimates found)
    {
        var patients = ReportFormat.Count(found.Patients, "new patient");
        if (found is not { Earlier: { } earlier, Difference: { } difference })
        {
            var lack = found.Patients < Tally.MinGroup ? $"a comparison needs {Tally.MinGroup}" : "a public comparison needs more of them";
            var declined = Decline($"No verdict: the study could test {patients}, and {lack}.", UpdateWords.DescribeLeftOut(study));
            return declined with { Patients = found.Patients };
        }

        var isChosen = TalliedComparer.ChoosesByResult(study);
        var level = isChosen ? 0.975 : ReportFormat.UsualLevel;
        var interval = difference.GetInterval(isChosen ? Interval.Z975 : Interval.Z95);
        var verdict = VerdictRule.Decide(interval, margin: null);
        var before = earlier.GetMetricInterval();
        if (study.Task is not RegressionTask)
            before = before with { Low = Math.Max(0, before.Low) };

        var evidence = $"On {patients} of {ReportFormat.Count(found.Hospitals, "hospital")}, the earlier model reached {metric} "
            + $"{DescribeEarlier(earlier.Value)} within hospitals (95 % interval {ReportFormat.Range(before.Low, before.High)}). "
            + $"On the same patients, the new model differs by about {ReportFormat.Difference(difference.Value)} "
            + $"({ReportFormat.Level(level)} interval {ReportFormat.Range(interval.Low, interval.High, signed: true)}).";
        var caveat = study.Split is CrossValidation
            ? "New training patients were scored out of fold, by models of fewer patients, which understates the new model a little."
            : "Only new test patients were compared.";
        return new UpdateFindings(new ReportAnswer(Question, GetHeadline(verdict), [evidence, caveat], verdict))
        {
            Patients = found.Patients,
            Earlier = new MeanInterval(earlier.Value, before.Low, before.High),
            Difference = new MeanInterval(difference.Value, interval.Low, interval.High),
            Level = level,
        };
    }

    private static UpdateFindings Decline(string headline, string reason) => new(new(Question, headline, [reason], Verdict: null));

    private static string GetHeadline(VerdictKind? verdict) => verdict switch
    {
        VerdictKind.Better => "Yes: it predicts better for the new patients.",
        VerdictKind.Worse => "No: it predicts worse for the new patients.",
        _ => "The new patients do not show a difference.",
    };
}

/// <summary>What an update found on its new patients. The figures are null without a verdict.</summary>
internal sealed record UpdateFindings(ReportAnswer Answer)
{
    public int? Patients { get; init; }

    /// <summary>Gets the earlier model's figure within hospitals, with its 95 % interval.</summary>
    public MeanInterval? Earlier { get; init; }

    /// <summary>Gets the new model's figure minus that, with its interval at <see cref="Level"/>.</summary>
    public MeanInterval? Difference { get; init; }

    public double? Level { get; init; }
}
