namespace Lamella.Evidence;

/// <summary>Shows the bytes sent over the network, or those that a simulation would have sent.</summary>
internal static class TrafficSection
{
    public static XElement Build(ReportView view) =>
        Section("traffic", view.Basis.Words.TrafficTitle, El("p", view.Basis.Words.Traffic), Bytes(view));

    private static XElement Bytes(ReportView view) =>
        view.Model.Traffic.IsEmpty ? El("p", "No traffic was recorded.") : Table(
            "Bytes of one run, all hospitals together, mean over seeds."
                + (view.Figures.Model is { } model ? $" This covers only the model {model}: each model\u2019s report has "
                + "its own." : ""),
            ["Trained", "To hospitals", "From hospitals", "Total"],
            view.Model.Traffic.Select(t => (object?[])[view.ArmName(t.ArmId), Readable.Bytes(t.ToSites),
                Readable.Bytes(t.FromSites), Readable.Bytes(t.ToSites + t.FromSites)]));
}
