namespace Lamella.Federation;

/// <summary>The work that a round requests from its sites.</summary>
internal enum RoundKind
{
    /// <summary>Train the model and send the change.</summary>
    Training,

    /// <summary>Send counts, sums and sums of squares of the training patients, over at least the smallest cell.</summary>
    Preparation,

    /// <summary>Send capped counts of the patients with each code; see <see cref="RareCodes"/>.</summary>
    Counting,

    /// <summary>Send the site's part of the totals from which the report's figures follow; see <see cref="AnalysesSpec"/>.</summary>
    Tally,
}
