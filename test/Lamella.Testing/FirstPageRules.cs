using System.Text.RegularExpressions;
using System.Xml.Linq;
using Xunit;

namespace Lamella.Testing;

/// <summary>What the summary of every report must keep to.</summary>
internal static class FirstPageRules
{
    /// <summary>Fails unless the summary is first, has at most 250 words, and gives each question one sentence.</summary>
    public static void AssertKept(XElement page)
    {
        var summary = page.Descendants("section").First();
        var prose = summary.DescendantNodes().OfType<XText>().Where(text => !text.Ancestors("svg").Any());
        var answers = summary.Descendants("h3").Select(question => question.Parent!).ToList();

        Assert.Equal("summary", summary.Attribute("id")!.Value);
        Assert.InRange(prose.Sum(text => Regex.Count(text.Value, @"\S+")), 10, 250);
        Assert.NotEmpty(answers);
        Assert.All(answers, answer => Assert.DoesNotContain(". ", Assert.Single(answer.Elements("p")).Value));

        // Only an answer without a figure may lack its picture.
        var bare = answers.Where(answer => answer.Element("figure") is null);
        const string WithoutFigure = "cannot say|has no|does not test|too early|No hospital|Not known|Not tested|Too few|would be enough";
        Assert.All(bare, answer => Assert.Matches(WithoutFigure, answer.Value));
    }
}
