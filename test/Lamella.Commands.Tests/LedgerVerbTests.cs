using System.CommandLine;

namespace Lamella.Commands.Tests;

public sealed class LedgerVerbTests : FolderTests
{
    private readonly SignedLedger ledger = new();

    public override void Dispose()
    {
        ledger.Dispose();
        base.Dispose();
    }

    [Fact]
    public void A_good_store_is_verified_and_stays_as_it_is()
    {
        var store = Store("good.db", ledger.Entries);
        var before = File.ReadAllBytes(store);

        var (fault, report) = Run("verify", store);

        Assert.Null(fault);
        Assert.Contains(ledger.Entries[^1].Hash, report);
        Assert.Contains(ledger.Entries[4].Hash, report);
        var json = Verify(store);
        Assert.Equal((10, ledger.Entries[^1].Hash),
            (json.GetProperty("entries").GetInt64(), json.GetProperty("head").GetProperty("hash").GetString()));
        Assert.Equal(("ecdsa-p256", true), (json.GetProperty("scheme").GetString(), json.GetProperty("provesIdentity").GetBoolean()));
        Assert.Equal([2, 2], json.GetProperty("sites").EnumerateArray().Select(s => s.GetProperty("statements").GetInt64()));
        Assert.Equal(before, File.ReadAllBytes(store));
        Assert.Equal(["good.db"], Directory.GetFileSystemEntries(Folder).Select(Path.GetFileName));
    }

    [Fact]
    public void Whose_ledger_it_is_and_who_changed_a_key_is_said()
    {
        var key = ((LedgerOpened)EventEncoding.Decode(ledger.Entries[0].Body.AsSpan())).PublicKey;
        var store = Store("good.db", ledger.Entries);
        Assert.Contains($"coordinator: {key}", Run("verify", store).Output);
        Assert.Null(Run("verify", store, "--coordinator", key).Fault);
        Assert.Equal(ErrorCodes.LedgerForked, Run("verify", store, "--coordinator", "another").Fault!.Code);
        Assert.Equal(0, KeyChanges(store));

        ledger.Add(new SiteEnrolled(SignedLedger.North, key));
        Assert.Equal(1, KeyChanges(Store("changed.db", ledger.Entries)));

        static int KeyChanges(string file) =>
            Verify(file).GetProperty("sites").EnumerateArray().Sum(s => s.GetProperty("keyChanges").GetInt32());
    }

    [Fact]
    public void An_export_is_the_same_ledger_and_the_same_bytes_each_time()
    {
        var store = Store("good.db", ledger.Entries);
        Assert.Null(Run("export", store, "--out", PathOf("a.txt")).Fault);
        Assert.Null(Run("export", PathOf("a.txt"), "--out", PathOf("b.txt")).Fault);

        Assert.Equal(File.ReadAllBytes(PathOf("a.txt")), File.ReadAllBytes(PathOf("b.txt")));
        Assert.Null(Run("verify", PathOf("b.txt"), "--against", store).Fault);
        Assert.Equal(("same", 0), Compare(PathOf("b.txt"), store));
        Assert.False(File.Exists(PathOf("a.txt.part")));
    }

    [Fact]
    public void An_export_never_takes_the_place_of_the_ledger_or_of_the_files_beside_it()
    {
        var store = Store("ledger.db", ledger.Entries);
        var before = File.ReadAllBytes(store);
        File.CreateSymbolicLink(PathOf("link.db"), store);
        foreach (var (from, to) in new[] { (store, store), (Folder, store), (Folder, store + "-wal"),
            (store, PathOf("link.db")), (PathOf("link.db"), store) })
            Assert.Equal(ErrorCodes.OutputNotEmpty, Run("export", from, "--out", to).Fault?.Code);
        Assert.Equal(before, File.ReadAllBytes(store));
        Assert.Null(Run("export", Folder, "--out", PathOf("ledger.txt")).Fault);
    }

    [Fact]
    public void Tampered_copies_are_named_by_their_entry_in_store_and_text()
    {
        var n = 0;
        foreach (var (way, at, entries) in Tampering.Of(ledger))
        {
            foreach (var file in (string[])[Text($"{n++}.txt", entries),
                .. IsInOrder(entries) ? [Store($"{n++}.db", entries)] : (string[])[]])
            {
                var (fault, _) = Run("verify", file);
                Assert.True(fault is LedgerFlawException flaw && flaw.Index == at, $"{way} at {at}, {file}: {fault?.Message}");
            }
        }

        Assert.True(n > 90);
    }

    [Fact]
    public void A_text_cut_in_the_middle_names_the_entry_and_still_reports_what_stands_before()
    {
        var text = Text("cut.txt", ledger.Entries);
        File.WriteAllBytes(text, File.ReadAllBytes(text)[..^1]);

        Assert.Equal(ErrorCodes.LedgerUnreadable, Run("verify", text).Fault!.Code);
        Assert.Equal(9, Verify(text).GetProperty("entries").GetInt64());
    }

