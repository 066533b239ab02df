using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>Compares a pilot's folder with what is expected after a command, and notes what the folder shows.</summary>
internal sealed class FolderJudge(ExpectedProject project)
{
    private Dictionary<string, DateTime> bagTimes = [];

    private string Pilot => project.Tree.PathOf(TreePart.Pilot);

    /// <exception cref="HistoryException">They differ.</exception>
    public void Check()
    {
        CheckStudies();
        CheckBags();
        foreach (var study in project.Studies)
        {
            var folder = project.FolderOf(study);
            var models = ModelFiles.Read(folder);
            var earlierCount = JudgedFolders.ListFolders(Path.Combine(folder, "earlier")).Count;
            CheckEdits(study, folder);
            CheckTraining(study, models, earlierCount);
            NoteTraining(study, models, earlierCount);
            CheckAnswers(study, folder);
            CheckCohorts(study, folder);
        }
    }

    private static void Require(bool holds, HistoryError error, string otherwise)
    {
        if (!holds)
            throw new HistoryException(error, otherwise);
    }

    private static void CheckEdits(ExpectedStudy study, string folder)
    {
        Require(File.Exists(HistoryEdit.FileOf(folder)), HistoryError.MissingFile, $"{study} has no protocol.");
        foreach (var edit in HistoryEdit.All)
        {
            var isWanted = study.Choices.Edits.HasFlag(edit.Kind);
            Require(edit.IsIn(folder) == isWanted, HistoryError.OtherEdits, $"{study} {(isWanted ? "lacks" : "has")} '{edit.Text}'.");
        }
    }

    /// <summary>New choices may or may not need a training, so only the figures judge them.</summary>
    private static void CheckTraining(ExpectedStudy study, ModelFiles models, int earlierCount)
    {
        if (study.Versions is not [.., var present] || present.Choices != study.Choices)
            return;

        var hasSetAside = earlierCount > study.EarlierCount;
        if (present == study.Wanted)
        {
            Require(models == study.Models, HistoryError.NeedlessTraining, $"{study} has written its models again.");
            Require(!hasSetAside, HistoryError.NeedlessTraining, $"{study} has set results aside.");
            return;
        }

        Require(models != study.Models, HistoryError.StaleResults, $"{study} has kept its models, although its data have changed.");

        // Models that come back leave the earlier results, so their number stays. They may be from before its choices last changed.
        var hasBroughtBack = study.Trainings.Contains(models);
        if (study.Versions.Contains(study.Wanted))
            Require(hasBroughtBack, HistoryError.NeedlessTraining, $"{study} has not brought its earlier models back.");
        else
            Require(hasSetAside || hasBroughtBack, HistoryError.StaleResults, $"{study} has not set its earlier results aside.");
    }

    private static void NoteTraining(ExpectedStudy study, ModelFiles models, int earlierCount)
    {
        study.EarlierCount = earlierCount;
        study.Versions.RemoveAll(version => version.Choices != study.Choices);
        study.Versions.Add(study.Wanted);
        if (models == study.Models)
            return;

        // A new model meets the cohorts by itself. One that is brought back may need their commands.
        study.Tested.Clear();
        if (study.MeetsCohorts && !study.Trainings.Contains(models))
            study.Tested.UnionWith(study.Reachable);
        study.Trainings.Add(models);
    }

    private static void CheckAnswers(ExpectedStudy study, string folder)
    {
        foreach (var (reader, models) in study.Answers)
        {
            var isPresent = HasReader(Path.Combine(folder, "tissue"), reader);
            var isKept = isPresent || HasReader(Path.Combine(folder, "earlier"), reader);
            Require(isKept, HistoryError.LostAnswer, $"{study} has lost the answers of {reader}.");
            if (models.Content != study.Models!.Content)
                Require(!isPresent, HistoryError.LostAnswer, $"{study} has the answers of {reader} with another model.");
            if (models != study.Models)
                continue;

            var findings = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "results", "findings.json")))!;
            Require(isPresent, HistoryError.LostAnswer, $"{study} has set the answers of {reader} aside, but not their model.");
            Require(findings["tissue"] is not null, HistoryError.LostAnswer, $"{study} does not report the answers of {reader}.");
        }
    }

    private static bool HasReader(string folder, string reader) =>
        JudgedFolders.ListFiles(folder, "answers*.json").Exists(file => File.ReadAllText(file).Contains(reader));

    private static void CheckCohorts(ExpectedStudy study, string folder)
    {
        foreach (var hospital in study.Tested)
        {
            var isAdjusted = File.Exists(Path.Combine(JudgedFolders.FindValidation(folder, hospital), "adjustment.json"));
            var words = $"{study} {(isAdjusted ? "has an" : "lacks its")} adjustment to {hospital}.";
            Require(isAdjusted == study.Adjusted.Contains(hospital), HistoryError.OtherAdjustment, words);
        }
    }

    /// <summary>Also gives a new study the one folder that no other has.</summary>
    private void CheckStudies()
    {
        var further = JudgedFolders.ListFolders(Path.Combine(Pilot, "studies")).Select(folder => Path.GetRelativePath(Pilot, folder));
        List<string> places = ["", .. further];
        var words = $"The project has {places.Count} studies, and should have {project.Studies.Count}.";
        Require(places.Count == project.Studies.Count, HistoryError.OtherStudies, words);
        project.Studies[^1].Place ??= places.First(place => project.Studies.All(study => study.Place != place));
    }

    private void CheckBags()
    {
        var bags = JudgedFolders.ListFiles(Path.Combine(Pilot, "store", "bags"), "*.h5");
        var times = bags.ToDictionary(bag => Path.GetFileName(bag), File.GetLastWriteTimeUtc);
        var rewritten = bagTimes.Count(bag => times.GetValueOrDefault(bag.Key, bag.Value) != bag.Value);
        Require(rewritten == 0, HistoryError.NeedlessEncoding, $"{rewritten} bags were written again.");

        // A slide that is encoded again may also get a new name. Only the removed and the added patient may lose their bags.
        var replaced = bagTimes.Keys.Except(times.Keys).Count();
        var slideCount = (1 + project.Cohorts.Count) * HistoryPatient.SlidesPerHospital;
        Require(replaced <= 2, HistoryError.NeedlessEncoding, $"{replaced} bags are gone.");
        Require(times.Count <= slideCount, HistoryError.NeedlessEncoding, $"The store has more bags than slides: {times.Count}.");
        bagTimes = times;
    }
}
