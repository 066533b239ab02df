namespace Lamella.Protocols.Tests;

/// <summary>The question has the predictors age, ki67 and node, and three reasons for exclusion: age, slide and outcome.</summary>
public sealed class AnswerDrafterTests
{
    private static readonly StudyQuestion Example = QuestionFile.FindExample("response");

    private static readonly StudyQuestion Response = Example with
    {
        Dictionary = Example.Dictionary.RemoveAll(variable => variable.Name is "specimen" or "timepoint"),
        Include = [Example.Include!.Value[0]],
    };

    private static readonly ExtractedSlides Slides = new(new string('a', 64), 64, HasTiles: true);

    private static readonly DraftChoices Agreed = new() { Agreement = true };

    [Fact]
    public void An_unedited_draft_is_private_and_passes_the_starting_policy()
    {
        var asked = Ask(Counts(200), Counts(4));

        var study = PastedDraft.FromAnswers(asked, new DraftChoices()).Read();

        Assert.Equal((8.0, 2), (study.Privacy!.Epsilon, study.MainSites.Length));
        Assert.Equal(asked.Question.Dictionary.Select(v => (v.Typical, v.Spread)), study.Dictionary.Select(v => (v.Typical, v.Spread)));
        Assert.Empty(PolicyObjections.OfProtocol(StartingPolicy.Value, study));
        var refusal = Assert.Throws<LamellaException>(() => PastedDraft.FromAnswers(asked, new DraftChoices { Head = "chowder" }));
        Assert.Contains("add --agreement", refusal.Remedy);
    }

    [Theory]
    [InlineData(4, 1)]
    [InlineData(16, 3)]
    public void Under_the_agreement_small_hospitals_train_only_if_they_hide_each_other_from_the_largest(long small, int training) =>
        Assert.Equal(training, PastedDraft.FromAnswers(Ask(Counts(200), Counts(small), Counts(small)), Agreed).Read().MainSites.Length);

    [Fact]
    public void Under_masks_every_hospital_trains_and_the_study_does_not_depend_on_those_that_may_be_empty()
    {
        var draft = PastedDraft.FromAnswers(Ask(Counts(200), Counts(120), Counts(60), Counts(4), Counts(-2)), Agreed);

        var study = draft.Read();
        Assert.Empty(draft.Notes);
        Assert.Equal((5, 3, true), (study.MainSites.Length, study.Quorum.Sites, study.RequireSlides));
        Assert.Equal((Response.Title, Slides.Contract), (study.Title, study.Inputs.Bags!.ContractSha256));
        Assert.Equal(["clinical", "regression", "network"], study.Strategies.Select(s => s.Name));
        Assert.Equal(["node", "age", "ki67"], study.Analyses!.AdjustFor!.Value.ToList());
    }

    [Theory]
    [InlineData(18, 1)]
    [InlineData(20, 2)]
    public void Without_masks_a_hospital_trains_if_it_answers_twenty(long answered, int training) => Assert.Equal(training,
        PastedDraft.FromAnswers(Ask(Counts(200), Counts(answered)), Agreed with { Head = "linear" }).Read().MainSites.Length);

    [Fact]
    public void Hospitals_without_outcome_with_other_features_or_without_consent_are_left_out_by_name()
    {
        var asked = Ask(Counts(200), Counts(100) with { Slides = null }, Counts(4) with { Excluded = [0, 0, 58] },
            Counts(90) with { Slides = Slides with { Contract = new string('b', 64) } }, null);

        var draft = PastedDraft.FromAnswers(asked, new DraftChoices());

        Assert.Equal(["h0", "h1"], draft.Read().Sites.Select(site => site.Id.Value));
        Assert.Collection(draft.Notes, note => Assert.StartsWith("h2: The outcome is missing", note),
            note => Assert.StartsWith("h3: Its slides were extracted with another", note),
                note => Assert.StartsWith("h4 has declined", note));
    }

