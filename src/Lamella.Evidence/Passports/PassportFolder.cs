using System.Text.Encodings.Web;

namespace Lamella.Evidence;

/// <summary>
/// A model as a folder that others can apply: protocol, weights, scaling, ONNX and a card for people. <c>passport.json</c> has the hash of
/// each file and is signed, so that one changed byte is noticed.
/// </summary>
internal sealed class PassportFolder
{
    /// <summary>Name of the page for people.</summary>
    public const string Card = "card.html";

    /// <summary>Name of the model in the format that most programs run; missing if a part of it stayed at the hospitals.</summary>
    public const string Onnx = "model.onnx";

    /// <summary>Name of the signed file.</summary>
    public const string Facts = "passport.json";

    /// <summary>Name of the contract with which new slides are extracted; missing unless the study sets it.</summary>
    internal const string Extraction = "extraction.json";

    private const string Signature = "signature.json", ProtocolName = "protocol.json",
        Weights = StartSpec.ModelName, Totals = StartSpec.ScalingName;

    /// <summary>Maximum size of the files that are read as a whole, in bytes.</summary>
    private const int MaxTextBytes = 64 << 20;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private readonly string folder;

    private PassportFolder(string folder, ModelPassport passport, PassportSignature signature, bool provesIdentity) =>
        (this.folder, Passport, Key, ProvesIdentity) = (folder, passport, signature.PublicKey, provesIdentity);

    /// <summary>Gets the names of all files that a passport can have.</summary>
    public static ImmutableArray<string> FileNames { get; } = [Facts, Signature, ProtocolName, Weights, Totals, Onnx, Card, Extraction];

    public ModelPassport Passport { get; }

    /// <summary>Gets the public key that signed it.</summary>
    public string Key { get; }

    /// <summary>Gets whether the signature proves who signed; false for simulated studies, where anybody can sign.</summary>
    public bool ProvesIdentity { get; }

    /// <summary>Gets whether the folder has the sums that scale the inputs without noise, as releases up to 0.2.0 write them.</summary>
    internal bool HasExactSums => Passport.TrainedSha256 is null && File.Exists(Path.Combine(folder, Totals));

    /// <summary>Gets whether a simulation's passport states an epsilon, as releases up to 0.4.0 write it.</summary>
    internal bool HasFalseGuarantee =>
        Passport.IsSimulated && Passport.Privacy.Any(line => line.StartsWith("Differential privacy: epsilon", StringComparison.Ordinal));

    /// <summary>Writes a passport's folder.</summary>
    /// <param name="folder">Created if missing; earlier files are replaced.</param>
    /// <param name="weights">The model's file.</param>
    /// <param name="totals">The sums that scale its inputs, which the folder gets only with noise; null if it needs none.</param>
    /// <param name="signer">Signs it.</param>
    /// <param name="scheme">The name of its signatures.</param>
    public static PassportFolder Write(string folder, ModelPassport passport, StudyProtocol protocol, Stream weights, ColumnSums? totals,
        ISigner signer, string scheme)
    {
        DurableFile.CreateFolder(folder);
        var files = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        void Add(string name, Action<Stream> write)
        {
            var path = Path.Combine(folder, name);
            DurableFile.Replace(path, write);
            files[name] = HashOf(path)!;
        }

        Add(ProtocolName, stream => stream.Write(ProtocolEncoding.Encode(protocol)));
        protocol = protocol.ForModel(passport.Strategy);
        if (protocol.Inputs.Bags?.Extraction is { } extraction)
            Add(Extraction, stream => stream.Write(Encoding.UTF8.GetBytes(ContractText.Write(extraction))));
        Add(Weights, weights.CopyTo);
        var exact = protocol.Training.KeepLocal.IsEmpty ? totals : null;
        if (exact is not null || passport.Rescaling is not null)
        {
            var shape = UpdateLayout.ShapeOf(protocol);
            var trained = Safetensors.Read(new MemoryStream(File.ReadAllBytes(Path.Combine(folder, Weights))), shape.Finished, "The model");
            var released = passport.Rescaling?.ApplyToWeights(shape, trained) ?? trained;
            passport = passport with { TrainedSha256 = files[Weights] };
            if (exact is not null)
            {
                passport = passport with { Privacy = passport.Privacy.Add(DescribeScale(protocol)) };
                totals = PublishedScale.AddNoise(protocol, exact);
                released = PublishedScale.Convert(protocol, released, exact, totals);
                Add(Totals, totals.Write);
            }

            Add(Weights, stream => Safetensors.Write(stream, shape.Finished, released));
        }

        if (IsWhole(protocol))
        {
            using var file = File.OpenRead(Path.Combine(folder, Weights));
            Add(Onnx, stream => WriteOnnx(stream, protocol, file, totals));
        }

        Add(Card, stream => Html.Write(stream, BuildCard(passport, protocol)));
        var bytes = JsonSerializer.SerializeToUtf8Bytes(passport with { Files = files.ToImmutable() }, Json);
        DurableFile.Replace(Path.Combine(folder, Facts), stream => stream.Write(bytes));
        JsonFile.Replace(Path.Combine(folder, Signature),
            new PassportSignature(scheme, signer.PublicKey, Convert.ToBase64String(signer.Sign(SHA256.HashData(bytes)))), Json);
        return Open(folder);
    }

