namespace Lamella.Worker;

/// <summary>Asks about each predictor that almost gives away the outcome, as a column does that was filled in after it.</summary>
internal static class LeakCheck
{
    public static IEnumerable<InventoryDoubt> ListDoubts(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
    {
        // A finished model has its predictors already.
        if (protocol.IsEvaluation)
            yield break;

        var names = protocol.Inputs.Clinical;
        var confirmed = sites.SelectMany(site => site.Source.Map.Confirmed).ToHashSet();
        var found = names.Zip(FindLeaks(protocol, sites), (name, leak) => (Name: name, Leak: leak));
        var leaks = found.Where(one => one.Leak is { IsStop: true } && !confirmed.Contains(one.Name)).ToList();
        var others = ColumnOffer.ToOption(names.Except(leaks.Select(one => one.Name)));
        foreach (var (name, leak) in leaks)
        {
            var words = $"The predictor '{name}' may give away the outcome: {leak!.Reason}. The results would then be far too good.";
            yield return new InventoryDoubt(words, IsStop: true)
            {
                OfColumn = new DataDoubt(name, words, Key: "", Change: "") { Question = $"Was '{name}' known before the outcome?" },
                ByOption = $"If it was not known before the outcome, replace your predictors by: {others}",
                ByMap = "If it was not known before the outcome, remove it from the protocol's dictionary and inputs.",
            };
        }
    }

    private static OutcomeLeak?[] FindLeaks(StudyProtocol protocol, IReadOnlyList<InventoriedSite> sites)
    {
        var patients = sites.SelectMany(site => site.Places.Patients).ToList();
        var variables = protocol.Inputs.Clinical.Select(name => protocol.Dictionary.First(variable => variable.Name == name));
        return OutcomeLeak.FindAll(protocol.Task, [.. variables.Select(ReadColumn)], [.. patients.Select(patient => patient.OutcomeValue)],
            [.. patients.Select(patient => patient.OutcomeTime)]);

        (Variable, double[]) ReadColumn(Variable variable, int input)
        {
            // The draft offers its candidates by their missing values, and not by the code that these get.
            var notKnown = variable.Codes.Contains(Variable.NotKnown) ? variable.Codes.IndexOf(Variable.NotKnown) : double.NaN;
            var values = patients.Select(patient => patient.Values[input]);
            return (variable, [.. values.Select(value => value == notKnown ? double.NaN : value)]);
        }
    }
}
