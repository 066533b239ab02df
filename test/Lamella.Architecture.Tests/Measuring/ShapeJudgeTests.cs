using System.Reflection;
using System.Reflection.Emit;

namespace Lamella.Architecture.Tests;

public sealed class ShapeJudgeTests
{
    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> Instructions =
        typeof(OpCodes).GetFields().Select(one => (OpCode)one.GetValue(null)!).ToDictionary(code => code.Value);

    [Fact]
    public void The_judges_use_no_code_of_the_product()
    {
        var folder = Path.Combine(SharedData.RepositoryRoot, "bench", "Lamella.Bench", "Shapes", "Judging");
        var names = Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories).Select(Path.GetFileNameWithoutExtension).ToHashSet();
        var judges = typeof(ShapeRules).Assembly.GetTypes().Where(type => names.Contains(GetOutermost(type).Name)).ToList();

        Assert.Empty(judges.SelectMany(ListUsedTypes).Except(judges));
        Assert.Contains(typeof(RandomStream), ListUsedTypes(typeof(ShapeDraw)));
    }

    [Fact]
    public void Within_hospitals_a_score_gains_nothing_by_knowing_their_levels()
    {
        TestedPatient[] low = [new(1, null, [2]), new(3, null, [2])];
        TestedPatient[] high = [new(11, null, [11]), new(13, null, [11])];

        // The squared errors are 1, 1, 0 and 4, and the squared deviations from 7 are 36, 16, 16 and 36.
        Assert.Equal(1 - (6.0 / 104), PlainMetrics.RSquared([[.. low, .. high]], centresErrors: false));
        Assert.Equal(0, PlainMetrics.RSquared([low, high], centresErrors: true));
    }

    [Fact]
    public void Predictions_are_clipped_only_as_the_report_states()
    {
        const string Protocol = "dictionary: [{name: age, spread: 12, typical: 60}, {name: outcome, spread: 2.5, typical: 20}]";

        var range = ClippedRange.Read("Outcomes and predictions were clipped at five declared spreads.", Protocol)!;

        Assert.Equal([32.5], range.Clip(new TestedPatient(21, null, [90])).Scores);
        Assert.Equal(7.5, range.Clip(new TestedPatient(-4, null, [19])).Outcome);
        Assert.Null(ClippedRange.Read("Nothing was clipped.", Protocol));
    }

    [Fact]
    public void Five_false_claims_in_300_studies_are_too_many_only_if_they_are_all_of_their_kind()
    {
        static IEnumerable<NullAnswer> Answer(int count, Trait task, bool isYes) =>
            Enumerable.Repeat(new NullAnswer(new StudyShape(1, [task, Trait.NoSignal]), NullAnswer.SlidesAdd, isYes), count);

        Assert.Empty(FalseClaims.Judge([.. Answer(295, Trait.Binary, false), .. Answer(5, Trait.Binary, true)]));
        Assert.NotEmpty(FalseClaims.Judge([.. Answer(295, Trait.Binary, false), .. Answer(5, Trait.Number, true)]));
        Assert.Equal((3 * 0.025 * 0.025 * 0.975) + Math.Pow(0.025, 3), FalseClaims.GetUpperTail(2, 3), 1e-12);
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(11, false)]
    public void Of_200_mirrors_at_most_ten_may_be_said_to_add(int claimed, bool isMet)
    {
        static IEnumerable<SlideClaim> Answer(int count, int yes, params Trait[] traits) =>
            Enumerable.Range(0, count).Select(i => new SlideClaim(new(1, [Trait.Number, Trait.TableAndSlides, .. traits]), i < yes));
        List<SlideClaim> claims =
        [
            .. Answer(100, claimed, Trait.NoPrivacy, Trait.ClinicalSignal), .. Answer(100, 0, Trait.NoPrivacy, Trait.HospitalSignal),
            .. Answer(100, 0, Trait.Privacy, Trait.HospitalSignal), .. Answer(4, 3, Trait.NoPrivacy, Trait.RealSignal),
        ];

        var rows = new SlideClaimRates(claims).ToRows().ToList();

        Assert.Equal([claimed / 200.0, 200, 4, 0.75], rows.Select(row => row.Value));
        Assert.Equal(isMet, rows[0].Met);
    }

    private static Type GetOutermost(Type type) => type.DeclaringType is { } outer ? GetOutermost(outer) : type;

    private static IEnumerable<Type> ListUsedTypes(Type type) =>
        type.GetMembers(Declared).OfType<MethodBase>().SelectMany(ListUsedMembers)
            .Select(member => GetOutermost(member as Type ?? member.DeclaringType!))
            .Where(used => !used.IsArray && used.Namespace?.StartsWith("Lamella", StringComparison.Ordinal) is true);

    /// <summary>Walks the instructions of a method (ECMA-335, partition III).</summary>
    private static IEnumerable<MemberInfo> ListUsedMembers(MethodBase method)
    {
        var body = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var at = 0;
        while (at < body.Length)
        {
            var code = Instructions[body[at] == 0xFE ? unchecked((short)(0xFE00 | body[at + 1])) : body[at]];
            at += code.Size;
            if (code.OperandType is OperandType.InlineMethod or OperandType.InlineField or OperandType.InlineType or OperandType.InlineTok)
                yield return method.Module.ResolveMember(BitConverter.ToInt32(body, at))!;
            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, at)),
                _ => 4,
            };
        }
    }
}
