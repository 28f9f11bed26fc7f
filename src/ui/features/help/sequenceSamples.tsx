/** The legend's samples of the sequence diagram, painted from its own primitives. */
import type { LaneSegment } from '../../../view/index.ts';
import { roleLine } from '../../regions/sequence/layout/lanes.ts';
import type { MarkShape, Palette, Primitive } from '../../regions/sequence/layout/primitives.ts';
import { paintShape, paletteOf } from '../../regions/sequence/paint.ts';
import { CanvasSample } from './CanvasSample.tsx';
import { TERM } from './stageSamples.tsx';

function Sample({ shapesOf }: { readonly shapesOf: (palette: Palette) => readonly Primitive[] }) {
  return (
    <CanvasSample
      draw={(pen, tokens) => {
        const palette = { ...paletteOf(tokens), paper: tokens.text('--stage') };
        for (const shape of shapesOf(palette)) if (shape.type !== 'text') paintShape(pen, shape, palette);
      }}
    />
  );
}

const lane = (role: LaneSegment['role'], palette: Palette, y = 0) =>
  roleLine(role, -30, 30, y, role === 'stopped' ? palette.muted : palette.term(TERM), 1);

function lanes(...roles: readonly LaneSegment['role'][]) {
  return <Sample shapesOf={(palette) => roles.flatMap((role, i) => lane(role, palette, 14 * (i - (roles.length - 1) / 2)))} />;
}

function marks(...shapes: readonly MarkShape[]) {
  const markOf = (shape: MarkShape, i: number, { fault, term }: Palette): Primitive => {
    const x = 24 * (i - (shapes.length - 1) / 2);
    return { type: 'mark', shape, x, y: 0, size: 13, colour: shape === 'cross' ? fault : term(TERM) };
  };
  return <Sample shapesOf={(palette) => [...lane('follower', palette), ...shapes.map((shape, i) => markOf(shape, i, palette))]} />;
}

export const SEQUENCE_SAMPLES = {
  lanes: lanes('leader', 'follower', 'stopped'),
  campaign: lanes('preCandidate', 'candidate'),
  role: marks('dot', 'refusal'),
  persist: marks('append', 'fsync'),
  commit: marks('commit', 'apply'),
  discard: marks('truncate', 'snapshot'),
  fault: (
    <Sample
      shapesOf={(palette) => [
        { type: 'box', x: -16, y: -14, width: 46, height: 28, colour: palette.fault, alpha: 0.12 },
        ...lane('stopped', palette),
        { type: 'mark', shape: 'cross', x: -16, y: 0, size: 11, colour: palette.fault },
      ]}
    />
  ),
  ticks: (
    <Sample
      shapesOf={(palette) => [
        ...lane('follower', palette, -4),
        { type: 'ticks', xs: [-24, -14, -4, 6], y: 0, height: 6, slant: 0, colour: palette.muted },
        { type: 'ticks', xs: [16, 26], y: 0, height: 6, slant: 4, colour: palette.fault },
      ]}
    />
  ),
};
