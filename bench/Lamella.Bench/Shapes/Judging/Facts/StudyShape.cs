namespace Lamella.Bench;

/// <summary>The kind of study that a seed makes: one trait of each choice.</summary>
internal sealed record StudyShape(ulong Seed, IReadOnlyList<Trait> Traits)
{
    public bool Has(Trait trait) => Traits.Contains(trait);

    public bool HasAny(params Trait[] traits) => traits.Any(Has);

    public override string ToString() => string.Join(' ', Traits);
}