    /// <summary>Opens a passport and checks its signature and every file.</summary>
    /// <exception cref="LamellaException">
    /// The folder has no passport (<see cref="ErrorCodes.FileMissing"/>), or a file was changed after signing
    /// (<see cref="ErrorCodes.PassportInvalid"/>).
    /// </exception>
    public static PassportFolder Open(string folder)
    {
        if (!File.Exists(Path.Combine(folder, Facts)))
            throw new LamellaException(ErrorCodes.FileMissing, $"'{folder}' has no model: there is no {Facts}.",
                "Choose the folder 'passport' in the results of 'simulate' or 'study fetch'.");
        var (bytes, signed) = (ReadBytes(folder, Facts), ReadBytes(folder, Signature));
        FormatVersion.RequireJson(Path.Combine(folder, Facts), bytes);
        var signature = Parse<PassportSignature>(Signature, signed);
        if (SignatureSchemes.Find(signature.Scheme) is not { } scheme || !IsSigned(scheme, signature, bytes)
            || !IsUnchanged(signed, signature))
            throw Changed(Facts, "the signature is invalid");
        var passport = Parse<ModelPassport>(Facts, bytes);
        foreach (var name in new[] { ProtocolName, Weights, Card }.Concat(passport.Files.Keys))
        {
            if (name != Path.GetFileName(name) || !passport.Files.TryGetValue(name, out var hash)
                || HashOf(Path.Combine(folder, name)) is not { } found)
                throw Changed(name, "the file is missing");
            if (found != hash)
                throw Changed(name, "the file was changed after signing");
        }

        if (passport.Files[ProtocolName] != passport.ProtocolSha256)
            throw Changed(ProtocolName, "the protocol belongs to another study");
        if (passport.Results.IsDefault || (passport.Results.IsEmpty && !passport.IsGiven))
            throw Changed(Facts, "the model's results are missing");
        return new PassportFolder(folder, passport, signature, scheme.ProvesIdentity);
    }

    /// <summary>Reads the study's protocol; of several models, that of this one.</summary>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public StudyProtocol ReadProtocol()
    {
        try
        {
            return ProtocolEncoding.Decode(ReadBytes(folder, ProtocolName)).ForModel(Passport.Strategy);
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            throw Changed(ProtocolName, "the file contains no valid protocol");
        }
    }

    /// <summary>Gets whether the card is what this version writes for the model.</summary>
    public bool HasOwnCard()
    {
        using var card = new MemoryStream();
        Html.Write(card, BuildCard(Passport, ReadProtocol()));
        return card.ToArray().AsSpan().SequenceEqual(ReadBytes(folder, Card));
    }

    /// <summary>Gets whether the ONNX file, if there is one, is what this version writes for the model.</summary>
    public bool HasOwnOnnx()
    {
        if (ReadOnnx() is not { } onnx)
            return true;
        var protocol = ReadProtocol();
        using var file = OpenWeights();
        using var model = new MemoryStream();
        WriteOnnx(model, protocol, file, ReadTotals(protocol));
        return model.ToArray().AsSpan().SequenceEqual(onnx);
    }

    /// <summary>Reads the model's ONNX file; null if it has none.</summary>
    public byte[]? ReadOnnx() => Passport.Files.ContainsKey(Onnx) ? File.ReadAllBytes(Path.Combine(folder, Onnx)) : null;

    /// <summary>Opens the model's weights.</summary>
    public FileStream OpenWeights() => File.OpenRead(Path.Combine(folder, Weights));