    [Fact]
    public void Copies_are_compared()
    {
        var (all, cut) = (Text("all.txt", ledger.Entries), Text("cut.txt", ledger.Entries[..7]));
        var fork = Text("fork.txt", ledger.Rewritten(9, new SiteRemoved(SignedLedger.North, "another reason")));

        Assert.Equal(("secondIsShorter", 3), Compare(all, cut));
        Assert.Null(Run("verify", all, "--against", cut).Fault);

        Assert.Equal(ErrorCodes.LedgerForked, Run("verify", cut, "--against", all).Fault!.Code);
        Assert.Equal(("firstIsShorter", 3), Compare(cut, all));

        var parted = Run("verify", all, "--against", fork);
        Assert.Equal(ErrorCodes.LedgerForked, parted.Fault!.Code);
        Assert.Equal(("fork", 0), Compare(all, fork));
        Assert.Contains(ledger.Entries[9].Hash, parted.Output);
        Assert.Contains(LedgerSource.Open(fork).Last().Hash, parted.Output);
    }

    [Fact]
    public void The_report_for_programs_says_the_flaw_too()
    {
        var text = Text("bad.txt", [.. ledger.Entries.Select(e => e.Index == 4 ? e with { Time = 0 } : e)]);
        var (fault, report) = Run("verify", text, "--json");

        var json = JsonElement.Parse(report);
        Assert.NotNull(fault);
        Assert.Equal(4, json.GetProperty("entries").GetInt64());
        Assert.Equal(4, json.GetProperty("flaw").GetProperty("entry").GetInt64());
        Assert.Equal("changed", json.GetProperty("flaw").GetProperty("kind").GetString());
    }

    [Fact]
    public void Show_says_events_in_words_and_filters()
    {
        var store = Store("good.db", ledger.Entries);
        var lines = Run("show", store).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(10, lines.Length);
        Assert.Contains(ledger.Entries[5].Hash[..12], lines[6]);
        Assert.Contains("2026-09-21 14:13:20.000Z", lines[0]);

        Assert.Equal(5, Run("show", store, "--site", "south").Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
        Assert.Single(Run("show", store, "--site", "south", "--from", "8").Output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal("head-seen", JsonElement.Parse(Run("show", store, "--from", "8", "--json").Output)[0].GetProperty("event")
            .GetProperty("event").GetString());
    }

    [Fact]
    public void Show_says_when_nothing_matches()
    {
        var store = Store("good.db", ledger.Entries);
        Assert.Single(Run("show", store, "--run", "FedAvg").Output.Trim().Split('\n'));
        Assert.Equal("[]", Run("show", store, "--run", "FedAvg", "--json").Output.Trim());
    }

    [Theory]
    [InlineData("")]
    [InlineData("lamella-ledger x\n")]
    [InlineData("lamella-ledger 1")]
    [InlineData("lamella-ledger 1\n")]
    [InlineData("lamella-ledger 1\n0\t0\tnobody!\t\t\t\t{}\n")]
    public void Files_that_are_no_ledger_are_said_to_be_none(string content)
    {
        File.WriteAllText(PathOf("x.txt"), content);
        Assert.Equal(ErrorCodes.LedgerUnreadable, Run("verify", PathOf("x.txt")).Fault!.Code);
    }

    [Fact]
    public void A_missing_file_is_said_to_be_missing() =>
        Assert.Equal(ErrorCodes.FileMissing, Run("verify", PathOf("none.db")).Fault!.Code);

    private static bool IsInOrder(List<LedgerEntry> entries) => entries.Select((e, i) => e.Index == i).All(same => same);

    private static (LamellaException? Fault, string Output) Run(params string[] args)
    {
        using var output = new StringWriter();
        try
        {
            LedgerVerb.Create().Parse(args).Invoke(new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
            return (null, output.ToString());
        }
        catch (LamellaException fault)
        {
            return (fault, output.ToString());
        }
    }

    private static JsonElement Verify(params string[] args) => JsonElement.Parse(Run(["verify", .. args, "--json"]).Output);

    private static (string? Kind, long More) Compare(string first, string second)
    {
        var comparison = Verify(first, "--against", second).GetProperty("comparison");
        return (comparison.GetProperty("kind").GetString(), comparison.GetProperty("more").GetInt64());
    }

    private string Text(string name, List<LedgerEntry> entries)
    {
        LedgerText.Write(PathOf(name), entries);
        return PathOf(name);
    }

    private string Store(string name, List<LedgerEntry> entries)
    {
        using var store = new SqliteEventStore(PathOf(name));
        store.Append(entries);
        return PathOf(name);
    }
}
