// Shows a model's heatmap over the slide that is open in QuPath 0.4 or newer. Orange speaks for the result, blue against it.
// Drag this file into QuPath's window and choose Run. The button "Show pixel classification" switches the heatmap on and off.
import javafx.application.Platform
import javax.imageio.ImageIO
import qupath.lib.gui.viewer.overlays.BufferedImageOverlay
import qupath.lib.regions.ImageRegion
import static qupath.lib.gui.scripting.QPEx.*

def folder = new File(getProperty('qupath.script.file')).parentFile

// Slides of several patients may have the same file name, so a heatmap is named by the end of its slide's path: PATIENT/A1.svs.png.
def path = getCurrentServer().getURIs().first().path.tokenize('/')
def slide = (0..<path.size()).collect { path.drop(it).join('/') }.find { new File(folder, it + '.png').exists() }
if (slide == null) {
    println "There is no heatmap of ${path.last()} in ${folder}."
    return
}

// The world file: size of the picture's pixels, and the centre of the first one.
def (width, skewY, skewX, height, x, y) = new File(folder, slide + '.pgw').readLines()*.toDouble()
def map = ImageIO.read(new File(folder, slide + '.png'))
def region = ImageRegion.createInstance(Math.round(x - width / 2) as int, Math.round(y - height / 2) as int,
    Math.round(map.width * width) as int, Math.round(map.height * height) as int, 0, 0)
def viewer = getCurrentViewer()
Platform.runLater {
    viewer.overlayOptions.showPixelClassification = true
    viewer.customOverlayLayers.setAll(new BufferedImageOverlay(viewer, [(region): map]))
}