    [Fact]
    public void A_mostly_missing_variable_does_not_predict_and_a_rare_code_is_not_adjusted_for()
    {
        var sparse = Counts(200) with { Values = [[-3], [170], [2, 196, 4]] };
        var asked = Ask(sparse, sparse, sparse);

        var study = PastedDraft.FromAnswers(asked, Agreed).Read();

        Assert.Equal(["age", "node"], study.Inputs.Clinical.ToList());
        Assert.Equal(["age"], study.Analyses!.AdjustFor!.Value.ToList());
        Assert.Equal(["Missing for most patients: ki67."], new Feasibility(asked).ListFindings(new SiteId("h1")));
    }

    [Fact]
    public void Choices_reach_the_protocol_and_wrong_ones_are_named()
    {
        var asked = Ask(Counts(200), Counts(120), Counts(90), Counts(80), Counts(70));

        var study = PastedDraft.FromAnswers(asked,
            new DraftChoices { Study = "second", External = ["h3"], Without = ["h4"], Predictors = ["node"], Epsilon = 5 }).Read();

        Assert.Equal(("second", 4, 3, 5.0), (study.Study, study.Sites.Length, study.MainSites.Length, study.Privacy!.Epsilon));
        Assert.Equal(["node"], study.Inputs.Clinical.ToList());
        Assert.All<DraftChoices>(
            [new() { Without = ["h9"] }, new() { AdjustFor = ["response"] }, new() { Study = "A\nb" }, new() { Epsilon = -1 }],
            wrong => Assert.ThrowsCode(ErrorCodes.UsageWrong, () => PastedDraft.FromAnswers(asked, wrong)));
    }

    /// <summary>With 100 of each class, Hanley and McNeil's standard error at .75 is .0345; and exp(2.8 / 10) is 1.32.</summary>
    [Theory]
    [InlineData("response", "a difference of 0.10 in AUC")]
    [InlineData("survival", "a hazard ratio of 1.32")]
    public void Four_hundred_cross_validated_patients_detect_what_two_hundred_tested_ones_would(string example, string words)
    {
        var asked = Ask(Counts(200), Counts(100), Counts(100));

        Assert.Contains(words, DetectableEffect.Describe(
            new Feasibility(asked with { Question = QuestionFile.FindExample(example) with { Sites = asked.Question.Sites } })));
    }

    [Fact]
    public void Counts_of_patients_get_noise_of_three_and_those_of_variables_share_as_much()
    {
        var draws = Enumerable.Range(0, 4000).Select(seed => Counts(0).AddNoise(new RandomStream((ulong)seed, "h", "", 0))).ToList();
        double Deviation(Func<QuestionCounts, long> cell) => Math.Sqrt(draws.Average(draw => Math.Pow(cell(draw), 2)));

        Assert.Equal(3, Deviation(draw => draw.WithoutOutcome), 0.15);
        Assert.Equal(3 * Math.Sqrt(2), Deviation(draw => draw.Excluded[0] - draw.Outcomes[0]), 0.2);
        Assert.Equal(3 * Math.Sqrt(3), Deviation(draw => draw.Values[2][1]), 0.25);
    }

    [Theory]
    [InlineData(", typical: 25", "", "'ki67' needs a typical value")]
    [InlineData("{variable: age, min: 18}", "{variable: response, codes: yes}", "the same class of 'response'")]
    [InlineData("encoder:", "model:", "'model' is not known here")]
    public void A_question_that_could_not_be_drafted_is_not_asked(string part, string replacement, string fault) => Assert.Contains(fault,
        Assert.ThrowsCode(ErrorCodes.ProtocolInvalid,
            () => QuestionFile.Parse(QuestionFile.Write(Response).Replace(part, replacement), "q")).Fault);

