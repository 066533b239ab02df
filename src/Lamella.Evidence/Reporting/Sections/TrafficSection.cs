namespace Lamella.Evidence;

/// <summary>Shows the bytes sent over the network, or those that a simulation would have sent.</summary>
internal static class TrafficSection
{
    public static XElement Build(ReportView view)
    {
        const string Imagined = "In this simulation, no data left the computer. A deployed study would have exchanged models and model "
            + "updates of the size below. Slides, tiles, labels and identifiers would have stayed at the hospitals.";
        const string Signed = "The table shows the size of all models and model updates exchanged, as signed by the hospitals. The ledger "
            + "also records what was sent to measure accuracy. Slides, tiles, labels and identifiers did not leave the hospitals.";
        return view.IsSimulated
            ? Section("traffic", "What would have crossed the network", El("p", Imagined), BuildTable(view))
            : Section("traffic", "What crossed the network", El("p", Signed), BuildTable(view));
    }

    private static XElement BuildTable(ReportView view)
    {
        if (view.Course.Traffic.IsEmpty)
            return El("p", "No traffic was recorded.");

        var scope = view.Figures.Model is { } model ? $" This covers only the model {model}: each model\u2019s report has its own." : "";
        var rows = view.Course.Traffic.Select(run => (object?[])[view.ArmName(ArmId.Federated(run.Strategy)), Readable.Bytes(run.ToSites),
            Readable.Bytes(run.FromSites), Readable.Bytes(run.ToSites + run.FromSites)]);
        string[] heads = ["Trained", "To hospitals", "From hospitals", "Total"];
        return Table($"Bytes of one run, all hospitals together, mean over seeds.{scope}", heads, rows);
    }
}