    /// <summary>Reads the sums that scale the inputs of these weights; null if the model needs none.</summary>
    public ColumnSums? ReadTotals(StudyProtocol protocol)
    {
        if (!Passport.Files.ContainsKey(Totals))
            return null;
        using var file = File.OpenRead(Path.Combine(folder, Totals));
        return ColumnSums.Read(file, protocol, Totals);
    }

    /// <summary>Deletes a passport's files, so that none stays beside the next passport. Other files stay.</summary>
    internal static void Clear(string folder)
    {
        if (!Directory.Exists(folder))
            return;
        foreach (var name in FileNames)
            File.Delete(Path.Combine(folder, name));
    }

    /// <summary>Gets the tensors of a model that others can apply.</summary>
    /// <exception cref="LamellaException">The model has layers that stayed at the hospitals.</exception>
    internal static ParameterManifest RequireShared(StudyProtocol protocol)
    {
        if (!protocol.Training.KeepLocal.IsEmpty)
            throw new LamellaException(ErrorCodes.ManifestMismatch, "Some layers of this model stayed at the hospitals that trained it.",
                "Use a model of a study without 'keepLocal'.");
        return UpdateLayout.ShapeOf(protocol).Finished;
    }

    private static XElement BuildCard(ModelPassport passport, StudyProtocol protocol) =>
        protocol.IsRetired ? RetiredResults.BuildCard(passport) : ModelCard.Of(passport, protocol);

    private static string DescribeScale(StudyProtocol protocol)
    {
        if (PublishedScale.IsHidden(protocol))
            return "The means and deviations that scale the inputs carry noise, and the weights make up for it. They do not describe the "
                + "patients.";
        if (!protocol.Inputs.HasExactSums)
            return "The means and deviations that scale the inputs carry little more than the hospitals' own noise. Whoever holds the "
                + "data may recognise some patients by them.";
        return "This model needs the means and deviations of its study almost exactly. Whoever holds the data may recognise patients by "
            + "them.";
    }

    private static void WriteOnnx(Stream to, StudyProtocol protocol, Stream weights, ColumnSums? totals) => OnnxModel.Write(to, protocol,
        Safetensors.Read(weights, UpdateLayout.ShapeOf(protocol).Finished, "The model"), InputScales.FromTotals(protocol, totals));

    /// <summary>Gets whether nothing of a model stayed at the hospitals, neither layers nor scales.</summary>
    private static bool IsWhole(StudyProtocol protocol) => protocol.Training.KeepLocal.IsEmpty && !InputScales.AreOfEachSite(protocol);

    /// <summary>Gets whether the signature's file has nothing else in it. Releases up to 0.3.0 write it with CRLF on Windows.</summary>
    private static bool IsUnchanged(byte[] file, PassportSignature signature)
    {
        var text = JsonSerializer.Serialize(signature, Json);
        return file.SequenceEqual(Encoding.UTF8.GetBytes(text)) || file.SequenceEqual(Encoding.UTF8.GetBytes(text.Replace("\n", "\r\n")));
    }

    private static bool IsSigned(ISignatureScheme scheme, PassportSignature signature, byte[] bytes)
    {
        var signed = new byte[signature.Signature.Length];
        return Convert.TryFromBase64String(signature.Signature, signed, out var length)
            && Convert.ToBase64String(signed, 0, length) == signature.Signature
            && scheme.Verify(signature.PublicKey, SHA256.HashData(bytes), signed.AsSpan(0, length));
    }

    /// <summary>Gets the hash of a file; null if it is missing, empty, a link or a device.</summary>
    private static string? HashOf(string path)
    {
        using var file = JobFolder.OpenRegularFile(path);
        return file is null ? null : Convert.ToHexStringLower(SHA256.HashData(file));
    }

    private static byte[] ReadBytes(string folder, string name)
    {
        using var file = JobFolder.OpenRegularFile(Path.Combine(folder, name));
        if (file is not { Length: < MaxTextBytes })
            throw Changed(name, "the file is missing or too large");
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    private static T Parse<T>(string name, byte[] bytes)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(bytes, Json) ?? throw new JsonException("It contains null.");
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            throw Changed(name, "the file is damaged");
        }
    }

    private static LamellaException Changed(string file, string why) => new(ErrorCodes.PassportInvalid,
        $"The model's passport is invalid. {file}: {why}.",
        "Do not use this model. Get the folder again from those who trained it, unchanged and with all files.");
}

/// <param name="Scheme">How it was signed.</param>
/// <param name="Signature">Signature of the SHA-256 of <c>passport.json</c>, base64.</param>
internal sealed record PassportSignature(string Scheme, string PublicKey, string Signature);
