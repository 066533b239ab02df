namespace Lamella.Web;

/// <summary>Runs slow work once for each key in the background, so that a page can answer at once and show how far it is.</summary>
/// <param name="maxCount">Number of results that are kept.</param>
/// <param name="discard">Removes what a result has left on the disk.</param>
internal sealed class Preparations<T>(int maxCount, Action<T>? discard = null)
{
    private readonly OrderedDictionary<string, Preparation<T>> all = [];

    /// <summary>Gets the work for a key, and starts it if needed. Work that has failed is returned once, and then started again.</summary>
    public Preparation<T> Get(string key, Func<Action<JobProgress>, Task<T>> work)
    {
        lock (all)
        {
            if (!all.Remove(key, out var found))
                found = new Preparation<T>(work);
            if (!found.Work.IsFaulted)
                all.Add(key, found);
            foreach (var (old, ended) in all.Where(p => p.Value.Work.IsCompleted).SkipLast(maxCount).ToList())
            {
                all.Remove(old);
                if (ended.Work.IsCompletedSuccessfully)
                    discard?.Invoke(ended.Work.Result);
            }

            return found;
        }
    }
}

/// <summary>Work in the background.</summary>
internal sealed class Preparation<T>
{
    internal Preparation(Func<Action<JobProgress>, Task<T>> work) => Work = Task.Run(() => work(step => Progress = step));

    public Task<T> Work { get; }

    /// <summary>Gets how far it is; null if it has not said.</summary>
    public JobProgress? Progress { get; private set; }
}
