'use strict';
// A slide with a model's map over it. The map is a small picture that is drawn larger, so any number of tiles is quick.
class SlideView {
  // Colours of values above and below 0.
  static contribution = [[230, 100, 0], [0, 90, 230]];
  static attention = [[0, 150, 70], [128, 128, 128]];

  static #imageSide = 512;
  static #stripes = SlideView.#drawStripes();

  #bar = element('div', { className: 'bar' });
  #colors = element('canvas', { className: 'map' });
  #marks = element('canvas');
  #slide; #map; #outline; #drawn; #look;
  #sharp = new Set();

  // Whether the images of the shown place are loaded.
  isLoaded = false;

  // onMove is called when the slide moves, onLoad when isLoaded changes.
  constructor(place, onMove, onLoad) {
    this.osd = OpenSeadragon({
      element: place, drawer: 'canvas', showNavigationControl: false, crossOriginPolicy: false, animationTime: 0.3, maxZoomPixelRatio: 4,
      visibilityRatio: 0.3, gestureSettingsMouse: { clickToZoom: false },
      // From the disk, images come quickest all at once, and only those of the level that is nearest to the screen's pixels.
      maxTilesPerFrame: 16, immediateRender: true, minPixelRatio: Math.SQRT1_2,
    });
    place.append(this.#colors, this.#marks, this.#bar);
    this.osd.addHandler('viewport-change', () => onMove(this));
    this.osd.addHandler('update-viewport', () => this.#draw());
    const hear = isLoaded => {
      this.isLoaded = isLoaded;
      onLoad();
    };
    this.osd.addHandler('open', () => {
      const image = this.osd.world.getItemAt(0);
      image.addHandler('fully-loaded-change', e => hear(e.fullyLoaded));
      hear(image.getFullyLoaded());
    });
    // Slides are neither turned nor mirrored: the map would not follow.
    this.osd.addHandler('canvas-key', e => { e.preventDefaultAction ||= /^[a-z]$/i.test(e.originalEvent.key); });
  }

  get bounds() { return this.osd.isOpen() ? this.osd.viewport.getBounds() : null; }

  // Opens a slide, on the same place if it is open already.
  open(slide) {
    if (slide === this.#slide) return;
    this.#slide = slide;
    this.#sharp.clear();
    this.isLoaded = false;
    // Colours take their light from the tissue, and without a picture there is none.
    this.#colors.style.mixBlendMode = slide.folder ? '' : 'normal';
    this.osd.open(slide.folder ? {
      width: slide.width, height: slide.height, tileSize: SlideView.#imageSide, minLevel: 0, maxLevel: slide.levels - 1,
      getTileUrl: (level, x, y) => `${slide.folder}/${level}/${x}_${y}.jpg`,
    } : { type: 'image', url: SlideView.#blank(slide) });
  }

  // Runs an action when the slide can be moved.
  whenOpen(action) {
    if (this.osd.isOpen()) action();
    else this.osd.addOnceHandler('open', action);
  }

  // Lays the picture of a decisive tile over its place: it has all of the scanner's pixels, which the slide may not.
  sharpen({ tile, picture } = {}) {
    const slide = this.#slide, { x, y, side, width } = slide;
    this.whenOpen(() => {
      if (!picture || slide !== this.#slide || this.#sharp.has(tile)) return;
      this.#sharp.add(tile);
      const tileSource = { type: 'image', url: picture, buildPyramid: false };
      this.osd.addTiledImage({ tileSource, x: x[tile] / width, y: y[tile] / width, width: side / width });
    });
  }

  // Shows a value of each tile, such as its contribution; range is the one at which the colours end.
  showMap(values, range, colors = SlideView.contribution) {
    this.#map = SlideView.#paint(this.#slide, values, range, colors);
    this.#outline = this.#slide.truth && SlideView.#trace(this.#slide);
    this.#drawn = this.#slide.drawn?.length > 0 && SlideView.#join(this.#slide.drawn);
  }

  // Sets how it looks: opacity of the map, hasTruth, and the chosen tile.
  look(look) {
    this.#look = look;
    if (this.osd.isOpen()) this.#draw();
  }

  // Gets the slide's pixel under a point of the window.
  pointAt(x, y) {
    const point = this.osd.viewport.windowToViewportCoordinates(new OpenSeadragon.Point(x + scrollX, y + scrollY));
    return [point.x, point.y].map(share => Math.round(share * this.#slide.width));
  }

  // Shows the region that the reader draws, given as x, y, x, y, ...
  outline(points) {
    this.#drawn = points.length > 0 && SlideView.#join([points]);
    if (this.osd.isOpen()) this.#draw();
  }

  moveTo(tile) {
    const { x, y, side, width } = this.#slide, around = 1.5 * side;
    this.osd.viewport.fitBounds(new OpenSeadragon.Rect((x[tile] - around) / width, (y[tile] - around) / width,
      (2 * around + side) / width, (2 * around + side) / width));
  }

  #draw() {
    const slide = this.#slide, { x: width, y: height } = this.osd.viewport.getContainerSize();
    const bounds = this.osd.viewport.getBounds(true), zoom = width / bounds.width / slide.width;
    this.#measure(slide.micronsPerPixel / zoom);
    if (!this.#map || !this.#look) return;
    const [colors, marks] = [this.#colors, this.#marks].map(canvas => {
      const ratio = devicePixelRatio, context = canvas.getContext('2d'), scale = zoom * ratio;
      const [columns, rows] = [Math.round(width * ratio), Math.round(height * ratio)];
      if (canvas.width !== columns || canvas.height !== rows) Object.assign(canvas, { width: columns, height: rows });
      context.setTransform(1, 0, 0, 1, 0, 0);
      context.clearRect(0, 0, columns, rows);
      context.setTransform(scale, 0, 0, scale, -bounds.x * slide.width * scale, -bounds.y * slide.width * scale);
      return context;
    });
    const { left, top, across, down, picture } = this.#map;
    Object.assign(colors, { imageSmoothingEnabled: false, globalAlpha: this.#look.opacity });
    colors.drawImage(picture, left, top, picture.width * across, picture.height * down);
    if (slide.unread > 0 && this.#look.opacity > 0) this.#hatchUnread(marks, zoom);

    const line = (path, color, thickness) => {
      Object.assign(marks, { strokeStyle: color, lineWidth: thickness / zoom });
      marks.stroke(path);
    };
    if (this.#outline && this.#look.hasTruth) {
      line(this.#outline, '#fff', 3.5);
      line(this.#outline, '#111', 1.75);
    }
    if (this.#drawn && (this.#look.hasTruth || !this.#slide.drawn?.length)) {
      line(this.#drawn, '#fff', 3);
      marks.setLineDash([6 / zoom, 3 / zoom]);
      line(this.#drawn, '#111', 1.5);
      marks.setLineDash([]);
    }
    if (this.#look.tile === null) return;
    const chosen = new Path2D();
    chosen.rect(slide.x[this.#look.tile], slide.y[this.#look.tile], slide.across, slide.down);
    line(chosen, '#fff', 6);
    line(chosen, '#111', 3);
  }

  // Hatches the whole slide in white, which shows on tissue and not on glass, and then clears the tiles that were read.
  #hatchUnread(context, zoom) {
    const { left, top, across, down, picture } = this.#map;
    const pattern = context.createPattern(SlideView.#stripes, 'repeat');
    pattern.setTransform(new DOMMatrix().scale(1 / zoom));
    context.save();
    Object.assign(context, { fillStyle: pattern, globalAlpha: this.#look.opacity, imageSmoothingEnabled: false });
    context.fillRect(0, 0, this.#slide.width, this.#slide.height);
    Object.assign(context, { globalCompositeOperation: 'destination-out', globalAlpha: 1 });
    context.drawImage(picture, left, top, picture.width * across, picture.height * down);
    context.restore();
  }

  static #drawStripes() {
    const period = 8;
    const canvas = element('canvas', { width: period, height: period });
    const context = canvas.getContext('2d');
    for (let y = 0; y < period; y++) {
      for (let x = 0; x < period; x++) {
        context.fillStyle = (x + y) % period < 3 ? '#fff' : '#fff6';
        context.fillRect(x, y, 1, 1);
      }
    }
    return canvas;
  }

  // The bar of the scale, with the magnification that a microscope would need.
  #measure(micronsPerPixel) {
    this.#bar.hidden = !(micronsPerPixel > 0);
    if (this.#bar.hidden) return;
    const longest = 110 * micronsPerPixel, power = 10 ** Math.floor(Math.log10(longest));
    const length = power * [5, 2, 1].find(f => f * power <= longest), magnification = 10 / micronsPerPixel;
    this.#bar.style.setProperty('--length', `${length / micronsPerPixel}px`);
    this.#bar.textContent = `${length >= 1000 ? `${length / 1000} mm` : `${length} µm`} · ${
      magnification.toFixed(magnification < 1 ? 1 : 0)}×`;
  }

  static #blank(slide) {
    const side = 1024 / Math.max(slide.width, slide.height);
    const canvas = element('canvas', { width: Math.max(1, slide.width * side), height: Math.max(1, slide.height * side) });
    const context = canvas.getContext('2d');
    context.fillStyle = '#bbb';
    context.fillRect(0, 0, canvas.width, canvas.height);
    return canvas.toDataURL();
  }

  // Where each tile lies on the map's picture: a pixel for each tile where the tiles lie on one grid, a few where they do not.
  static #grid({ width, height, across, down, x, y }) {
    const least = values => values.reduce((a, b) => Math.min(a, b), Infinity), left = least(x), top = least(y);
    const isOn = (value, start, side) => Math.abs((value - start) / side - Math.round((value - start) / side)) < 0.05;
    const detail = x.every(value => isOn(value, left, across)) && y.every(value => isOn(value, top, down)) ? 1 : 4;
    const columns = Math.ceil((width - left) / across + 1) * detail, rows = Math.ceil((height - top) / down + 1) * detail;
    const places = x.map((value, i) => Math.round((y[i] - top) / down * detail) * columns + Math.round((value - left) / across * detail));
    return { left, top, detail, columns, rows, places };
  }

  // The page takes hue and strength of colour from the map, and the light from the slide: what speaks neither for nor against is grey.
  static #paint(slide, values, range, [above, below]) {
    const { left, top, detail, columns, rows, places } = slide.grid ??= SlideView.#grid(slide), pixels = new ImageData(columns, rows);
    values.forEach((value, i) => {
      const color = value > 0 ? above : below, strength = Math.min(1, Math.abs(value) / range) ** 0.7;
      for (let p = 0; p < detail * detail; p++) {
        const at = 4 * (places[i] + Math.floor(p / detail) * columns + p % detail);
        for (let c = 0; c < 3; c++) pixels.data[at + c] = 128 + strength * (color[c] - 128);
        pixels.data[at + 3] = 255;
      }
    });
    const picture = element('canvas', { width: columns, height: rows });
    picture.getContext('2d').putImageData(pixels, 0, 0);
    return { left, top, across: slide.across / detail, down: slide.down / detail, picture };
  }

  // The regions that were drawn, each given as x, y, x, y, ...
  static #join(outlines) {
    const path = new Path2D();
    for (const points of outlines) {
      for (let i = 0; i < points.length; i += 2) path[i === 0 ? 'moveTo' : 'lineTo'](points[i], points[i + 1]);
      path.closePath();
    }
    return path;
  }

  // The border of the marked tiles.
  static #trace({ truth, across, down, grid: { left, top, detail, columns, places } }) {
    const marked = new Set(truth.map(i => [places[i] % columns, Math.floor(places[i] / columns)].map(p => Math.round(p / detail)).join()));
    const path = new Path2D();
    for (const [x, y] of [...marked].map(place => place.split(',').map(Number))) {
      const edge = (dx, dy, fromX, fromY, toX, toY) => {
        if (marked.has(`${x + dx},${y + dy}`)) return;
        path.moveTo(left + (x + fromX) * across, top + (y + fromY) * down);
        path.lineTo(left + (x + toX) * across, top + (y + toY) * down);
      };
      edge(0, -1, 0, 0, 1, 0);
      edge(0, 1, 0, 1, 1, 1);
      edge(-1, 0, 0, 0, 0, 1);
      edge(1, 0, 1, 0, 1, 1);
    }
    return path;
  }
}
