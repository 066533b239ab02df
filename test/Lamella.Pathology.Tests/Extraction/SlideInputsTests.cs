namespace Lamella.Pathology.Tests;

public sealed class SlideInputsTests
{
    [Fact]
    public void Every_threshold_changes_both_hashes()
    {
        var usual = SlideInputs.Of("", new QualityOptions());
        Assert.All(typeof(QualityOptions).GetProperties(), threshold =>
        {
            var quality = new QualityOptions();
            threshold.SetValue(quality, Convert.ChangeType(77, threshold.PropertyType));
            var changed = SlideInputs.Of("", quality);
            Assert.NotEqual(usual.Hash, changed.Hash);
            Assert.NotEqual(usual.FirstHash, changed.FirstHash);
        });
    }
}
