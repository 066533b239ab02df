namespace Lamella.Protocols;

/// <summary>Knows usual lists of codes and a usual follow-up, which describe no hospital's patients.</summary>
internal static class GeneralKnowledge
{
    private static readonly string[] CodeLists =
    [
        "1,2", "1,2,3", "0,1,2,3,4", "1,2,3,4,5", "G1,G2,G3", "G1,G2,G3,G4", "I,II,III,IV", "Stage I,Stage II,Stage III,Stage IV",
        "T1,T2,T3,T4", "pT1,pT2,pT3,pT4", "N0,N1,N2,N3", "pN0,pN1,pN2,pN3", "M0,M1", "0,1+,2+,3+",
        "Low,High", "Low,Intermediate,High", "Low,Medium,High", "None,Mild,Moderate,Severe",
        "Female,Male", "F,M", "W,M", "Left,Right", "Never,Former,Current", "Biopsy,Resection,Other", "Alive,Dead",
        "Non-responder,Responder", "CR,PR,SD,PD", "Wildtype,Mutant", "Wild type,Mutated", "MSS,MSI", "MSS,MSI-L,MSI-H",
    ];

    /// <summary>Lists the usual lists of codes, and the usual pairs of answers.</summary>
    public static List<string[]> ListCodes() =>
        [.. CodeLists.Concat(["0,1", "No,Yes", "N,Y", "False,True", "Negative,Positive"]).Select(list => list.Split(','))];

    /// <summary>Finds the whole usual list to which some codes belong, in their upper or lower case; empty for none.</summary>
    public static ImmutableArray<string> FindCodes(ImmutableArray<string> seen)
    {
        if (seen.Length == 2 && seen.All(code => DraftGuess.IsNamedLikeClass(code, seen)))
            return seen;

        var spellings = CodeLists.SelectMany(list => new[] { list, list.ToLowerInvariant(), list.ToUpperInvariant() });
        var usual = spellings.Select(list => list.Split(',')).FirstOrDefault(codes => !seen.Except(codes).Any());
        return [.. usual ?? []];
    }

    /// <summary>Lists those of a variable's codes whose words may come from a patient's record, unlike yes, 3 or pT2.</summary>
    public static List<string> ListUnusual(ImmutableArray<string> codes)
    {
        if (!FindCodes(codes.Remove(Variable.NotKnown)).IsEmpty)
            return [];

        var own = codes.Except([SelectedCodes.Other, SelectedCodes.NotIncluded, Variable.NotKnown], StringComparer.OrdinalIgnoreCase);
        var words = own.Where(code => code.Any(char.IsLetter) && CodeOrder.FindPlace(code) is null);
        return [.. words.Where(code => !DraftGuess.IsNamedLikeClass(code, codes))];
    }

    /// <summary>Gets three years with a spread of two in a unit; null unless that is a unit of time.</summary>
    public static (double Typical, double Spread)? FindFollowUp(string unit)
    {
        if (UnitCell.Convert("1 year", unit) is not { } year)
            return null;

        var unitsPerYear = Math.Round(double.Parse(year));
        return (3 * unitsPerYear, 2 * unitsPerYear);
    }
}
