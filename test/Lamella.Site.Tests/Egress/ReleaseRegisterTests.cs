using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

public sealed class ReleaseRegisterTests : FolderTests
{
    private static readonly ColumnSums First = new([4], [10.5], [40.25]), Second = new([3], [7], [20]);

    private readonly SiteMap map = new()
    {
        Tables = [new TableMap("table.csv", "id")],
        Columns = System.Collections.Immutable.ImmutableDictionary<string, string>.Empty.Add("x", "X-WERT")
    };

    [Fact]
    public void The_same_patients_are_summed_once_and_the_answer_is_given_again()
    {
        Same(First, Release(First, "1", "2", "3", "4"));
        Same(First, Release(Second, "1", "2", "3", "4"));
    }

    [Fact]
    public void A_patient_who_withdraws_changes_no_answer()
    {
        Release(First, "1", "2", "3", "4");
        Same(First, Release(Protocol, map with { Without = ["2"] }, ["1", "3", "4"], Second));
    }

    [Theory]
    [InlineData("1", "3", "4")]
    [InlineData("1", "2", "3", "4", "5")]
    [InlineData("4", "5", "6", "7")]
    public void Another_set_with_one_of_these_patients_is_refused(params string[] patients)
    {
        Release(First, "1", "2", "3", "4");
        Assert.ThrowsCode(ErrorCodes.SumsReleased, () => Release(Second, patients));
    }

    [Fact]
    public void Another_column_of_the_same_patients_is_refused()
    {
        Release(First, "1", "2", "3", "4");
        var other = Protocol with
        {
            Dictionary = [new Variable { Name = "z", Type = VariableType.Number, KnownAt = KnownAt.Diagnosis }],
            Inputs = new InputSpec { Clinical = ["z"] },
        };
        Assert.ThrowsCode(ErrorCodes.SumsReleased, () => Release(other, map, ["1", "2", "3", "4"], Second));
    }

    [Fact]
    public void Other_patients_are_summed_for_themselves()
    {
        Release(First, "1", "2", "3", "4");
        Same(Second, Release(Second, "5", "6", "7"));
    }

    [Fact]
    public void The_register_holds_no_patient_id_and_no_hash_of_a_study()
    {
        Release(First, "patient-0815", "patient-0816");
        var text = File.ReadAllText(new SiteFolder(Folder).Releases);
        Assert.DoesNotContain("0815", text);
        Assert.DoesNotContain(Run.ProtocolSha256[..16], text);
    }

    [Fact]
    public void Figures_about_a_model_are_told_once()
    {
        SiteScore[] told = [new(ArmNames.Federated, Blob, 9, "", [new ScoredMetric("auc", .7, .6, .8)])];
        Assert.Null(Register.ScoresOf(Run, Blob));
        Register.Record(Run, [.. told]);
        Assert.Equal(told[0].Metrics, Register.ScoresOf(Run, Blob)!.Value[0].Metrics);
        Assert.Null(Register.ScoresOf(Run, LedgerBuilder.CreateBlobName("another model")));
    }

    private ReleaseRegister Register => new(new SiteFolder(Folder));

    private ColumnSums Release(ColumnSums sums, params string[] patients) => Release(Protocol, map, patients, sums);

    private ColumnSums Release(StudyProtocol protocol, SiteMap asked, string[] patients, ColumnSums sums)
    {
        var register = Register;
        return register.Release(protocol, asked, patients.Select(p => PatientPseudonym.Of(register.NameKey, p)), sums);
    }

    private static void Same(ColumnSums expected, ColumnSums found) =>
        Assert.Equal((expected.Count[0], expected.Sum[0], expected.SumOfSquares[0]), (found.Count[0], found.Sum[0], found.SumOfSquares[0]));
}
