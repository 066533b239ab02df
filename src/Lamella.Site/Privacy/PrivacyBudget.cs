using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>
/// Books what answers and studies with differential privacy spend of each patient (<c>budget.json</c>), before anything can leave.
/// Abandoned rounds count. Patients have the pseudonyms of the <see cref="ReleaseRegister"/>. Thread-safe.
/// </summary>
/// <remarks>
/// An approval also reserves what other approved studies have yet to spend, and a restored site books the rounds in the ledger. In
/// both cases the patients are unknown, so all are charged.
/// </remarks>
internal sealed class PrivacyBudget(SiteFolder folder, IRecordStore records)
{
    /// <summary>Tolerance for rounding in a sum of costs.</summary>
    private const double Rounding = 1e-9;

    private readonly Lock gate = new();
    private readonly Dictionary<string, long> compared = [];

    /// <summary>Opens the budget in a site's folder.</summary>
    public PrivacyBudget(SiteFolder folder)
        : this(folder, new JsonRecordStore())
    {
    }

    /// <summary>Gets or sets the function that gets the policy's epsilon for each patient; null allows everything.</summary>
    public Func<double>? GetLimit { get; set; }

    /// <summary>Gets the highest epsilon that any patient has spent.</summary>
    public double GetSpent()
    {
        var accounts = Read().Values;
        return PrivacyAccountant.GetEpsilon(GetMaxCost(accounts, accounts.SelectMany(a => a.Patients).Append("")), PrivacySpec.Delta);
    }

    /// <summary>Checks that the budget covers what a study has yet to spend of some patients.</summary>
    /// <param name="approved">Other studies that the site has approved; their remaining steps count for every patient.</param>
    /// <exception cref="LamellaException">It does not (<see cref="ErrorCodes.BudgetSpent"/>).</exception>
    public void RequireCovered(StudyState study, IEnumerable<string> patients, params StudyState[] approved)
    {
        var accounts = Read();
        Require(study, GetMaxCost(accounts.Values, patients) + GetRemainingCost(accounts, approved), GetRemainingCost(accounts, study));
    }

    /// <summary>Books the noisy counts that answer a question, before they can leave.</summary>
    /// <param name="patients">All patients of the table.</param>
    /// <param name="approved">The studies that the site has approved; their remaining steps count for every patient.</param>
    /// <exception cref="LamellaException">The budget does not cover them (<see cref="ErrorCodes.BudgetSpent"/>).</exception>
    internal void Book(QuestionCounts counts, ImmutableArray<string> patients, params StudyState[] approved)
    {
        lock (gate)
        {
            var accounts = Read();
            Require("An answer", GetMaxCost(accounts.Values, patients) + GetRemainingCost(accounts, approved), QuestionCounts.Cost,
                _ => "You can decline the question.");

            // Two draws can end in the same counts.
            var own = accounts.GetValueOrDefault(KeyOf(counts)) ?? new Account(QuestionCounts.Cost, 0, [], [], 0);
            own = own with { Patients = own.Patients.Union(patients), Steps = own.Steps.Add(own.Steps.Count) };
            records.Replace(folder.Budget, accounts.SetItem(KeyOf(counts), own));
        }
    }

    /// <summary>Books the step of an order, once however often the order is repeated.</summary>
    /// <param name="describe">Gets the pseudonyms of the patients; called once in an attempt.</param>
    /// <exception cref="LamellaException">The budget does not cover it (<see cref="ErrorCodes.BudgetSpent"/>).</exception>
    internal async Task BookAsync(StudyState study, RoundOrder order, Func<Task<SummedPatients>> describe)
    {
        var attempt = order.Attempt;
        var shares = study.Plan.Tariff!.GetShares(order.Run.Strategy, order.Round);
        var patients = AccountOf(Read(), study).Attempt == attempt.Number ? [] : (await describe()).Patients;
        lock (gate)
        {
            var accounts = Read();
            var own = AccountOf(accounts, study);
            if (own.Steps.Contains(attempt.Context.Index))
                return;
            own = own with { Attempt = attempt.Number, Patients = own.Patients.Union(patients) };
            var booked = own.Add(shares) with { Steps = own.Steps.Add(attempt.Context.Index) };

            // One approval covers several attempts of the hospitals that train, but one test by a hospital with the guarantee.
            if (study.Protocol.ExternalPrivacy is not null && booked.CountCharged() > 1 + Rounding)
            {
                throw new LamellaException(ErrorCodes.BudgetSpent,
                    $"Study {study.Protocol.Study} has spent its epsilon in an earlier attempt.",
                    "Ask the researcher to test the finished model in a new study, with 'study evaluate'.");
            }

            var added = booked.CountCharged() - own.CountCharged();
            if (added > 0)
                Require(study, GetMaxCost(accounts.SetItem(study.Study, own).Values, own.Patients), added * own.StepCost);
            records.Replace(folder.Budget, accounts.SetItem(study.Study, booked));
        }
    }

