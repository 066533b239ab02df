namespace Lamella.Bundles;

/// <summary>Lists the libraries inside native packages whose licences and sources the packages do not declare.</summary>
internal static class EmbeddedComponents
{
    public static IReadOnlyList<Component> Of(Component package, string[] mklLicence) => package.Name switch
    {
        "libtorch-cpu-linux-x64" =>
        [
            new("PyTorch", package.Version, $"pkg:github/pytorch/pytorch@v{package.Version}")
            {
                Licence = "BSD-3-Clause",
                Texts = package.Texts,
                Source = $"https://github.com/pytorch/pytorch at the tag v{package.Version}",
            },
            new("libgomp", $"in-libtorch-{package.Version}", "pkg:generic/libgomp")
            {
                Licence = "GPL-3.0-or-later WITH GCC-exception-3.1",
                Copyright = "Free Software Foundation, Inc.",
                Source = "https://gcc.gnu.org/git/gcc.git in the folder libgomp",
            },
            new("Intel-MKL", $"in-libtorch-{package.Version}", "pkg:generic/intel-mkl")
            {
                Licence = Component.LicenceOf("Intel-Simplified-Software-License"),
                Texts = [.. mklLicence],
                Copyright = "Intel Corporation",
                Source = "not published",
            },
        ],
        "NetVips.Native.linux-x64" =>
        [
            // The licences are those of the package's notices, which name the libraries that are linked into libvips.
            new("libvips", package.Version, $"pkg:github/libvips/libvips@v{package.Version}")
            {
                Licence = "LGPL-3.0-or-later AND MPL-1.1 AND MIT AND BSD-2-Clause AND BSD-3-Clause AND FTL AND HPND-sell-variant "
                    + "AND IJG AND libpng-2.0 AND libtiff AND Zlib",
                Texts = package.Texts,
                Source = $"https://github.com/libvips/libvips at the tag v{package.Version}; "
                    + "https://github.com/kleisauke/libvips-packaging fetches and builds the libraries in it",
            },
        ],
        _ => [],
    };
}
