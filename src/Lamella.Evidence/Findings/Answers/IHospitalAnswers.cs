namespace Lamella.Evidence;

/// <summary>The answers about the hospitals that a source of figures can give. The setting chooses one.</summary>
internal interface IHospitalAnswers
{
    /// <summary>Answers whether training together helps, with all sentences about it.</summary>
    ReportAnswer CompareWithOwnModels();

    /// <summary>Says how well a finished model does at each hospital.</summary>
    ReportAnswer DescribeEachHospital();
}
