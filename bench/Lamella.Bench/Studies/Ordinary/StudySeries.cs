namespace Lamella.Bench;

/// <summary>Studies on the same patients. They run in order and, between processes, in one federation.</summary>
/// <param name="Source">The folder of the raw files, relative to <see cref="RealData"/>.</param>
/// <param name="PrepareAsync">Makes tables and bags from the raw files.</param>
internal sealed record StudySeries(string Source, Func<RawData, Task<PreparedData>> PrepareAsync, params OrdinaryStudy[] Studies);
