using System.ComponentModel;
using System.IO;
using System.Linq;
using Microsoft.Build.Framework;
using Mono.Cecil;

/// <summary>Copies a reference assembly, and marks its public types as not browsable, except those that a file lists.</summary>
public sealed class HideOtherTypes : Microsoft.Build.Utilities.Task
{
    [Required]
    public string Source { get; set; } = "";

    [Required]
    public string Target { get; set; } = "";

    /// <summary>Gets or sets the file with the full name of a visible type on each line.</summary>
    [Required]
    public string Visible { get; set; } = "";

    /// <summary>Gets or sets the assemblies that the source refers to; its constants may have their types.</summary>
    [Required]
    public string[] References { get; set; } = new string[0];

    public override bool Execute()
    {
        using var resolver = new DefaultAssemblyResolver();
        foreach (var folder in References.Select(Path.GetDirectoryName).Distinct())
            resolver.AddSearchDirectory(folder);
        using var module = ModuleDefinition.ReadModule(Source, new ReaderParameters { AssemblyResolver = resolver });
        TypeReference Find(string name, bool isValue) =>
            new TypeReference("System.ComponentModel", name, module, module.TypeSystem.CoreLibrary, isValue);
        var state = Find(nameof(EditorBrowsableState), true);
        var create = new MethodReference(".ctor", module.TypeSystem.Void, Find(nameof(EditorBrowsableAttribute), false)) { HasThis = true };
        create.Parameters.Add(new ParameterDefinition(state));

        var visible = File.ReadAllLines(Visible);
        foreach (var type in module.Types.Where(t => t.IsPublic && !visible.Contains(t.FullName)))
        {
            var hidden = new CustomAttribute(create);
            hidden.ConstructorArguments.Add(new CustomAttributeArgument(state, (int)EditorBrowsableState.Never));
            type.CustomAttributes.Add(hidden);
        }

        Directory.CreateDirectory(Path.GetDirectoryName(Target));
        module.Write(Target);
        return true;
    }
}
