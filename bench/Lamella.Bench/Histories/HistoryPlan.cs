using static Lamella.Bench.HistoryStep;

namespace Lamella.Bench;

/// <summary>What a project's studies read.</summary>
internal enum HistoryInput
{
    /// <summary>One vector of features for each patient, on which only regressions train.</summary>
    Vectors,

    /// <summary>The features of a few tiles, on which a network trains too.</summary>
    Tiles,

    /// <summary>Painted slides, which also get heatmaps and a review.</summary>
    Slides,
}

/// <summary>What a user does after the first study.</summary>
internal enum HistoryStep
{
    RepeatStudy,
    AddStudy,
    ChangeOption,
    EditProtocol,
    Validate,
    Adjust,
    Predict,
    Answer,
    Move,
    ChangeTableHarmlessly,
    ChangeTable,
    UndoChange,
    RunAtOnce,
}

/// <summary>The kinds of a history's steps. Their details are drawn when they are played, because they depend on the project.</summary>
internal sealed record HistoryPlan(ulong Seed, HistoryInput Input, IReadOnlyList<HistoryStep> Steps)
{
    /// <summary>A history on slides costs as much as ten others. They come at regular seeds, so that all long runs have as many.</summary>
    private const int SlidesEvery = 40;

    /// <summary>A step that is listed twice is drawn twice as often.</summary>
    private static readonly HistoryStep[] OnFeatures =
    [
        RepeatStudy, AddStudy, AddStudy, ChangeOption, ChangeOption, EditProtocol, Validate, Validate, Adjust, Adjust, Predict,
        Move, Move, Move, ChangeTableHarmlessly, ChangeTableHarmlessly, ChangeTable, ChangeTable, UndoChange, RunAtOnce,
    ];

    /// <summary>The steps on slides are mostly those that may lose an answer or encode again.</summary>
    private static readonly HistoryStep[] OnSlides =
    [
        AddStudy, ChangeOption, EditProtocol, Adjust, Answer, Move, Move, Move, Move, ChangeTableHarmlessly, ChangeTable, UndoChange,
    ];

    /// <summary>Gets whether commands are interrupted by SIGKILL, which needs a process, and not by cancellation.</summary>
    public bool Kills { get; init; }

    public static HistoryPlan Draw(ulong seed)
    {
        var chance = new UntidyChance(seed, "history");
        var kills = chance.OneIn(6);
        if (seed % SlidesEvery == 0)
            return new HistoryPlan(seed, HistoryInput.Slides, [Answer, .. DrawSteps(OnSlides, 3)]) { Kills = kills };

        var input = chance.OneIn(12) ? HistoryInput.Tiles : HistoryInput.Vectors;
        return new HistoryPlan(seed, input, DrawSteps(OnFeatures, chance.Between(4, 9))) { Kills = kills };

        List<HistoryStep> DrawSteps(HistoryStep[] steps, int count) => [.. Enumerable.Range(0, count).Select(_ => chance.Pick(steps))];
    }
}
