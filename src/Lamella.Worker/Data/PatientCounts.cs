namespace Lamella.Worker;

/// <summary>
/// The numbers of patients that a site reports for a seed. They include patients who have since withdrawn consent, so that others cannot
/// infer a withdrawal from a changed number.
/// </summary>
/// <param name="Validation">Patients in the validation set for early stopping.</param>
internal readonly record struct PatientCounts(int Train, int Validation, int Test);
