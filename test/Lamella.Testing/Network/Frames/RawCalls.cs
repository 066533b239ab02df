using Grpc.Core;

namespace Lamella.Testing;

/// <summary>The calls of the wire contract with bytes in the place of messages.</summary>
internal static class RawCalls
{
    private static readonly Marshaller<byte[]> AsIs = Marshallers.Create(static bytes => bytes, static bytes => bytes);

    public static Method<byte[], byte[]> Join { get; } = Of(MethodType.Unary, "Enrolment", "Join");

    public static Method<byte[], byte[]> Renew { get; } = Of(MethodType.Unary, "Enrolment", "Renew");

    public static Method<byte[], byte[]> Connect { get; } = Of(MethodType.DuplexStreaming, "Federation", "Connect");

    private static Method<byte[], byte[]> Of(MethodType type, string service, string name) =>
        new(type, $"lamella.v1.{service}", name, AsIs, AsIs);
}
