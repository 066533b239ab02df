using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Lamella.Federation;

/// <summary>Defines the layout of update files for both sides.</summary>
public static class UpdateLayout
{
    /// <summary>The delta y - x of the shared parameters.</summary>
    public const string Delta = "delta";

    /// <summary>The change of the site's control variate.</summary>
    public const string Control = "control";

    /// <summary>Maximum size of an update's header, in bytes.</summary>
    private const int HeaderBytes = 1 << 20;

    /// <summary>Length and header of each strategy's updates; a site needs them in every round.</summary>
    private static readonly ConditionalWeakTable<StudyProtocol, ConcurrentDictionary<string, (long Length, byte[] Header)>> Files = [];

    /// <summary>Gets the vectors in a strategy's updates.</summary>
    public static IReadOnlyList<string> Parts(IFederatedStrategy strategy) => strategy.HasControl ? [Delta, Control] : [Delta];

    /// <summary>
    /// Validates a training update's file: returns the fault, or null. Everything before the weights has a fixed content, so that an update
    /// cannot carry other data.
    /// </summary>
    /// <param name="file">The file, seekable.</param>
    public static string? GetFormatError(Stream file, StudyProtocol protocol, string strategy)
    {
        var (length, due) = FileOf(protocol, strategy);
        if (file.Length != length)
            return "its length does not match the study's model";
        var header = new byte[due.Length];
        file.Position = 0;
        file.ReadExactly(header);
        return header.AsSpan().SequenceEqual(due) ? null : "its header does not match the study's model";
    }

    /// <summary>Gets the number of shared parameters of all models together.</summary>
    public static long Parameters(StudyProtocol protocol) => protocol.EachModel().Sum(m => (long)ShapeOf(m).Manifest.Shared().TotalCount);

    /// <summary>Gets the exact size of a strategy's update files, in bytes.</summary>
    public static long Length(StudyProtocol protocol, string strategy) => FileOf(protocol, strategy).Length;

    /// <summary>Gets the maximum size of a strategy's updates, in bytes, header included.</summary>
    public static long GetMaxUpdateBytes(StudyProtocol protocol, string strategy) =>
        HeaderBytes + Math.Max(RunLength.SumsBytes(protocol),
            Parameters(protocol.ForModel(strategy)) * sizeof(float) * PartsOf(protocol, strategy).Count);

    /// <summary>
    /// Gets the maximum size of a file that a site receives in a round (model, control or totals), in bytes, header included.
    /// </summary>
    public static long GetMaxModelBytes(StudyProtocol protocol) =>
        HeaderBytes + Math.Max(RunLength.SumsBytes(protocol), Parameters(protocol) * sizeof(float));

    private static (long Length, byte[] Header) FileOf(StudyProtocol protocol, string strategy) =>
        Files.GetValue(protocol, _ => []).GetOrAdd(strategy, _ =>
        {
            var model = protocol.ForModel(strategy);
            var format = new VectorFormat(ShapeOf(model).Manifest.Shared(), PartsOf(protocol, strategy), model.Training.UpdatePrecision);
            var header = format.CreateHeader();
            return (header.Length + (format.Count * format.ValueBytes), header);
        });

    private static IReadOnlyList<string> PartsOf(StudyProtocol protocol, string strategy) =>
        Parts(FederatedStrategies.Create(protocol.Strategies.First(s => s.Name == strategy)));

    /// <summary>Gets the model that a study trains.</summary>
    public static ModelShape ShapeOf(StudyProtocol protocol) => protocol.Models is not null
        ? throw new ArgumentException($"The study has several models; choose one with {nameof(StudyModels.ForModel)}.", nameof(protocol))
        : ModelShape.Create(protocol.Model, protocol.Inputs, protocol.Task, CovariateLayout.Columns(protocol).Length,
            protocol.Training.KeepLocal);
}
