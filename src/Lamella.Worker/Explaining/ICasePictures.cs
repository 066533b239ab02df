namespace Lamella.Worker;

/// <summary>Provides the pictures of a page of cases, and names them for it. A slide has a record and its name in bags.</summary>
internal interface ICasePictures
{
    /// <summary>Adds a slide's pyramid, and returns the name of its folder.</summary>
    /// <param name="isFullSize">Whether it must have all of the scanner's pixels.</param>
    (string Name, SlidePyramid Pyramid) AddSlide(SlideRecord record, string slide, bool isFullSize, CancellationToken cancellation);

    /// <summary>Adds the picture of a square in level-0 pixels, and returns its name.</summary>
    string AddTile(SlideRecord record, string slide, int x, int y, double side, int pixels);

    /// <summary>Adds a slide's map for QuPath, where the page has a folder for it.</summary>
    void AddMap(SlideRecord slide, QuPathMap map)
    {
    }
}
