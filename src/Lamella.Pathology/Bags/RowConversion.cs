namespace Lamella.Pathology;

/// <summary>Converts a row of features while it is in the processor's cache, and writes it to the start of a destination.</summary>
internal delegate void RowConversion(ReadOnlySpan<float> row, Span<float> destination);
