namespace Lamella.Storage;

/// <summary>A value in a graph, mostly a matrix. Each operation adds a node.</summary>
internal readonly record struct OnnxValue(OnnxGraph Graph, string Name)
{
    public static OnnxValue operator +(OnnxValue a, OnnxValue b) => a.Apply("Add", b);

    public static OnnxValue operator -(OnnxValue a, OnnxValue b) => a.Apply("Sub", b);

    public static OnnxValue operator *(OnnxValue a, OnnxValue b) => a.Apply("Mul", b);

    public static OnnxValue operator /(OnnxValue a, OnnxValue b) => a.Apply("Div", b);

    public static OnnxValue operator +(OnnxValue a, long b) => a + a.Constant(b);

    public static OnnxValue operator -(OnnxValue a, long b) => a - a.Constant(b);

    public static OnnxValue operator /(OnnxValue a, long b) => a / a.Constant(b);

    public static OnnxValue operator *(OnnxValue a, float b) => a * a.Constant(b);

    public static OnnxValue operator +(OnnxValue a, float b) => a + a.Constant(b);

    /// <summary>Applies an operation to this value and others.</summary>
    public OnnxValue Apply(string operation, params ReadOnlySpan<OnnxValue> others) => Graph.Apply(operation, [this, .. others]);

    /// <summary>Gets a constant with one element.</summary>
    public OnnxValue Constant<T>(T value)
        where T : unmanaged => Graph.AddTensor<T>([1], [value]);

    /// <summary>Converts the elements to floats, doubles or 64-bit integers.</summary>
    public OnnxValue To<T>() => Graph.Apply("Cast", [this], ("to", OnnxGraph.TypeOf<T>()));

    public OnnxValue Reshape(params ReadOnlySpan<long> shape) => Apply("Reshape", Graph.AddTensor([shape.Length], shape));

    public OnnxValue MatMul(OnnxValue other) => Apply("MatMul", other);

    /// <summary>Applies a linear layer.</summary>
    /// <param name="weight">Weight [outputs, columns].</param>
    /// <param name="bias">What is added, if anything.</param>
    public OnnxValue Linear(OnnxValue weight, params ReadOnlySpan<OnnxValue> bias) =>
        Graph.Apply("Gemm", [this, weight, .. bias], ("transB", 1L));

    public OnnxValue Transpose() => Graph.Apply("Transpose", [this], ("perm", new long[] { 1, 0 }));

    /// <summary>Computes the softmax of each row.</summary>
    public OnnxValue Softmax() => Graph.Apply("Softmax", [this], ("axis", -1L));

    /// <summary>Gets the number of rows.</summary>
    public OnnxValue CountRows() => Graph.Apply("Shape", [this], ("start", 0L), ("end", 1L));

    /// <summary>Gets the mean of the rows, as one row.</summary>
    public OnnxValue Mean() => Graph.Apply("ReduceMean", [this], ("axes", new long[] { 0 }));

    /// <summary>Gets the highest value of each column, as one row.</summary>
    public OnnxValue Max() => Graph.Apply("ReduceMax", [this], ("axes", new long[] { 0 }));

    /// <summary>Gets the rows from one number up to another.</summary>
    public OnnxValue Rows(OnnxValue from, OnnxValue to) => Apply("Slice", from, to);

    public OnnxValue FirstRow() => Rows(Constant(0L), Constant(1L));

    /// <summary>Puts the rows of another value below these.</summary>
    public OnnxValue Above(OnnxValue other) => Graph.Apply("Concat", [this, other], ("axis", 0L));

    /// <summary>Sorts each column, and gets its first values.</summary>
    /// <param name="count">Number of values, at most that of the rows.</param>
    /// <param name="largest">Whether to start with the highest value.</param>
    public OnnxValue Sort(OnnxValue count, bool largest) =>
        Graph.Apply("TopK", 2, [this, count], ("axis", 0L), ("largest", largest ? 1L : 0L))[0];
}
