namespace Lamella.Simulation;

/// <summary>The hash by which the results of releases up to 0.6.0 know their maps, tables and bags.</summary>
internal static class EarlierFingerprint
{
    private const int EndBytes = 16384;

    public static string Of(Study study)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        void Add(string text) => hash.AppendData(Encoding.UTF8.GetBytes(text + "\n"));
        var widest = study.Protocol.EachModel().FirstOrDefault(model => model.Inputs.Bags is not null);
        foreach (var (site, source) in study.Sites)
        {
            Add(site.Value);
            if (source.Secret is { } secret)
                hash.AppendData(SHA256.HashData(secret));
            hash.AppendData(File.ReadAllBytes(source.MapFile));
            var tables = source.Map.Tables.Select(table => table.File).Concat(source.Map.Slides is { } slides ? [slides.File] : []);
            foreach (var file in tables.Select(table => Path.Combine(source.Folder, table)).Where(File.Exists))
                hash.AppendData(SHA256.HashData(File.ReadAllBytes(file)));

            var folder = Path.Combine(source.Folder, source.Map.Bags);
            if (widest is null || !Directory.Exists(folder))
                continue;

            var loader = new SiteDataLoader(widest, widest.Sites.First(own => own.Id == site), source);
            loader.OpenBags(loader.ReadCohort(widest.Seeds[0]));
            if (loader.Contract is { } contract)
                Add(contract.Hash());
            foreach (var bag in BagFiles.ListWithHidden(folder).Select(file => new FileInfo(file)))
            {
                Add($"{Path.GetRelativePath(folder, bag.FullName)} {bag.Length}");
                hash.AppendData(ReadEnds(bag));
            }
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    private static byte[] ReadEnds(FileInfo bag)
    {
        using var file = bag.OpenRead();
        var ends = new byte[2 * EndBytes];
        var read = file.ReadAtLeast(ends.AsSpan(0, EndBytes), EndBytes, throwOnEndOfStream: false);
        file.Position = Math.Max(0, bag.Length - EndBytes);
        read += file.ReadAtLeast(ends.AsSpan(read, EndBytes), EndBytes, throwOnEndOfStream: false);
        return ends[..read];
    }
}
