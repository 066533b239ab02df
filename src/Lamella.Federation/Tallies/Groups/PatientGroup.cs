namespace Lamella.Federation;

/// <summary>Patients whose figures are reported together, and never blended with those of another group.</summary>
internal enum PatientGroup
{
    /// <summary>The patients on whom the models are developed, each tested by a model that has not seen her.</summary>
    Development,

    /// <summary>The patients whom the hospitals' tables mark for testing.</summary>
    TestSet,

    /// <summary>The patients of hospitals that did not train, in the same study or in a later validation.</summary>
    External,

    /// <summary>The patients of any other group who were not in the study that is updated. They only compare the two models.</summary>
    New,
}
