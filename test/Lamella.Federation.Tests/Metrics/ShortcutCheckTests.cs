namespace Lamella.Federation.Tests;

public sealed class ShortcutCheckTests
{
    private const int Studies = 250;

    private static readonly TaskSpec[] Tasks =
        [new BinaryTask("y", "yes"), new MulticlassTask("y", ["a", "b", "c"]), new SurvivalTask("t", "y"), new RegressionTask("y")];

    private static readonly int[][] Sizes = [[60], [20, 20, 20], [150], [150, 100, 50]];

    private RandomStream random = new(1, "", "shortcuts", 0);

    /// <summary>At a true rate of 1 %, more than 20 of 1,000 studies have a probability of 0.15 %.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void About_one_study_in_a_hundred_gets_a_false_alarm_and_a_marked_one_gets_a_true_one(int kind)
    {
        var task = Tasks[kind];
        List<SlideShortcut> Check(int[] sizes, bool marks) =>
            ShortcutCheck.Find(task, [.. sizes.Select((size, place) => Draw(task, place, size, marks))]);

        var alarms = Sizes.Sum(sizes => Enumerable.Range(0, Studies).Count(_ => Check(sizes, marks: false).Count > 0));
        var found = Enumerable.Range(0, 100).Count(_ => Check([60], marks: true).Exists(shortcut => shortcut.Trait == SlideTrait.Pen));

        TestContext.Current.TestOutputHelper!.WriteLine($"{task.GetType().Name}: {alarms} false alarms in 1,000; {found} found in 100");
        Assert.InRange(alarms, 1, 20);
        Assert.InRange(found, 80, 100);
    }

    /// <summary>Of 20 positives 16 are marked, and no negative: the AUC is 0.8 + 0.2 / 2. The other hospital does the opposite.</summary>
    [Fact]
    public void Opposite_habits_do_not_cancel_and_unknown_values_do_not_count()
    {
        float[] outcomes = [.. Enumerable.Range(0, 42).Select(row => row < 20 ? 1f : 0f)];
        float[] marks = [.. Enumerable.Range(0, 40).Select(row => row < 16 ? 1f : 0f), float.NaN, float.NaN];
        HospitalTraits Create(string name, float sign) =>
            new(new SiteId(name), outcomes, [], [new(SlideTrait.Scanner, "", Array.ConvertAll(marks, mark => sign * mark))]);

        var found = Assert.Single(ShortcutCheck.Find(Tasks[0], [Create("north", 1), Create("south", -1)]));

        Assert.Equal(0.9, found.Concordance, 1e-9);
        Assert.NotNull(found.Hospital);
    }

    /// <summary>Hospitals differ in outcome and in all traits, which is no association within them.</summary>
    /// <param name="marks">Whether pen is on 80 % of the third with the highest risk, and on 10 % of the others.</param>
    private HospitalTraits Draw(TaskSpec task, int place, int size, bool marks)
    {
        const float High = 2f / 3;
        float[] risks = [.. Enumerable.Range(0, size).Select(_ => (float)Math.Pow(random.NextDouble(), 1 + place))];
        var times = Array.ConvertAll(risks, risk => Math.Min(1 - risk, 1.5f * (float)random.NextDouble()));
        var outcomes = risks.Select((risk, row) => task switch
        {
            BinaryTask => risk > High ? 1 : 0,
            MulticlassTask => MathF.Floor(3 * risk),
            SurvivalTask => times[row] == 1 - risk ? 1 : 0,
            _ => risk,
        });
        float DrawAmount(double share) => random.NextDouble() < share * (1 + place) ? (float)random.NextDouble() : 0;
        TraitColumn[] columns =
        [
            new(SlideTrait.TileCount, "", Array.ConvertAll(risks, _ => place + DrawAmount(1))),
            new(SlideTrait.Pen, "", Array.ConvertAll(risks, risk => DrawAmount(marks && risk > High ? 0.8 : 0.1))),
            new(SlideTrait.DarkTiles, "", Array.ConvertAll(risks, _ => DrawAmount(0.2))),
            new(SlideTrait.Blur, "", Array.ConvertAll(risks, _ => DrawAmount(0.3))),
            new(SlideTrait.Outlines, "", Array.ConvertAll(risks, _ => MathF.Ceiling(DrawAmount(0.03)))),
            new(SlideTrait.Scanner, "", Array.ConvertAll(risks, _ => MathF.Ceiling(DrawAmount(0.25)))),
        ];
        return new HospitalTraits(new SiteId($"h{place}"), [.. outcomes], times, columns);
    }
}
