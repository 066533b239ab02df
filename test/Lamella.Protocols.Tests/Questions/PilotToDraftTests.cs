namespace Lamella.Protocols.Tests;

/// <summary>Follows a pilot's protocol through its question to the drafts. Its table gave the scales of crp and of the time.</summary>
public sealed class PilotToDraftTests
{
    private const string Contract =
        "declaredContract: {encoderSha256: uni2, micronsPerPixel: 0.5, tileSize: 224, preprocessing: unknown, dimension: 8}";

    private const string Survival = "{kind: survival, time: months, event: died, loss: exponential}";
    private const string Binary = "{kind: binary, outcome: died, positive: \"1\"}";

    private static readonly DraftChoices Agreed = new() { Agreement = true };

    [Fact]
    public void The_authors_analyses_criteria_and_encoder_reach_a_draft_under_the_agreement()
    {
        var question = Ask(Survival, "adjustFor: [crp, stage], subgroups: [{variable: crp, cuts: [10]}], riskGroups: 4, times: [7, 31]");

        var draft = PastedDraft.FromAnswers(Answer(question), Agreed);

        var study = draft.Read();
        var analyses = study.Analyses!;
        Assert.Empty(draft.Notes);
        Assert.Equal(["crp", "stage"], analyses.AdjustFor!.Value.ToList());
        Assert.Equal([10], Assert.Single(analyses.Subgroups!.Value).Cuts!.Value.ToList());
        Assert.Equal([7, 31], analyses.Times!.Value.ToList());
        Assert.Equal(4, analyses.RiskGroups);
        Assert.Equal("age 18 or more", Assert.Single(study.Include!.Value).Describe());
        Assert.Contains(Contract, draft.Protocol);
        Assert.Equal(question.Contract!.Hash(), study.Inputs.Bags!.ContractSha256);

        // Nobody has stage IV, which the question has from general knowledge.
        Assert.Equal(["III", "IV"], Assert.Single(analyses.MergeCodes!.Value).Codes.ToList());
    }

    [Theory]
    [InlineData("[0.15, 0.35]", 0.35)]
    [InlineData("[0.2, 0.8]", 0.3)]
    public void Her_own_thresholds_stay_and_drafted_ones_follow_the_answers(string thresholds, double second)
    {
        var draft = PastedDraft.FromAnswers(Answer(Ask(Binary, $"adjustFor: [age], thresholds: {thresholds}")), Agreed);

        Assert.Equal(second, draft.Read().Analyses!.Thresholds!.Value[1]);
    }

    [Fact]
    public void Neither_the_question_nor_a_private_draft_has_values_of_the_table()
    {
        var time = new Variable { Name = "months", Type = VariableType.Number, Unit = "months", KnownAt = KnownAt.Later };
        var times = RiskGroups.GetUsualTimes(time with { Typical = 777, Spread = 555 });
        var notes = new List<string>();
        var question = Ask(Survival, "adjustFor: [stage], mergeCodes: [{variable: stage, codes: [I, II]}], "
            + $"subgroups: [{{variable: crp, cuts: [7171]}}], times: [{string.Join(", ", times)}]", notes);

        var draft = PastedDraft.FromAnswers(Answer(question), new DraftChoices());

        Assert.Null(question.Analyses!.Times);
        Assert.Equal([5], question.Analyses.Subgroups!.Value[0].Cuts!.Value.ToList());
        Assert.DoesNotMatch(@"\b(7171|777|555)\b|mergeCodes", question.Encode() + draft.Protocol);
        Assert.Contains("chosen again: mergeCodes, times, the cut of crp.", Assert.Single(notes));
        Assert.Empty(draft.Read().Analyses!.ListVariables());
        Assert.Contains(draft.Notes, note => note.Contains("none of the question's analyses"));
    }

    [Fact]
    public void A_variable_that_most_patients_lack_is_named_when_the_analyses_lose_it()
    {
        var question = Ask(Binary, "adjustFor: [crp, age], subgroups: [{variable: crp, cuts: [10]}]");

        var draft = PastedDraft.FromAnswers(Answer(question, withoutCrp: 180), Agreed);

        Assert.Equal(["age"], draft.Read().Analyses!.ListVariables().ToList());
        Assert.Collection(draft.Notes, note => Assert.Matches("^Not adjusted.*crp", note),
            note => Assert.Matches("^No subgroups.*crp", note));
    }

