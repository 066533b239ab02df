using static Lamella.Protocols.YamlText;

namespace Lamella.Protocols;

/// <summary>Writes a commented protocol and the sites' maps from a table, for the author to check and finish.</summary>
internal static class DraftWriter
{
    /// <summary>Drafts a study from one table, or from one of each hospital.</summary>
    /// <exception cref="LamellaException">
    /// <see cref="ErrorCodes.ColumnUnknown"/>: an option names no column, or no column is named like a patient's id;
    /// <see cref="ErrorCodes.UsageWrong"/>: the outcome cannot be guessed.
    /// </exception>
    public static ProtocolDraft Write(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        var written = options;
        options = OutcomeBesideTime.Apply(options, tables[0]);
        options = SurvivalColumns.WithUsualColumns(tables[0], options);
        tables = TableCleaner.Clean(tables, options);
        options = CodeSpellings.Respell(options, tables);
        var plan = new DraftPlan(tables, options);
        if (SelectedCodes.MergeRare(plan, options.Positive) is { } merged)
        {
            tables = merged;
            plan = new DraftPlan(tables, options);
        }

        RequireInputs(plan, options);
        var eventNotes = OutcomeBesideTime.Confirm(written, plan);
        SurvivalColumns.RequireKnownValues(plan);
        plan.Codes.ReadOthersAsMissing();
        var basis = options.IsPilot ? TableBasis.ReadForPilot(plan) : TableBasis.Read(plan);
        var sizes = new DraftSizes(basis, options);
        var canForecast = GuaranteeSettings.Suits(sizes.Protocol) && !plan.Task.LacksPositive;
        var outcomes = basis.Hospitals.ToDictionary(hospital => hospital.Id, hospital => hospital.Outcomes);
        return new ProtocolDraft(new DraftText(basis, sizes).Write(),
            plan.Sites.IntersectBy(sizes.Protocol.Sites.Select(s => s.Id.Value), s => s.Id)
                .ToImmutableSortedDictionary(s => s.Id, s => DraftMap.Write(s.Table, plan, s.Cell), StringComparer.Ordinal),
            [.. tables.Select(t => (Table: t, Ids: plan.PatientOf(t))).Where(t => DraftGuess.HasFewPatients(t.Ids))
                .Select(t => $"By column '{OneLine(t.Ids.Name)}', the {t.Ids.Cells.Length} rows of {OneLine(t.Table.File)} are of only "
                    + $"{t.Ids.Cells.Distinct().Count()} patients.")])
        {
            ColumnNotes =
            [
                .. eventNotes, .. ColumnNotes.Of(plan), .. tables.SelectMany(t => ColumnNotes.OfCells(t, plan)),
                .. SlideNotes.Of(plan),
            ],
            CandidateNotes = options.Predictors is null ? [.. DescribeCandidates(plan)] : [],
            SiteNotes = [.. sizes.Notes],
            CodesAboveCut = OrderedCodes.ListAboveCut(plan),
            Checked = sizes.Protocol,
            OpenCodes = plan.Task.LacksPositive ? [.. plan.Task.Codes] : [],
            Forecast = canForecast ? new ProtectionForecast(sizes.Protocol, outcomes) : null,
        };
    }

    /// <summary>Lists the columns among which a person chooses the predictors.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static List<ColumnOffer> ListColumns(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        options = SurvivalColumns.WithUsualColumns(tables[0], OutcomeBesideTime.Apply(options, tables[0]));
        var cleaned = TableCleaner.Clean(tables, options);
        return new DraftPlan(cleaned, CodeSpellings.Respell(options, cleaned)).Candidates.List();
    }

    private static IEnumerable<string> DescribeCandidates(DraftPlan plan)
    {
        var offers = plan.Candidates.List();
        foreach (var line in ColumnOffer.ListObjections(offers))
            yield return line;
        if (ColumnOffer.DescribeCandidates(offers) is { } advice)
            yield return $"No clinical column predicts until you choose it. {advice}";
    }

    private static void RequireInputs(DraftPlan plan, DraftOptions options)
    {
        var hasRatios = plan.Task.Spec is BinaryTask or SurvivalTask && options.Epsilon is null;
        if (plan.Confounders.Count > 0 && !hasRatios)
        {
            throw new LamellaException(ErrorCodes.UsageWrong,
                "--adjust-for needs an odds or hazard ratio: two classes or survival, without differential privacy.",
                $"Replace it by: {ColumnOffer.ToOption(plan.Predictors.Union(plan.Confounders).Select(column => column.Name))}");
        }

        if (options.BagDimension > 0 || plan.Predictors.Count > 0)
            return;

        var offers = plan.Candidates.List();
        var advice = ColumnOffer.DescribeCandidates(offers) ?? "Name a folder of bags with --bags, or add columns.";
        throw new LamellaException(ErrorCodes.UsageWrong, "The study has no slides and no predictors.",
            string.Join('\n', ColumnOffer.ListObjections(offers).Append(advice)));
    }
}
