namespace Lamella.Learning;

/// <summary>Treats the rows of a bag as the pixels of an image, and their features as its channels, without copying them.</summary>
internal static class RowImage
{
    /// <summary>Views [rows, width] as [1, width, rows / columns, columns].</summary>
    public static Tensor FromRows(Tensor rows, long columns) => rows.reshape(1, -1, columns, rows.shape[1]).permute(0, 3, 1, 2);

    /// <summary>Views an image as [rows, width].</summary>
    public static Tensor ToRows(Tensor image) => image.permute(0, 2, 3, 1).reshape(-1, image.shape[1]);

    /// <summary>Convolves each channel with its own kernel [width, 1, height, breadth]. The image keeps its size.</summary>
    public static Tensor Convolve(Tensor image, Tensor kernels, Tensor? bias) => nn.functional.conv2d(image, kernels, bias,
        strides: [1, 1], padding: [kernels.shape[2] / 2, kernels.shape[3] / 2], dilation: [1, 1], groups: image.shape[1]);
}
