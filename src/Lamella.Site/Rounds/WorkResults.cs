namespace Lamella.Site;

/// <summary>Reports the results of the site's work to the ledger.</summary>
/// <param name="statements">Signs and stores statements.</param>
/// <param name="rules">Decides whether an update may leave.</param>
/// <param name="retries">Schedules failed rounds.</param>
/// <param name="scoring">Schedules scoring.</param>
internal sealed class WorkResults(SiteAgentDependencies setup, SiteStatements statements, EgressRules rules, RetrySchedule retries,
    ScoringScheduler scoring)
{
    /// <summary>Gets why approval or policy blocked the last update or score; null for none.</summary>
    public LamellaException? HeldBack { get; private set; }

    /// <summary>Reports the scores of an order's models.</summary>
    public void Report(ScoreOrder order, IReadOnlyList<SiteScore> scores)
    {
        var minimum = statements.View.StudyOf(order.Run).Protocol.Reporting.MinimumCell;
        var asked = order.Arms.Select(arm => scores.FirstOrDefault(s => s.Arm == arm)).OfType<SiteScore>();
        Sign(order, asked.Select(score => Describe(order, score.ToReleasable(minimum))));

        // If the scores of an arm are missing, the order is repeated later.
        if (order.Arms.Any(arm => scores.All(s => s.Arm != arm)))
            scoring.RecordFailure(order.Run, setup.Now());
    }

    /// <summary>Signs the results of a scoring order.</summary>
    public void Sign(ScoreOrder order, IEnumerable<Func<long, Head, SiteStatement>> results)
    {
        try
        {
            foreach (var create in results)
            {
                if (statements.Append(create) is { } reason)
                    throw new LamellaException(ErrorCodes.StatementInvalid,
                        $"The figures of {Readable.Run(order.Run)} were not sent: {reason}.", "Please report it.");
            }
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull or ErrorCodes.StatementInvalid)
        {
            // Rejected scores do not leave; the order is repeated later.
            HeldBack = fault.Code is ErrorCodes.StatementInvalid ? fault : HeldBack;
            scoring.RecordFailure(order.Run, setup.Now());
        }
    }

    /// <summary>
    /// Reports the result of an order. An update that may not leave becomes a failure: the run waits for the site until someone approves
    /// again or changes the policy.
    /// </summary>
    /// <returns>Whether the order failed; it is then repeated once at once, and later after a pause.</returns>
    public bool Report(RoundOrder order, WorkResult result)
    {
        if (result is UpdateMade)
        {
            HeldBack = GetBlockingFault(order, ToStatement(order, result, 0, statements.View.Head));
            if (HeldBack is { } held)
                result = new WorkFailure(held.Code, IsFinal: false);
        }

        // Says each thing once, however long the coordinator cannot be reached: a round takes one statement after it has closed.
        if (result is WorkFailure failure && statements.Unsent.Any(s => s.Statement is WorkFailed said
            && (said.Run, said.Round, said.Final) == (order.Run, order.Round, failure.IsFinal)))
            return true;
        try
        {
            statements.Append((number, seen) => ToStatement(order, result, number, seen));
            return result is WorkFailure;
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull)
        {
            // The order stays open; repeated later, it creates the same bytes.
            retries.RecordFailure(order.Run, order.Round, setup.Now());
            return false;
        }
    }

    /// <summary>Removes a statement that the coordinator rejected; its work is repeated later.</summary>
    public void Drop(SignedStatement rejected)
    {
        RepeatScoring(rejected.Statement);
        if (rejected.Statement is UpdateSubmitted update)
            retries.RecordFailure(update.Run, update.Round, setup.Now());
        statements.Remove(s => ReferenceEquals(s, rejected));
    }

    /// <summary>Removes unsent statements that approval or policy no longer allow, and renumbers the others.</summary>
    public void WithdrawBlocked()
    {
        foreach (var withdrawn in statements.Remove(s => rules.GetBlockingReason(statements.View, s.Statement) is not null))
        {
            setup.Connection.OnWithdrawn(withdrawn);
            RepeatScoring(withdrawn.Statement);
        }
    }

    /// <summary>Takes all updates and own models out of the outbox. Their orders are then open again at this site.</summary>
    public void WithdrawUpdates()
    {
        foreach (var withdrawn in statements.Remove(s => s.Statement is UpdateSubmitted or OwnModelSent))
            setup.Connection.OnWithdrawn(withdrawn);
    }

    private void RepeatScoring(SiteStatement lost)
    {
        if (lost is IRunEvent scored and (ModelScored or OwnModelSent or OwnModelsTested))
            scoring.RecordFailure(scored.Run, setup.Now());
    }

    private LamellaException? GetBlockingFault(RoundOrder order, SiteStatement update) =>
        rules.GetBlockingReason(statements.View, update) is not var (code, reason) ? null : new LamellaException(
            code, $"An update for {statements.View.StudyOf(order.Run).Protocol.Study} was not sent: {reason}.",
            code == ErrorCodes.PolicyRefused ? "To allow it, change policy.yaml in the site's folder."
                : "Approve the study again with the current data, or restore the approved data.");

    private Func<long, Head, SiteStatement> Describe(ScoreOrder order, SiteScore score) => (number, seen) =>
        new ModelScored(setup.Site, number, seen, order.Run, score.Arm, score.Model, score.Patients, score.Withheld, score.Metrics);

    /// <summary>A number with noise is cut to the approved one. Otherwise the noise, or one patient, could stop the study.</summary>
    private long GetReported(RoundOrder order, UpdateMade update) => statements.View.StudyOf(order.Run) is { Plan.RoundsCounts: true } study
        && study.ApprovalOf(setup.Site, setup.Now()) is { } approval ? Math.Min(update.Samples, approval.MostSamples) : update.Samples;

    private SiteStatement ToStatement(RoundOrder order, WorkResult result, long number, Head seen) => result switch
    {
        UpdateMade u => new UpdateSubmitted(
            setup.Site, number, seen, order.Run, order.Round, order.ModelSha256, u.Update, u.Bytes, GetReported(order, u), u.FirstStep,
            u.Steps, u.Loss, u.HoldoutLoss, u.HoldoutSamples, u.BytesReceived),
        WorkFailure w => new WorkFailed(setup.Site, number, seen, order.Run, order.Round, w.Code, w.IsFinal),
    };
}
