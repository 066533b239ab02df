namespace Lamella.Evidence;

internal sealed partial class MaskedTexts
{
    public const string NoGuarantee = "Differential privacy: none.";

    public override IEnumerable<string> DescribePrivacy(ReportView view)
    {
        const string Unmasked = "Results on each hospital\u2019s test patients were not masked.";
        foreach (var sentence in DescribeMasks(Unmasked))
            yield return sentence;
        if (Protocol.ExternalPrivacy is not null)
        {
            foreach (var sentence in new GuaranteeTexts(Protocol).DescribePrivacy(view).Except(DescribeMasks()))
                yield return sentence;
        }

        if (Plan.RepeatsSteps)
            yield return "Every hospital repeated each step of a regression from the signed sums.";
        if (Plan.PerturbsGradients)
        {
            yield return $"Each patient had a secret weight between {PerturbedGradient.MinWeight} and {PerturbedGradient.MinWeight + 1} "
                + $"in the fit, and each sum of gradients carried Gaussian noise of standard deviation {PerturbedGradient.Noise}; a fit "
                + "ended when its gradient was shorter than twice the noise\u2019s expected length, or too short for the loss to fall "
                + "much. Weights and this noise are measured heuristics, not a guarantee of privacy.";
        }

        if (Plan.CountsCodes)
            yield return DescribeDroppedColumns(view.Course.DroppedColumns);
        if (view.Course.Attempts > 1)
        {
            yield return $"Training took {view.Course.Attempts} attempts, because hospitals or patients changed; regressions started again "
                + "each time, other models continued.";
        }
    }

    private string DescribeDroppedColumns(ImmutableArray<string> dropped)
    {
        var capped = Plan.CommonCode is { } common ? $" that had fewer than {common}" : "";
        var names = dropped.IsEmpty ? "none" : string.Join("; ", dropped);
        return $"Columns that fewer than about {RareCodes.MinCount} patients had, counting at most {RareCodes.Cap} of a hospital{capped}, "
            + $"were left out of the federated model, as were columns that nearly repeat an earlier one or would reveal the rare ones: "
            + $"{names}.";
    }

    public override IEnumerable<string> ListLimits(ReportView view)
    {
        if (Protocol.Split is not CrossValidation || !Plan.Groups.HeldOut.IsEmpty)
            yield break;

        var released = FoldFits.AveragesFolds(Protocol) ? "is the mean of these models" : "was fitted to all patients";
        yield return $"Each patient was tested by a model trained on the other patients. The released model {released}, so only new "
            + "patients can test it.";
    }

    public override IEnumerable<string> ListPassportTerms(ReportView view) =>
        [NoGuarantee, $"Results on fewer than {Protocol.Reporting.MinimumCell} patients of an outcome were withheld."];
}
