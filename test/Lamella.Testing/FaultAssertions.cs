using Xunit;

namespace Lamella.Testing;

/// <summary>Assertions about expected faults.</summary>
internal static class FaultAssertions
{
    extension(Assert)
    {
        /// <summary>Verifies that an act fails with a code, and that what happened names these words; returns the fault.</summary>
        public static LamellaException ThrowsCode(string code, Action act, params string[] words) =>
            Verify(Assert.Throws<LamellaException>(act), code, words);

        /// <summary>Verifies that an act fails with a code, and that what happened names these words; returns the fault.</summary>
        public static LamellaException ThrowsCode(string code, Func<object?> act, params string[] words) =>
            Verify(Assert.Throws<LamellaException>(act), code, words);

        /// <summary>Verifies that an act fails with a code, and that what happened names these words; returns the fault.</summary>
        public static async Task<LamellaException> ThrowsCodeAsync(string code, Func<Task> act, params string[] words) =>
            Verify(await Assert.ThrowsAsync<LamellaException>(act), code, words);
    }

    private static LamellaException Verify(LamellaException fault, string code, string[] words)
    {
        Assert.Equal(code, fault.Code);
        Assert.All(words, word => Assert.Contains(word, fault.Fault));
        return fault;
    }
}
