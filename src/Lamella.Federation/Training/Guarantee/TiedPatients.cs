namespace Lamella.Federation;

/// <summary>
/// Lets training patients with the same inputs tie. Without their own terms, those with the outcome would score just below the others, and
/// each such pair would count as an error. This looks at other patients, so it is only for predictions that stay at the hospital.
/// </summary>
internal static class TiedPatients
{
    /// <summary>About what testing on the training patients adds to a moderate AUC, over the model's columns per patient.</summary>
    private const double OptimismPerColumn = 1.5;

    /// <summary>Has each large group of equal patients scored like held-out ones: by the released model.</summary>
    public static IEnumerable<FitPatient> Mark(PrivateTraining method, double[] state, IReadOnlyList<FitPatient> patients)
    {
        // No two patients have the same slides.
        if (method.Model.Inputs.Bags is not null)
            return patients;

        var sizes = patients.CountBy(KeyOf).ToDictionary();
        var optimism = OptimismPerColumn * InputBlock.List(method.Model)[0].Width / method.Schedule.Outcome.CountPatients(state);
        return patients.Select(patient =>
        {
            // A pair in the wrong order scores half less than a tie. The smaller of the two biases is accepted.
            var pessimism = 0.5 * (sizes[KeyOf(patient)] - 1) / patients.Count;
            return pessimism > optimism ? patient with { IsHeldOut = true } : patient;
        });
    }

    private static string KeyOf(FitPatient patient) => string.Join(' ', patient.Row.ToArray().Select(BitConverter.SingleToInt32Bits));
}
