using System.Text.Json.Serialization.Metadata;

namespace Lamella.Site.Tests;

/// <summary>Jobs and results have the bytes that the plain serialiser gives them, as in earlier releases.</summary>
public sealed class JobEncodingTests
{
    private static readonly JsonSerializerOptions Plain = new(JobFolder.Json) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    [Theory]
    [InlineData("""{"kind":"self-test","triesCard":true}""")]
    [InlineData("""{ "kind": "self-test", "triesCard": true }""")]
    [InlineData("""{"kind":"self-test","formatVersion":1,"triesCard":true}""")]
    public void A_job_is_read_in_any_layout_and_written_in_the_plain_one(string json)
    {
        var job = JobEncoding.Decode("job.json", Encoding.UTF8.GetBytes(json));

        Assert.Equal(JsonSerializer.SerializeToUtf8Bytes<JobSpec>(new SelfTestJob { TriesCard = true }, Plain), JobEncoding.Encode(job));
    }

    [Fact]
    public void A_result_keeps_its_parts_and_an_unknown_key_in_one_is_refused()
    {
        var inner = new CohortDescription("hash", ["patient"], [], Leak: null) { Remaining = 0 };
        var json = JsonSerializer.Serialize(new JobResult("id") { Cohort = inner with { Further = [inner] } }, Plain);

        Assert.Equal(json, JsonSerializer.Serialize(JsonSerializer.Deserialize<JobResult>(json, JobFolder.Json), JobFolder.Json));
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<JobResult>(json.Replace("remaining", "other"), JobFolder.Json));
    }
}
