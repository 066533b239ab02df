namespace Lamella.Pathology.Tests;

public sealed class TableReadingTests : CohortTests
{
    [Theory]
    [InlineData("id,age,grade,relapse\n007,61.5,G1,no\n008,40,G2,yes\n")]
    [InlineData("id;age;grade;relapse\r\n007;61,5;G1;no\r\n008;40;G2;yes\r\n")]
    [InlineData("id\tage\tgrade\trelapse\n007\t61.5\tG1\tno\n008\t40\tG2\tyes")]
    [InlineData("sep=;\nid;age;grade;relapse\n007;61,5;G1;no\n008;40;G2;yes\n")]
    [InlineData("id;age;grade;relapse;a, b, c, d, e\n007;61,5;G1;no;1\n008;40;G2;yes;1\n")]
    [InlineData("sep=;\nid;age;grade;relapse;a, b, c, d, e, f\n007;61,5;G1;no;1\n008;40;G2;yes;1\n")]
    [InlineData("id,age,grade,relapse\n007,\"61,5\",G1,no\n\n008,40,G2,yes\n")]
    [InlineData(" id , age , grade , relapse \n 007 , 61.5 , G1 , no \n008,40,G2,yes\n,,,\n")]
    public void Separator_and_decimal_mark_are_found_out_and_ids_keep_leading_zeros(string text)
    {
        Write("patients.csv", text);

        var patients = ReadAll();

        Assert.Equal(["007", "008"], patients.Keys);
        Assert.Equal([61.5, 0], patients["007"].Values);
        Assert.Equal([40, 1], patients["008"].Values);
        Assert.Equal((0f, 1f), (patients["007"].OutcomeValue, patients["008"].OutcomeValue));
    }

    [Fact]
    public void The_separator_that_a_table_names_itself_counts_more_than_that_of_the_map()
    {
        Map = Map with { Tables = [new TableMap("patients.csv", "id") { Separator = ',' }] };
        Write("patients.csv", "sep=;\nid;age;grade;relapse\n007;61,5;G1;no\n008;40;G2;yes\n");

        Assert.Equal(["007", "008"], ReadAll().Keys);
    }

    [Theory]
    [InlineData("utf-8-bom")]
    [InlineData("utf-8")]
    [InlineData("windows-1252")]
    [InlineData("utf-16")]
    public void Encodings_are_found_out(string name)
    {
        Encoding encoding = name switch
        {
            "utf-8-bom" => new UTF8Encoding(true),
            "utf-16" => new UnicodeEncoding(false, true),
            "utf-8" => new UTF8Encoding(false),
            _ => CodePagesEncodingProvider.Instance.GetEncoding(1252)!,
        };
        Map = Map with { Columns = Map.Columns.Add("age", "Alter (Jahre, Müller)") };
        Write("patients.csv", "id;\"Alter (Jahre, Müller)\";grade;relapse\nä1;50;G1;no\nä2;60;G1;yes\n", encoding);

        Assert.Equal(["ä1", "ä2"], ReadAll().Keys);
    }

    [Theory]
    [InlineData(1252, "")]
    [InlineData(1252, "windows-1252")]
    [InlineData(1201, "")]
    [InlineData(12000, "")]
    [InlineData(65001, "windows-1252")]
    public void Letters_quotes_and_lines_are_the_same_in_every_encoding(int codePage, string stated)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        Write("t.csv", "\"id\"\tsize\tnote\r\n\r\na\t5 µm\t\"5\"\" – €\r\nmore\"\r\n\t7 µm\tcafé", encoding);

        var table = DelimitedTable.Read(Folder, new TableMap("t.csv", "id") { Encoding = stated });

        Assert.Equal([3, 5], table.Rows.Select(row => row.Line));
        Assert.Equal(["a", "5 µm", "5\" – €\r\nmore", "", "7 µm", "café"], table.Rows.SelectMany(row => row.Cells));
    }

    [Fact]
    public void A_quoted_cell_may_hold_line_ends_and_lines_are_still_counted_right()
    {
        Write("patients.csv", "id,age,grade,relapse,note\na,1,G1,no,\"two\nlines\"\nb,2,G1,yes,x,too many\n");

        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read(), "line 4");
    }

    [Theory]
    [InlineData("", "line 1")]
    [InlineData("id,age,age,grade,relapse\na,50,51,G1,no\n", "age")]
    [InlineData("id,age,grade,relapse\na,\"1,G1,no\n", "patients.csv")]
    [InlineData("id\0", "patients.csv")]
    public void What_is_no_table_is_refused(string text, string words)
    {
        Write("patients.csv", text);

        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read(), words);
    }

    [Fact]
    public void A_missing_table_is_said()
    {
        Assert.ThrowsCode(ErrorCodes.FileMissing, () => Read());
    }

    [Fact]
    public void A_map_that_says_the_wrong_encoding_is_told_so()
    {
        Map = Map with { Tables = [new TableMap("patients.csv", "id") { Encoding = "utf-8" }] };
        Write("patients.csv", "id,age,grade,relapse\nä,1,G1,no\n", CodePagesEncodingProvider.Instance.GetEncoding(1252)!);

        Assert.ThrowsCode(ErrorCodes.TableUnreadable, () => Read());
    }
}
