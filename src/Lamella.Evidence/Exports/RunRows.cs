namespace Lamella.Evidence;

/// <summary>Gives typed access to the rows of single runs, which are stored under the names of their arms and scopes.</summary>
internal static class RunRows
{
    extension(RunResult run)
    {
        public ArmId ArmId => RowNames.ReadArm(run.Arm, run.Strategy);

        /// <summary>Lists a metric at each hospital.</summary>
        public IEnumerable<MetricResult> ListAtHospitals(string name) =>
            run.Metrics.Where(result => result.Name == name && result.IsOfHospital);
    }

    extension(MetricResult result)
    {
        public bool IsOfHospital => ScopeNames.SiteOf(result.Scope) is not null;
    }

    extension(PredictionTable table)
    {
        public ArmId ArmId => RowNames.ReadArm(table.Arm, table.Strategy);
    }

    extension(LearningCurvePoint point)
    {
        public ArmId ArmId => RowNames.ReadArm(point.Arm, point.Strategy);
    }

    extension(TrainedRun run)
    {
        public ArmId ArmId => RowNames.ReadArm(run.Arm, run.Strategy);
    }

    extension(StudyResults results)
    {
        /// <summary>Gives the first run a figure from totals. Hospitals sign no metric over all patients.</summary>
        public StudyResults AddToFirstRun(string metric, ArmFigure figure)
        {
            var row = new MetricResult(RowNames.Of(figure.Scope), metric, figure.Value, figure.Low, figure.High, figure.Patients);
            var first = results.Runs[0] with { Metrics = results.Runs[0].Metrics.Insert(0, row) };
            return results with { Runs = results.Runs.SetItem(0, first) };
        }

        /// <summary>Gives a metric one interval in all runs of a seed, where these are one model on the same patients.</summary>
        public StudyResults RepeatInterval(ulong seed, string metric, ArmFigure figure)
        {
            return results with { Runs = [.. results.Runs.Select(InRun)] };

            RunResult InRun(RunResult run) => run.Seed == seed ? run with { Metrics = [.. run.Metrics.Select(InRow)] } : run;

            MetricResult InRow(MetricResult row) => row.Name == metric ? row with { Low = figure.Low, High = figure.High } : row;
        }
    }
}
