namespace Lamella.Storage.Tests;

public sealed class JobAnswerTests
{
    [Fact]
    public void Answers_keep_their_released_JSON()
    {
        var written = JobAnswers.Table.Write("id", new TableOutline(3, []));

        Assert.Equal("""{"Rows":3,"Columns":[]}""", written.Slides?.GetRawText());
        Assert.Equal(3, JobAnswers.Table.Read(written)?.Rows);
        Assert.Equal("{}", JobAnswers.Queue.Write("id", new QueueWorkDone()).Slides?.GetRawText());
    }

    [Fact]
    public void A_result_of_another_shape_is_no_answer()
    {
        Assert.Null(JobAnswers.Table.Read(new JobResult("id")));
        Assert.Null(JobAnswers.Table.Read(new JobResult("id") { Slides = JsonElement.Parse("[3]") }));
    }
}
