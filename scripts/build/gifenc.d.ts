/** Types for the parts of gifenc that `encodeImages.ts` uses; the package has none. */
declare module 'gifenc' {
  export type Palette = number[][];
  interface FrameOptions {
    readonly palette?: Palette;
    /** ms */
    readonly delay: number;
    readonly transparent: boolean;
    readonly transparentIndex: number;
    readonly dispose: number;
  }
  const gifenc: {
    GIFEncoder(): {
      writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
      finish(): void;
      bytes(): Uint8Array;
    };
    quantize(rgba: Uint8Array, maxColors: number): Palette;
    nearestColorIndex(palette: Palette, color: readonly number[]): number;
  };
  // biome-ignore lint/style/noDefaultExport: Node imports this CommonJS package as a default export
  export default gifenc;
}
