namespace Lamella.Pathology.Tests;

/// <summary>A prediction accepts and marks the codes that a draft omits, and refuses other unlisted codes.</summary>
public sealed class OmittedCodeTests : CohortTests
{
    [Theory]
    [InlineData("age", "17,G4,no", 5)]
    [InlineData("age", ",G4,no", 5)]
    [InlineData("age", "50,G4,", 4)]
    [InlineData("grade", "50,G4,no", 4)]
    public void The_code_of_patients_outside_the_study_is_marked(string criterion, string cells, int count)
    {
        var marked = Predict(criterion, "40,G1,yes", cells, count).Where(patient => patient.Unlisted.Contains("grade"));

        Assert.Equal(Enumerable.Repeat(double.NaN, count), marked.Select(patient => patient.Values[1]));
    }

    [Theory]
    [InlineData("age", "40,G1,yes", "50,G4,no", 1)]
    [InlineData("age", "40,G1,yes", "50,G4,", 5)]
    [InlineData("age", "40,G1,", "50,G4,", 1)]
    [InlineData("grade", "40,G1,yes", "50,G4,no", 5)]
    [InlineData("grade", "40,G4,yes", "50,G4,no", 1)]
    public void A_code_that_a_draft_would_list_is_an_error(string criterion, string first, string cells, int count) =>
        Assert.ThrowsCode(ErrorCodes.CodeUnknown, () => Predict(criterion, first, cells, count), "'G4'");

    private ImmutableArray<CohortPatient> Predict(string variable, string first, string cells, int count)
    {
        var criterion = variable == "age" ? new Criterion(variable) { Min = 18 } : new Criterion(variable) { Codes = ["G1", "G2"] };
        var rows = Enumerable.Range(0, count).Select(row => $"p{row},{cells}\n");
        Write("patients.csv", $"id,age,grade,relapse\na,{first}\n{string.Concat(rows)}");
        return CohortReader.ReadAll(Protocol with { Include = [criterion] }, Map, Folder);
    }
}
