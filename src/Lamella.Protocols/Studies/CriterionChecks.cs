namespace Lamella.Protocols;

/// <summary>The inclusion criteria against the dictionary.</summary>
internal static class CriterionChecks
{
    public static void Check(DocumentNode root, DictionaryView dictionary, FaultList faults)
    {
        foreach (var (i, criterion) in (root["include"]?.Elements ?? []).Index())
        {
            var path = $"include[{i}]";
            if (criterion["variable"] is not { Text: { } name } node || !dictionary.Require(node, path + ".variable", name, faults))
                continue;
            var (codes, hasRange) = (dictionary.CodesOf(name), (criterion["min"] ?? criterion["max"]) is not null);
            switch (dictionary.TypeOf(name))
            {
                case "text":
                    faults.Add(node, path + ".variable", $"'{name}' is of type text.", "Allowed: a code or a number.");
                    break;
                case "number" when !hasRange || criterion["codes"] is not null:
                    faults.Add(node, path, $"'{name}' is a number.", "Allowed: min, max or both, and no codes.");
                    break;
                case "number" when criterion["min"]?.Number > criterion["max"]?.Number:
                    faults.Add(node, path, "min is above max, so nobody is included.", "Allowed: min up to max.");
                    break;
                case "code" when hasRange || criterion["codes"] is null:
                    faults.Add(node, path, $"'{name}' is a code.", $"Allowed: codes, among {string.Join(", ", codes)}; no min or max.");
                    break;
                case "code":
                    foreach (var code in criterion["codes"]!.Texts.Except(codes))
                        faults.Add(node, path + ".codes", $"'{code}' is not a code of '{name}'.{Spelling.Suggest(code, codes)}",
                            $"Allowed: {string.Join(", ", codes)}. If a draft omitted this code, draft again with wider criteria.");
                    break;
            }
        }
    }
}
