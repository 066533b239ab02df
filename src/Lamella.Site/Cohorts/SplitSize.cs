namespace Lamella.Site;

/// <summary>Contains how many patients a study uses under one seed, including those excluded later; these numbers are reported.</summary>
internal sealed record SplitSize(ulong Seed, long Train, long Test);