    [Fact]
    public void A_ledger_takes_only_a_whole_question_and_only_its_cells_from_its_hospitals()
    {
        var asked = Ask(Counts(50));
        var answer = asked.Answers[0];

        Assert.All(QuestionFile.Examples, e => Assert.Equal(e.Encode(), QuestionFile.Parse(QuestionFile.Write(e), "q").Encode()));
        Assert.NotNull(StudyQuestion.Decode(Response.Encode()));
        Assert.Null(StudyQuestion.Decode((Response with { Task = new RegressionTask("size") }).Encode()));
        Assert.Null(StudyQuestion.Decode(Response.Encode().Replace("\"encoder\"", "\"later\"")));
        Assert.True(asked.Accepts(answer));
        Assert.False(asked.Accepts(answer with { Site = new SiteId("other") }));
        Assert.False(asked.Accepts(answer with { Counts = Counts(50) with { Values = [[0, 61], [0], [0, 1, 2]] } }));
    }

    [Fact]
    public void The_example_for_response_asks_for_routine_biopsies_from_before_the_treatment() =>
        Assert.Matches("H&E.*specimen.*biopsy.*timepoint.*before", QuestionWords.DescribePatients(Example));

    [Fact]
    public void A_draft_names_both_classes_and_warns_of_a_code_that_belongs_to_neither()
    {
        var asked = Ask(Counts(200), Counts(120), Counts(60));
        var outcome = Response.Find("response");
        var dictionary = Response.Dictionary.Replace(outcome, outcome with { Codes = ["no", "yes", "pending"] });

        var draft = PastedDraft.FromAnswers(asked with { Question = asked.Question with { Dictionary = dictionary } }, new DraftChoices());

        Assert.Contains("negative: no/pending (about 190)", draft.Protocol);
        Assert.Contains("pending count as negative", Assert.Single(draft.Notes));
        Assert.Equal("H&E", draft.Read().Stain);
    }

    [Theory]
    [InlineData(600, 200, "up to 0.01 of its AUC", null)]
    [InlineData(50, 200, "up to 0.07 of its AUC", null)]
    [InlineData(10, 200, "near chance", "About 10 patients of the rarer class are few")]
    [InlineData(600, 20, "up to 0.01 of its AUC", "The external validation has about 10")]
    public void The_cost_of_a_guarantee_follows_from_the_answers(long each, long external, string cost, string? warning)
    {
        var asked = Ask(Counts(each), Counts(each), Counts(external));
        var study = PastedDraft.FromAnswers(asked, new DraftChoices { External = ["h2"] }).Read();

        var guarantee = ProtectionForecast.Of(new Feasibility(asked), study)!.Guarantee;

        Assert.Contains(cost, guarantee.Costs);
        Assert.Equal(warning is null ? 0 : 1, guarantee.Warnings.Length);
        Assert.All(guarantee.Warnings, found => Assert.StartsWith(warning!, found));
    }

    [Fact]
    public void The_deaths_decide_how_many_terms_a_survival_study_has()
    {
        var asked = Ask(Counts(300) with { Outcomes = [4, 296] });
        var survival = asked with { Question = asked.Question with { Task = new SurvivalTask("months", "response") } };

        Assert.Empty(AnswerTerms.Choose(new Feasibility(asked), asked.Question.Inputs, hasScore: false));
        Assert.Equal(3, AnswerTerms.Choose(new Feasibility(survival), asked.Question.Inputs, hasScore: false).Count);
    }

    private static QuestionCounts Counts(long patients) =>
        new([0, 0, 0], [patients / 2, patients / 2], [[0], [0], [0, patients / 2, patients / 2]], Slides);

    private static QuestionState Ask(params QuestionCounts?[] answers) => new(new string('c', 64),
        Response with { Sites = [.. answers.Select((_, i) => new SiteSpec(new SiteId($"h{i}"), SiteRole.Train))] }, "a test", "test", 0,
        [.. answers.Select((counts, i) => new QuestionAnswered(new SiteId($"h{i}"), 1, Head.Empty, "", "test", "", counts))]);
}
