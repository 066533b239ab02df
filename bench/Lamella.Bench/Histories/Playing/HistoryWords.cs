namespace Lamella.Bench;

/// <summary>Makes the command lines that histories and fresh projects have in common.</summary>
internal static class HistoryWords
{
    private static readonly string[] Unattended = ["--yes", "--unconfined"];

    public static string[] Pilot(HistoryTree tree, TreePart features, IEnumerable<string> options) =>
        ["pilot", tree.PathOf(features), tree.PathOf(TreePart.Table), .. options, "--out", tree.PathOf(TreePart.Pilot), .. Unattended];

    /// <param name="adjusts">Null to leave the adjustment as it is.</param>
    public static string[] Validate(HistoryTree tree, string study, HistoryHospital hospital, bool? adjusts)
    {
        string[] option = adjusts switch { true => ["--adjust"], false => ["--adjust", "false"], null => [] };
        return ["validate", study, .. tree.NameData(hospital), .. option, .. Unattended];
    }

    /// <summary>Some sound slides are unlike the study's by chance, so the user vouches for hers.</summary>
    public static string[] Predict(HistoryTree tree, string model, HistoryHospital hospital, string output) =>
        ["predict", model, .. tree.NameData(hospital), "--out", output, "--confirm", "unlike-slides", .. Unattended];
}
