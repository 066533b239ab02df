namespace Lamella.Cli;

/// <summary>Tells a researcher what a study reveals about patients, and what its noise promises and costs.</summary>
internal static class PrivacyFindingsWriter
{
    /// <summary>The share of recognised members above which a guarantee is of little use.</summary>
    private const double MaxUsefulShare = 0.5;

    /// <summary>Writes the results of the trial attacks; with noise, the guarantee and the accuracy to expect.</summary>
    public static void Write(StudyProtocol protocol, StudyFindings found, TextWriter output)
    {
        if (protocol.Plan.Guarantee is { } privacy)
        {
            WriteGuarantee(protocol, privacy, output);
            WriteAccuracy(protocol, found, output);
            if (found.Forecasts is [{ Attack: { } attack }])
                WriteAttack(attack, output);
            return;
        }

        if (MergedCodes.FindWarning(protocol, mayLoseCode: _ => true) is { } ofCodes)
            output.WriteLine($"Warning: {ofCodes}");
        var training = found.Sites.Where(site => site is { Site.Role: SiteRole.Train, Source: not null }).ToList();
        if (training.Count == 0)
            return;
        WriteRebuilt(protocol, training, output);
        if (found.Faults.Count > 0)
            return;
        foreach (var (index, line) in AuditTexts.DescribeMembership(protocol, found.Membership, isOneHospital: false).Index())
            output.WriteLine(index == 0 ? $"Who took part: {line}" : $"  {line}");
        if (AuditTexts.DescribeOutcomes(found.Membership) is { } outcomes)
            output.WriteLine($"Outcomes: {outcomes}");
        if (protocol.Texts.WarnOfModel() is { } warning)
            output.WriteLine($"The model: {warning}");
    }

    /// <summary>Writes what the model of a researcher's own study reveals. Its sums never leave her computer.</summary>
    public static void WriteLocal(StudyProtocol protocol, MembershipRisk? risk, TextWriter output)
    {
        output.WriteLine($"The model: {ModelRiskTexts.WarnResearcher(protocol)}");
        if (risk is null)
            return;
        if (risk.FromModel is not { } recognised)
        {
            output.WriteLine($"  {ModelRiskTexts.SummariseTrial(risk)}");
            return;
        }

        output.WriteLine($"  Of the training patients, one trial attack recognised {recognised} % from the final model; "
            + $"{AuditTexts.Guessing}. A better attack may find more.");
        if (risk.ModelOutcomes is { } read)
            output.WriteLine($"  It read {read.OfMembers} % of their outcomes, and guessed {read.OfOthers} % for other patients.");
    }

    private static void WriteRebuilt(StudyProtocol protocol, List<SiteCheckResult> training, TextWriter output)
    {
        const string Heading = "Trial attack on each hospital's updates:";
        var untried = training.Where(s => s.Leak is null).Select(s => s.Site.Id).ToList();
        var rebuilt = training.Where(s => s.Leak is { Rebuilt: > 0 })
            .Select(s => $"{s.Leak!.Value.Rebuilt} of {s.Leak.Value.Patients} patients of {s.Site.Id}").ToList();
        if (rebuilt.Count > 0 || untried.Count == 0)
        {
            var result = rebuilt.Count == 0 ? "no patient was reconstructed" : $"it reconstructed {string.Join(", ", rebuilt)}";
            output.WriteLine($"{Heading} {result}.");
            output.WriteLine($"  {AuditTexts.DescribeAttacked(protocol)}");
        }

        if (untried.Count == 0)
            return;
        output.WriteLine($"{Heading} not tried at {string.Join(", ", untried)}.");
        output.WriteLine($"  {AuditTexts.UntriedReason}");
    }

    private static void WriteGuarantee(StudyProtocol protocol, PrivacySpec privacy, TextWriter output)
    {
        output.WriteLine($"Differential privacy: {Disclosure.DescribeGuarantee(protocol)}");
        foreach (var line in protocol.Texts.ListPrivacySettings())
            output.WriteLine($"  {line}");
        if (PrivacyAccountant.GetMembersFound(privacy.GetCost()) > MaxUsefulShare)
            output.WriteLine($"  WARNING: epsilon {privacy.Epsilon:0.##} is a weak guarantee: it allows most training patients to be "
                + "recognised. Try --set privacy.epsilon=5");
    }

    private static void WriteAttack(MembershipRisk risk, TextWriter output)
    {
        output.WriteLine($"Who took part: in a trial, an attacker who holds patients' data recognised {risk.FromSums} % of the training "
            + $"patients from the sums. Guessing finds {100 * PrivacyAccountant.FalseAlarms:0} %; a better attack may find more.");
        output.WriteLine($"Outcomes: {AuditTexts.DescribeOutcomes(risk)}");
    }

    private static void WriteAccuracy(StudyProtocol protocol, StudyFindings found, TextWriter output)
    {
        foreach (var forecast in found.Forecasts)
            WriteForecast(protocol, forecast, output);
        if (found.Sites.Count == 0)
            output.WriteLine("To measure what the noise costs in accuracy, add --data FOLDER.");
    }

    private static void WriteForecast(StudyProtocol protocol, NoiseForecast forecast, TextWriter output)
    {
        var model = protocol.Strategies.Length > 1 ? $" of {forecast.Strategy}" : "";
        if (forecast.WithoutNoise is not { } plain)
        {
            output.WriteLine($"Accuracy{model}: a trial on {forecast.Patients:N0} training patients gave no figure. It needs "
                + $"{MembershipRisk.MinPatients} patients, every outcome, and scaled inputs.");
            return;
        }

        var noisy = forecast.WithNoise;
        var metric = forecast.Metric switch { MetricNames.CIndex => "C-index", var name => name.ToUpperInvariant() };
        var draws = noisy.Length > 1 ? $"{noisy.Min():0.00} to {noisy.Max():0.00} in {noisy.Length} draws" : "one draw";
        output.WriteLine($"Accuracy{model} to expect: {metric} {noisy.Average():0.00} with noise ({draws}), {plain:0.00} with the same "
            + "steps without noise.");
        output.WriteLine($"  {protocol.Texts.DescribeForecast(forecast.Patients)}");
        if (forecast.IsNearChance(noisy.Average()))
            output.WriteLine(forecast.IsNearChance(plain)
                ? "  WARNING: these steps leave the model near chance even without noise. Use fewer or better predictors."
                : "  WARNING: the noise leaves the model near chance, so these data allow no useful model with this epsilon. Use fewer "
                    + "columns or more patients.");
    }
}