    /// <summary>
    /// Books the steps that the ledger has and a restored site has forgotten, and one more that may have been on its way. The site no
    /// longer knows whose they were, so they count for every patient.
    /// </summary>
    internal void CatchUp(FederationState view, SiteId site)
    {
        foreach (var study in view.Studies.Values.Where(s => s.UseOf(site).Updates > compared.GetValueOrDefault(s.Study)))
        {
            lock (gate)
            {
                var (accounts, sent) = (Read(), study.UseOf(site).Updates);
                var steps = sent - study.Protocol.Strategies.Sum(s => accounts.GetValueOrDefault(TallyKeyOf(study, s.Name))?.Steps.Count
                    ?? 0);
                var own = AccountOf(accounts, study);
                if (steps > own.CountSteps())
                    records.Replace(folder.Budget, accounts.SetItem(study.Study, ChargeForgotten(own, study, steps)));
                compared[study.Study] = sent;
            }
        }

        foreach (var asked in view.Questions.Values.Where(q => q.Answers.Length > compared.GetValueOrDefault(q.Hash)))
        {
            lock (gate)
            {
                foreach (var key in asked.Answers.Where(a => a.Site == site).Select(a => a.Counts).OfType<QuestionCounts>().Select(KeyOf))
                {
                    if (Read() is var accounts && !accounts.ContainsKey(key))
                        records.Replace(folder.Budget, accounts.Add(key, new Account(QuestionCounts.Cost, 0, [], [], Forgotten: 1)));
                }

                compared[asked.Hash] = asked.Answers.Length;
            }
        }
    }

    private static Account ChargeForgotten(Account own, StudyState study, long steps) => own with
    {
        Forgotten = steps + 1 - own.Steps.Count,
        ForgottenAttempts = TariffOf(study).BoundForgottenUnits(study.Attempt?.Number ?? 1),
    };

    private static double GetMaxCost(IEnumerable<Account> accounts, IEnumerable<string> patients) => patients.Distinct()
        .Select(patient => accounts.Sum(a =>
        a.StepCost * ((a.ForgottenAttempts ?? a.Forgotten) + (a.Patients.Contains(patient) ? a.CountCharged() : 0))))
        .DefaultIfEmpty().Max();

    private static double GetRemainingCost(ImmutableDictionary<string, Account> accounts, params StudyState[] studies) =>
        studies.Sum(study => GetRemainingCost(AccountOf(accounts, study), study));

    private static double GetRemainingCost(Account own, StudyState study)
    {
        var planned = TariffOf(study).PlannedUnits;
        return own.StepCost * Math.Max(0, planned - own.CountCharged() - (own.ForgottenAttempts ?? own.Forgotten));
    }

    private static string KeyOf(QuestionCounts counts) => $"answer:{ProtocolEncoding.HashText(ProtocolEncoding.EncodeText(counts))}";

    private static string TallyKeyOf(StudyState study, string strategy) => $"{study.Study}:{strategy}";

    private static Account AccountOf(ImmutableDictionary<string, Account> accounts, StudyState study) =>
        accounts.GetValueOrDefault(study.Study) ?? new Account(TariffOf(study).UnitCost, 0, [], [], 0);

    private static BudgetTariff TariffOf(StudyState study) => study.IsRetired ? new StepTariff(study.Protocol) : study.Plan.Tariff!;

    private void Require(StudyState study, double spent, double asked) => Require($"Study {study.Protocol.Study}", spent, asked,
        left => left > 0 ? $"You can ask the researcher for epsilon {left:0.#}, or reject the study." : "You can reject the study.");

    /// <param name="advise">Gets what a steward can do with the epsilon that is left.</param>
    private void Require(string what, double spent, double asked, Func<double, string> advise)
    {
        if (GetLimit?.Invoke() is not { } limit)
            return;
        var allowed = PrivacyAccountant.GetCost(limit, PrivacySpec.Delta);
        if (spent + asked <= allowed * (1 + Rounding))
            return;

        var left = Math.Floor(10 * PrivacyAccountant.GetEpsilon(allowed - spent, PrivacySpec.Delta)) / 10;
        throw new LamellaException(ErrorCodes.BudgetSpent,
            $"{what} would take a patient beyond this hospital's privacy budget of epsilon {limit:0.##}: "
                + $"{PrivacyAccountant.GetEpsilon(spent, PrivacySpec.Delta):0.##} is spent or promised to approved studies.",
            PrivacyChoices.RaiseBudget(spent + asked, limit, advise(left)));
    }

    private ImmutableDictionary<string, Account> Read() => records.Read<ImmutableDictionary<string, Account>>(folder.Budget) ?? [];

    /// <summary>What a study has spent.</summary>
    /// <param name="Attempt">The last attempt whose patients are listed.</param>
    /// <param name="Steps">The ledger entries that published its rounds.</param>
    /// <param name="Forgotten">Further steps, which count for everybody.</param>
    private sealed record Account(double StepCost, int Attempt, ImmutableHashSet<string> Patients, ImmutableHashSet<long> Steps,
        long Forgotten)
    {
        /// <summary>Gets the steps that another account has paid for; only the tallies of retired studies have them.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int Paid { get; init; }

        /// <summary>Gets what the steps add up to if their costs differ; <see cref="StepCost"/> is then that of the whole study.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public RoundShares? Shares { get; init; }

        /// <summary>Gets how often such a study's forgotten steps are charged with its whole cost.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? ForgottenAttempts { get; init; }

        public long CountSteps() => Steps.Count + Forgotten;

        /// <summary>Gets what a listed patient is charged, as a multiple of <see cref="StepCost"/>.</summary>
        public double CountCharged() => Shares is null ? Math.Max(0, Steps.Count - Paid) : Math.Max(Shares.Training, Shares.HeldOut);

        public Account Add(RoundShares round) =>
            this with { Shares = new RoundShares(round.Training + (Shares?.Training ?? 0), round.HeldOut + (Shares?.HeldOut ?? 0)) };
    }
}
