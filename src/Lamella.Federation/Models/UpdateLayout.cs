namespace Lamella.Federation;

/// <summary>Defines the layout of update files for both sides.</summary>
internal static class UpdateLayout
{
    /// <summary>The delta y - x of the shared parameters.</summary>
    public const string Delta = "delta";

    /// <summary>The change of the site's control variate.</summary>
    public const string Control = "control";

    /// <summary>Maximum size of a file's header, in bytes.</summary>
    private const int HeaderBytes = 1 << 20;

    /// <summary>Gets the vectors in a strategy's updates.</summary>
    public static IReadOnlyList<string> Parts(IFederatedStrategy strategy) => strategy.HasControl ? [Delta, Control] : [Delta];

    /// <summary>Gets the number of shared parameters of all models together.</summary>
    public static long Parameters(StudyProtocol protocol) => protocol.EachModel().Sum(m => (long)ShapeOf(m).Manifest.TotalCount);

    /// <summary>Gets the exact size of a strategy's update files, in bytes.</summary>
    public static long Length(StudyProtocol protocol, string strategy) => protocol.Plan[strategy].UpdateBytes;

    /// <summary>Gets the maximum size of a strategy's masked files, in bytes.</summary>
    public static long GetMaxUpdateBytes(StudyProtocol protocol, string strategy) => protocol.Plan[strategy].Releases.Max(r => r.Bytes);

    /// <summary>
    /// Gets the maximum size of a file that a site receives in a round (model, control, totals or fits), in bytes, header included.
    /// </summary>
    public static long GetMaxModelBytes(StudyProtocol protocol) =>
        HeaderBytes + Math.Max(RunLength.SumsBytes(protocol),
            protocol.EachModel().Sum(m => (long)ShapeOf(m).Finished.TotalCount) * sizeof(float))
        + protocol.Plan.Methods.Max(m => m.Layout.Fits is not { } fits ? m.Layout.Tally?.Format.Count * sizeof(long) ?? 0
            : (fits.MaxStateValues * sizeof(float)) + GetMaxUpdateBytes(protocol, m.Name));

    /// <summary>Gets the model that a study trains.</summary>
    public static ModelShape ShapeOf(StudyProtocol protocol) => protocol.Models is not null
        ? throw new ArgumentException($"The study has several models; choose one with {nameof(StudyModels.ForModel)}.", nameof(protocol))
        : ModelShape.Create(protocol.Model, protocol.Inputs, protocol.Task, CovariateLayout.Columns(protocol).Length) with
        {
            Members = FoldFits.CountMembers(protocol),
            Regression = protocol is { Model.AverageWith: not null, Inputs.Bags: not null } ? ShapeOf(AveragedRegression.Describe(protocol))
                : null,
        };
}
