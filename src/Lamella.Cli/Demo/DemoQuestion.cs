namespace Lamella.Cli;

/// <summary>Asks the question of <c>demo --open</c>. All hospitals answer it but the last, which has the console.</summary>
internal static class DemoQuestion
{
    public static async Task AskAsync(DemoFolder folder, DemoFederation federation, StudyProtocol study, string by,
        CancellationToken cancellation)
    {
        var file = Path.Combine(folder.FullName, "question.yaml");
        var example = QuestionFile.FindExample("response");
        var question = example with
        {
            Study = "over-45",
            Title = "Response to therapy from the age of 45",
            Sites = study.Sites,
            Include = [.. example.Include!.Value.Select(rule => rule.Variable == "age" ? rule with { Min = 45 } : rule)],
        };
        DurableFile.ReplaceText(file, QuestionFile.Write(question));
        await DemoTerminal.DoAsync(cancellation, "study", "ask", file, "--at", federation.CoordinatorPlace,
            "--purpose", "To try a question in the browser.", "--by", by);
        await Task.WhenAll(study.Sites.SkipLast(1).Select(site => federation.AnswerAsync(question.Study, site.Id, by, cancellation)));
    }
}
