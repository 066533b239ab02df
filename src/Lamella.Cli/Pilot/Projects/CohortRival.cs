namespace Lamella.Cli;

/// <summary>Gives a study's results the rival's values for the patients of a cohort.</summary>
internal static class CohortRival
{
    /// <returns>Why the cohort's column cannot be compared; null if it can, or if the cohort has none.</returns>
    public static string? Write(PilotFolder study, ValidationFolder cohort)
    {
        if (!CohortPredictions.List(study.Results).Contains(cohort.Name))
            return null;

        var file = RivalColumn.FileOf(study.Results, cohort.Name);
        if (study.Read().Rival is not { } choice || RivalColumn.Read(study.Results) is not { } ofStudy)
        {
            DurableFile.Delete(file);
            return null;
        }

        try
        {
            var validation = Study.Load(cohort.Protocol, cohort.FindData());
            var hospitals = new PilotPatients(validation, slides: null, isPlanned: false, hasBegun: true).Cohorts;
            if (hospitals[0].Cohort.Tables!.Has(choice.Column))
                JsonFile.Replace(file, new RivalReader(hospitals, validation.Protocol.Task, choice, ofStudy).Column);
            else
                DurableFile.Delete(file);
            return null;
        }
        catch (LamellaException fault)
        {
            // The values of a cohort whose files have gone stay, unless they are of another column.
            if (fault.Code == ErrorCodes.FileMissing && IsOf(choice, file))
                return null;

            DurableFile.Delete(file);
            return $"The rival is not compared on the cohort '{cohort.Name}'. {fault.Fault} {fault.Remedy}";
        }
    }

    private static bool IsOf(RivalChoice choice, string file) =>
        choice.Column.Equals(JsonFile.Read<RivalColumn>(file)?.Name, StringComparison.OrdinalIgnoreCase);
}
