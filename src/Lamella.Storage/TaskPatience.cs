namespace Lamella.Storage;

/// <summary>Waits for a task for a limited time, and leaves no timer behind.</summary>
internal static class TaskPatience
{
    extension(Task task)
    {
        /// <summary>Gets whether the task has ended in time. Its result or failure stays with the task.</summary>
        public async Task<bool> EndsWithinAsync(TimeSpan limit, TimeProvider time)
        {
            await task.WaitAsync(limit, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return task.IsCompleted;
        }
    }
}
