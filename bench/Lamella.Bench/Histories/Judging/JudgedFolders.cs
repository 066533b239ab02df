namespace Lamella.Bench;

/// <summary>Lists what a study's folder has, in the order of the names. A missing folder has nothing.</summary>
internal static class JudgedFolders
{
    public static List<string> ListFolders(string folder) =>
        Directory.Exists(folder) ? [.. Directory.GetDirectories(folder).Order(StringComparer.Ordinal)] : [];

    /// <summary>Lists files, also those of inner folders.</summary>
    public static List<string> ListFiles(string folder, string pattern) =>
        Directory.Exists(folder) ? [.. Directory.GetFiles(folder, pattern, SearchOption.AllDirectories).Order(StringComparer.Ordinal)] : [];

    /// <summary>Finds a cohort's folder by its patients, because its name is the product's choice.</summary>
    /// <param name="parent">A folder with a folder for each cohort.</param>
    /// <param name="predictions">Where each of these has its predictions.</param>
    /// <exception cref="HistoryException">The cohort is missing, or is there twice.</exception>
    public static string FindCohort(string parent, string predictions, HistoryHospital hospital)
    {
        var row = $"\n{HistoryPatient.MarkOf(hospital)},";
        var found = ListFolders(parent).FindAll(HasMark);
        if (found.Count != 1)
            throw new HistoryException(HistoryError.OtherCohorts, $"{found.Count} folders in {parent} have the patients of {hospital}.");
        return found[0];

        bool HasMark(string cohort) =>
            ListFiles(Path.Combine(cohort, predictions), "*.csv").Exists(file => File.ReadAllText(file).Contains(row));
    }

    /// <summary>Finds the folder with a cohort's own report and its adjustment.</summary>
    public static string FindValidation(string study, HistoryHospital hospital) =>
        FindCohort(Path.Combine(study, "cohorts"), Path.Combine("results", "predictions"), hospital);

    /// <summary>Finds the folder with a cohort's predictions among the study's results.</summary>
    public static string FindInResults(string study, HistoryHospital hospital) =>
        FindCohort(Path.Combine(study, "results", "cohorts"), predictions: "", hospital);
}
