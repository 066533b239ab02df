using Xunit;

namespace Lamella.Testing;

/// <summary>What every outbox keeps to.</summary>
public abstract class OutboxConformance : Conformance<OutboxMedium>
{
    private static readonly SiteId Site = new("site-a");

    [Fact]
    public void A_new_outbox_is_empty()
    {
        Assert.Empty(Medium.Open().Load());
        Assert.Empty(Medium.Open().Load());
    }

    [Fact]
    public void Statements_survive_a_crash_to_the_byte_and_in_their_order()
    {
        var statements = Statements(1, 5);
        Medium.Open().Save(statements);
        AssertSame(statements, Medium.Open().Load());
    }

    [Fact]
    public void Saving_replaces_all_of_them()
    {
        var outbox = Medium.Open();
        foreach (var statements in new[] { Statements(1, 5), Statements(2, 4), Statements(2, 9), Statements(8, 1), [], Statements(11, 2) })
        {
            outbox.Save(statements);
            AssertSame(statements, outbox.Load());
            AssertSame(statements, Medium.Open().Load());
        }
    }

    [Fact]
    public void What_is_done_to_a_list_after_it_was_saved_changes_nothing()
    {
        var outbox = Medium.Open();
        var list = Statements(1, 3).ToList();
        outbox.Save(list);
        list.Clear();
        AssertSame(Statements(1, 3), outbox.Load());
    }

    [Fact]
    public void Without_room_the_old_ones_stay_and_saving_works_when_there_is_room()
    {
        var outbox = SmallMedium.Open();
        outbox.Save(Statements(1, 3));
        SmallMedium.Fill();
        for (var attempt = 0; attempt < 2; attempt++)
        {
            Assert.ThrowsCode(ErrorCodes.DiskFull, () => outbox.Save(Statements(1, 1000)));
            AssertSame(Statements(1, 3), outbox.Load());
        }

        outbox = SmallMedium.Open();
        AssertSame(Statements(1, 3), outbox.Load());
        SmallMedium.MakeRoom();
        outbox.Save(Statements(1, 1000));
        AssertSame(Statements(1, 1000), SmallMedium.Open().Load());
    }

    [Fact]
    public void After_a_crash_in_the_middle_of_saving_the_old_ones_are_there()
    {
        Medium.Open().Save(Statements(1, 3));
        Medium.CrashDuringSave(Statements(1, 8));
        var outbox = Medium.Open();
        AssertSame(Statements(1, 3), outbox.Load());
        outbox.Save(Statements(4, 1));
        AssertSame(Statements(4, 1), Medium.Open().Load());
    }

    /// <summary>Statements that follow each other.</summary>
    internal static IReadOnlyList<SignedStatement> Statements(long from, int count) =>
    [
        .. Enumerable.Range(0, count).Select(i => SignedStatement.Sign(
            new ApprovalRevoked(Site, from + i, Head.Empty, LedgerHash.Zero, "Dr Änne \"X\"", "two\nlines\tand a tab"),
            SimulatedSignatures.SignerOf("site-a"))),
    ];

    private static void AssertSame(IEnumerable<SignedStatement> expected, IEnumerable<SignedStatement> actual) =>
        Assert.Equal(expected.Select(Fields), actual.Select(Fields));

    private static (SiteStatement, string, string) Fields(SignedStatement s) =>
        (s.Statement, Convert.ToHexString(s.Body.AsSpan()), Convert.ToHexString(s.Signature.AsSpan()));
}
