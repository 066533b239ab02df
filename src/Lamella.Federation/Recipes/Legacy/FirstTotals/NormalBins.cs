namespace Lamella.Federation;

/// <summary>Bins at the quantiles of a normal distribution, which need no round for the scores' own distribution.</summary>
internal class NormalBins(StudyProtocol model) : ScoreBins(model)
{
    public override int TableRound => 1;

    public override IScale GetScale(TallyTotals totals, int output) => GetNormalScale(totals, output);

    /// <summary>All hospitals must use the same scale, and sites of 0.3.0 do not widen it.</summary>
    public override BinScale CorrectClipping(BinScale scale, double unit) => scale;

    protected override IEnumerable<Tally> DeclareScales() => base.DeclareScales().Where(tally => tally.Round < TableRound);
}
