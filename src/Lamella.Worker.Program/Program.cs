// Not Console.In, which reads on the caller's thread: the end of the input has to be seen while a job runs.
using var input = new StreamReader(Console.OpenStandardInput(), new UTF8Encoding(false));

// The small buffer of the console's own writer would cut the lines that are sent together into many writes.
await using var output = new StreamWriter(Console.OpenStandardOutput(), new UTF8Encoding(false), bufferSize: 1 << 14) { NewLine = "\n" };
await WorkerProgram.RunAsync(input, output);
