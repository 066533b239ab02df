namespace Lamella.Evidence;

// The sentences of the methods in which the settings differ.
internal partial class StudySetting
{
    /// <summary>Says who trained and who was tested.</summary>
    public virtual IEnumerable<string> DescribeDesign(StudyProtocol protocol) => MethodsSection.DescribePartition(protocol);

    /// <summary>Names who divided the patients.</summary>
    public virtual string NameDividers(StudyProtocol protocol) =>
        FigureList.ListExternalSites(protocol).Count > 0 ? "Each training hospital" : "Each hospital";

    public virtual string DescribeExchange() =>
        "They exchanged model updates and summary statistics, but no data of single patients, and updates were summed by secure "
        + "aggregation.";

    public virtual IEnumerable<string> SummariseTraining(ReportView view) => MethodsSection.DescribeModels(view);

    public virtual IEnumerable<string> DescribeTraining(ReportView view) => TrainingText.Describe(view.Protocol);

    public virtual IEnumerable<string> DescribeBaselines(BaselineTrainingText baselines) =>
        [.. baselines.Describe(), baselines.DescribeChance()];

    public virtual string DescribeMissingValues(StudyProtocol protocol) => MissingValueText.DescribeOwnReplacement(protocol);

    /// <summary>Says that the model was compared with the hospitals' own, before a space; empty if it was not.</summary>
    public virtual string MentionOwnModels(StudyProtocol protocol)
    {
        if (!protocol.Baselines.Local)
            return "";
        return "The federated model was compared with each hospital\u2019s own model on the same patients, by the interval of their "
            + "difference. ";
    }

    /// <summary>Describes the main result and the comparisons.</summary>
    public virtual string DescribeComparisons(StudyProtocol protocol, string metric) => TallyText.DescribeComparisons(protocol, metric);

    public virtual string DescribeClinicalComparison(TaskSpec task)
    {
        const string Text = "Models with slides were compared with the federated model on clinical data alone, by the same paired "
            + "analysis as with the hospitals\u2019 own models.";
        if (task is not RegressionTask)
            return Text;
        return $"{Text} Each hospital first removed each model\u2019s mean error there.";
    }

    /// <summary>Says what became of small counts of tiles, after a space; empty if nothing did.</summary>
    public virtual string DescribeTileRounding(StudyProtocol protocol) =>
        $" Counts that rested on fewer than {protocol.Reporting.MinimumCell} patients were rounded, or counted as other tissue.";
}
