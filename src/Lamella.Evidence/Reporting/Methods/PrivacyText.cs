namespace Lamella.Evidence;

/// <summary>Describes masks, perturbation and differential privacy for the methods of a paper.</summary>
internal static class PrivacyText
{
    public static IEnumerable<string> Describe(ReportView view)
    {
        var p = view.Protocol;
        if (!p.Plan.Sum.IsMasked)
            yield break;
        if (p.Sites.Length == 1)
        {
            yield return "A single hospital has no partner for masks, so only noise protected its sums.";
        }
        else
        {
            yield return $"Hospitals masked their {(p.IsEvaluation ? "totals" : "updates")} in pairs (ECDH on P-256, AES-256 in counter "
                + "mode), so that only the sum over all of them could be read."
                + (p.Plan.CoversTests ? "" : " Results on each hospital\u2019s test patients were not masked.");
            if (NoiseShares.EachAddsAll(p))
                yield return "With fewer than three hospitals, masks hide nothing from a partner, so each added the full noise.";
        }

        if (p.Plan.RepeatsSteps)
            yield return "Every hospital repeated each step of a regression from the signed sums.";
        if (p.Plan.PerturbsGradients)
            yield return $"Each patient had a secret weight between {PerturbedGradient.MinWeight} and {PerturbedGradient.MinWeight + 1} "
                + $"in the fit, and each sum of gradients carried Gaussian noise of standard deviation {PerturbedGradient.Noise}; a fit "
                + "ended when its gradient was shorter than twice the noise\u2019s expected length, or too short for the loss to fall "
                + "much. Weights and this noise are measured heuristics, not a guarantee of privacy.";
        if (p.Plan.CountsCodes)
            yield return $"Columns that fewer than about {RareCodes.MinCount} patients had, counting at most {RareCodes.Cap} of a "
                + "hospital" + (p.Plan.CommonCode is { } common ? $" that had fewer than {common}" : "")
                + ", were left out of the federated model, as were columns that nearly repeat an earlier one or would reveal "
                + "the rare ones: "
                + (view.Model.DroppedColumns.IsEmpty ? "none" : string.Join("; ", view.Model.DroppedColumns)) + ".";
        if (view.Model.Attempts > 1 && !p.Plan.CoversAll)
            yield return $"Training took {view.Model.Attempts} attempts, because hospitals or patients changed; regressions started again "
                + "each time, other models continued.";
        if (p.Plan.Guarantee is not { } privacy)
            yield break;
        if (p.Plan.CoversAll)
        {
            yield return GuaranteeText.DescribeProtection(p);
            yield break;
        }

        yield return $"Training had differential privacy for each training patient (epsilon {privacy.Epsilon}, delta 1e-5"
            + $"{(privacy.SharedBy > 1 ? $", shared by {privacy.SharedBy} models" : "")}): {PrivacySpec.Steps} steps of gradient "
            + $"descent with momentum on all patients\u2019 gradients, each clipped to norm {PrivacySpec.Clip}, with Gaussian noise whose "
            + $"multiplier was {((PrivateGradient)p.Plan.Methods[0]).RequiredNoise:0.#} in the sum over any half of the hospitals; "
            + $"the last {PrivacySpec.Steps / 2} models were averaged. {Disclosure.DescribeCounts(p)} "
            + Disclosure.DescribeGuarantee(p).Replace('\'', '\u2019');
        if (p.Plan.Methods.Any(method => method is PrivateGradient { Scale: not null }))
            yield return $"In a regression, the first {PrivateScale.Steps} of these steps estimated the scale of the inputs instead, from "
                + "contributions with the same norm and the same noise.";
        if (privacy.Cuts is { } cuts)
            yield return $"Survival was modelled as a discrete-time hazard with one baseline, with cuts at {string.Join(", ", cuts)}.";
    }
}
