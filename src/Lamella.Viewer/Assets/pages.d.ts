// What the scripts of the pages that open from a folder offer to those of the viewer.

interface SlideView {
  osd: { element: HTMLElement };
  /** Gets the slide's pixel under a point of the window. */
  pointAt(x: number, y: number): [number, number];
  /** Shows an outline, given as x, y, x, y, ... */
  outline(points: number[]): void;
}

/** What the page of cases shows at the moment. */
interface Shown {
  view: SlideView;
  patient: string;
  slide: number;
  model: number;
  score: number;
  isProbability: boolean;
}

interface RegionScores {
  tiles: number;
  without: number[] | null;
  alone: number[];
  control: [number, number][] | null;
}

declare const book: {
  open(index: unknown, server: { read(patient: string): Promise<unknown>, show(shown: Shown): void }): void;
};
declare const review: {
  open(tiles: unknown, server: { reader: string, answers: number[], next: string, save(answers: (number | null)[]): Promise<unknown> }): void;
};
declare const Proof: {
  describeRegion(score: number, without: number, control: [number, number], isProbability: boolean): string;
};
declare function number(value: number): string;
