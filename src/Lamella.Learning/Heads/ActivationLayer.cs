namespace Lamella.Learning;

internal sealed class ActivationLayer(ActivationKind function) : ILayer
{
    public Tensor Forward(Tensor x, ForwardPass pass) => function switch
    {
        ActivationKind.Relu => x.relu(),
        ActivationKind.LeakyRelu => x.LeakyRelu(ActivationBlock.Leak),
        ActivationKind.Gelu => nn.functional.gelu(x),
        ActivationKind.Tanh => x.tanh(),
        _ => x.sigmoid(),
    };
}
