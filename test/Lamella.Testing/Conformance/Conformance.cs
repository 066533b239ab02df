namespace Lamella.Testing;

/// <summary>Tests of what keeps data. Each test has a medium of its own, made when it is used first.</summary>
public abstract class Conformance<TMedium> : IDisposable
    where TMedium : class, IDisposable
{
    private TMedium? medium;

    /// <summary>The test's medium, with plenty of room.</summary>
    protected TMedium Medium => medium ??= NewMedium();

    /// <summary>The test's medium, where it is to be a small one that can be filled.</summary>
    protected TMedium SmallMedium => medium ??= NewSmallMedium();

    public void Dispose()
    {
        medium?.Dispose();
        GC.SuppressFinalize(this);
    }

    internal abstract TMedium NewMedium();

    /// <summary>A new medium of a few megabytes at the most.</summary>
    internal abstract TMedium NewSmallMedium();
}