    [Fact]
    public void The_researcher_and_the_steward_learn_which_value_differs_if_the_question_has_only_words()
    {
        var question = Ask(Binary, "adjustFor: []");
        var asked = Answer(question);
        var other = question.DeclaredContract! with { TileSize = 256 };
        var slides = new ExtractedSlides(other.ContractSha256, 8, HasTiles: true) { Declared = other };
        var last = asked.Answers[2] with { Counts = asked.Answers[2].Counts! with { Slides = slides } };
        asked = asked with { Question = question with { DeclaredContract = null }, Answers = asked.Answers.SetItem(2, last) };

        var draft = PastedDraft.FromAnswers(asked, Agreed);

        const string Difference = "They have tiles of 256 px instead of tiles of 224 px.";
        Assert.Matches($"^h2: .*{Difference}", draft.Notes[0]);
        Assert.Contains(Difference, AskedEncoder.CompareWithOthers(asked, last.Site, slides));
        Assert.Contains(Contract, draft.Protocol);
        Assert.True(last.Counts!.Fits(asked.Question));
        Assert.False((last.Counts with { Slides = slides with { Declared = question.DeclaredContract } }).Fits(asked.Question));
    }

    [Theory]
    [InlineData("adjustFor: [age]", "adjustFor: [weight]", "cannot use 'weight'")]
    [InlineData("adjustFor: [age]", "subgroups: [{variable: age}]", "'age' does not fit")]
    [InlineData("adjustFor: [age]", "times: [12]", "follow-up of a survival task")]
    [InlineData("uni2", "unnamed", "encoder is not named")]
    [InlineData("declaredContract:", "encoder: built-in\ndeclaredContract:", "described twice")]
    [InlineData("declaredContract:", "# ", "a stain but no encoder")]
    public void A_question_that_would_give_another_study_is_not_asked(string part, string replacement, string fault)
    {
        var text = QuestionFile.Write(Ask(Binary, "adjustFor: [age]")).Replace(part, replacement);

        Assert.Contains(fault, Assert.ThrowsCode(ErrorCodes.ProtocolInvalid, () => QuestionFile.Parse(text, "q")).Fault);
    }

    [Fact]
    public void Questions_and_answers_without_the_new_keys_keep_their_text()
    {
        var question = Ask(Binary, "adjustFor: [age]");

        Assert.NotNull(StudyQuestion.Decode(question.Encode()));
        Assert.True(question.CountsSameAs(question with { Analyses = null }));
        Assert.False(question.CountsSameAs(question with { DeclaredContract = question.DeclaredContract! with { TileSize = 256 } }));
        Assert.DoesNotMatch("declaredContract|analyses", QuestionFile.Examples[0].Encode());
        Assert.DoesNotContain("declared", ProtocolEncoding.EncodeText(new ExtractedSlides(new string('a', 64), 8, HasTiles: true)));
    }

    /// <summary>Starts a question from a pilot, declares crp, and reads it as the coordinator does.</summary>
    private static StudyQuestion Ask(string task, string analyses, List<string>? notes = null)
    {
        var pilot = $$"""
            study: pilot
            title: A pilot
            seeds: [1]
            sites: [{id: site-1}]
            dictionary:
              - {name: age, type: number, typical: 60, spread: 12, knownAt: diagnosis}
              - {name: crp, type: number, typical: 7171, spread: 555, knownAt: diagnosis}
              - {name: stage, type: code, codes: [I, II, III], knownAt: diagnosis}
              - {name: months, type: number, unit: months, typical: 777, spread: 555, knownAt: later}
              - {name: died, type: code, codes: ["0", "1"], knownAt: later}
            include: [{variable: age, min: 18}]
            task: {{task}}
            inputs:
              clinical: [age, crp, stage]
              fusion: early
              bags:
                dimension: 8
                pool: [mean]
                standardise: noisy
                {{Contract}}
            split: {kind: cross-validation, folds: 5}
            model: {head: {{(task == Binary ? "logistic" : "linear")}}}
            training: {rounds: 20, roundEpochs: 1, batch: 16, optimiser: {kind: sgd, learningRate: 0.1} }
            strategies: [{kind: lbfgs}]
            analyses: { {{analyses}} }
            """;
        var question = PilotQuestion.Find(pilot, "pilot.yaml", note => notes?.Add(note))!;
        var crp = question.Find("crp");
        question = question with
        {
            Sites = [.. Enumerable.Range(0, 3).Select(i => new SiteSpec(new SiteId($"h{i}"), SiteRole.Train))],
            Dictionary = question.Dictionary.Replace(crp, crp with { Typical = 5, Spread = 10 }),
        };
        return QuestionFile.Parse(QuestionFile.Write(QuestionAnalyses.Adapt(question)), "the question");
    }

    private static QuestionState Answer(StudyQuestion question, long withoutCrp = 0)
    {
        var slides = new ExtractedSlides(question.Contract!.Hash(), 8, HasTiles: true) { Declared = question.DeclaredContract };
        var counts = new QuestionCounts([0, 0, 0], [140, 60], [[0], [withoutCrp], [0, 70, 70, 60, 0]], slides);
        var answers = question.Sites.Select(site => new QuestionAnswered(site.Id, 1, Head.Empty, "", "test", "", counts));
        return new QuestionState(new string('c', 64), question, "a test", "test", 0, [.. answers]);
    }
}
