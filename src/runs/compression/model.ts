/**
 * Context-mixing model for link compression. Each context (the last byte, the last two, …) predicts the next bit, and a mixer weights the
 * predictions by their past accuracy. It uses only floating-point sums, products and quotients, which are the same on every machine.
 *
 * A link can be decoded only by the model that encoded it: changing any number in this file requires a new link version.
 */
import type { Bytes } from '../../base/index.ts';

/** The model's state. */
export interface Model {
  /** Per context and partial byte: the probability of a 1 (in 65,536ths) times 256, plus a hit count. */
  readonly cells: Uint32Array;
  /** Mixer weights: one set for each longest matching context. */
  readonly weights: Float64Array;
  readonly predictions: Float64Array;
  /** Hash of each context, and the offset of its cells for the current nibble. */
  readonly contexts: Int32Array;
  readonly blocks: Int32Array;
  /** The most recent bytes, the newest in the low byte. */
  recent: number;
  before: number;
  /** Hashes of the current and the previous word. */
  word: number;
  wordBefore: number;
  /** State of the current and the previous quoted string. */
  isQuoted: boolean;
  quote: number;
  quoteBefore: number;
  /** Bits of the current byte and of the current nibble, each after a leading 1. */
  bits: number;
  node: number;
  /** The longest context seen before, and the mixed prediction. */
  known: number;
  chance: number;
}

/** Context orders in bytes. Two more contexts cover words and quoted strings, each paired with its predecessor. */
const LENGTHS = [0, 1, 2, 3, 4, 6];
const CONTEXTS = LENGTHS.length + 2;
/** With a smaller table, the contexts of a long run collide. */
const CELL_BITS = 18;
const CELLS = 1 << CELL_BITS;
const EVEN_CHANCE = 32_768 * 256;
const FIRST_WEIGHT = 0.25;
const LEARNING = 0.015;
/** Adaptation rate by hit count: about 1/count, and at least 1/30. */
const STEPS = Float64Array.from({ length: 256 }, (_, count) => Math.max(1 / (count + 1.3), 1 / 30));
/** Table entries per unit of the logistic domain, which is -8 to 8. */
const FINE = 256;
const HALF = 8 * FINE;
const TO_CHANCE = logistic();
const FROM_CHANCE = inverse();
const QUOTE = 0x22;

/** A model trained on a text. */
export function trainModel(text: Bytes): Model {
  const odds = createOdds();
  for (let at = 0; at < text.length; at++) {
    for (let shift = 7; shift >= 0; shift--) {
      predict(odds);
      learn(odds, (text.charCodeAt(at) >> shift) & 1 ? 1 : 0);
    }
  }
  return odds;
}

/** An independent copy. */
export function cloneModel(odds: Model): Model {
  const { cells, weights, predictions, contexts, blocks } = odds;
  return {
    ...odds,
    cells: cells.slice(),
    weights: weights.slice(),
    predictions: predictions.slice(),
    contexts: contexts.slice(),
    blocks: blocks.slice(),
  };
}

/** Probability that the next bit is 1, from 1 to 65,535 out of 65,536. */
export function predict(odds: Model): number {
  const { cells, weights, predictions, blocks, node } = odds;
  let known = 0;
  for (let i = 0; i < CONTEXTS; i++) {
    const cell = cells[(blocks[i] as number) + node] as number;
    const isKnown = (cell & 255) > 0;
    predictions[i] = isKnown ? (FROM_CHANCE[cell >>> 12] as number) : 0;
    if (isKnown) known = i;
  }
  odds.known = known;
  let sum = 0;
  for (let i = 0; i < CONTEXTS; i++) sum += (weights[known * CONTEXTS + i] as number) * (predictions[i] as number);
  const point = Math.min(2 * HALF, Math.max(0, Math.floor(sum * FINE + HALF + 0.5)));
  odds.chance = TO_CHANCE[point] as number;
  return Math.min(65_535, Math.max(1, Math.floor(odds.chance * 65_536)));
}

/** Updates the model with the actual bit. Call it after {@link predict}. */
export function learn(odds: Model, bit: 0 | 1): void {
  const { cells, weights, predictions, blocks, node, known } = odds;
  const scaledError = (bit - odds.chance) * LEARNING;
  for (let i = 0; i < CONTEXTS; i++) {
    const weight = known * CONTEXTS + i;
    weights[weight] = (weights[weight] as number) + scaledError * (predictions[i] as number);
    const at = (blocks[i] as number) + node;
    const cell = cells[at] as number;
    const count = cell & 255;
    const chance = cell >>> 8;
    const moved = chance + Math.trunc((bit * 65_535 - chance) * (STEPS[count] as number));
    cells[at] = moved * 256 + Math.min(255, count + 1);
  }
  odds.bits = odds.bits * 2 + bit;
  odds.node = odds.node * 2 + bit;
  if (odds.bits >= 256) finishByte(odds, odds.bits - 256);
  if (odds.node >= 16) beginNibble(odds);
}

function createOdds(): Model {
  const odds: Model = {
    cells: new Uint32Array(CONTEXTS * CELLS).fill(EVEN_CHANCE),
    weights: new Float64Array(CONTEXTS * CONTEXTS).fill(FIRST_WEIGHT),
    predictions: new Float64Array(CONTEXTS),
    contexts: new Int32Array(CONTEXTS),
    blocks: new Int32Array(CONTEXTS),
    recent: 0,
    before: 0,
    word: 0,
    wordBefore: 0,
    isQuoted: false,
    quote: 0,
    quoteBefore: 0,
    bits: 1,
    node: 1,
    known: 0,
    chance: 0.5,
  };
  beginNibble(odds);
  return odds;
}

/** Updates the contexts after a complete byte. */
function finishByte(odds: Model, byte: number): void {
  const { contexts } = odds;
  odds.before = ((odds.before << 8) | (odds.recent >>> 24)) & 0xffff;
  odds.recent = (odds.recent << 8) | byte;
  odds.bits = 1;
  const isLetter = byte >= 128 || ((byte | 32) >= 97 && (byte | 32) <= 122);
  if (isLetter) odds.word = mix(odds.word + byte);
  else if (odds.word !== 0) [odds.wordBefore, odds.word] = [odds.word, 0];
  if (byte === QUOTE) {
    if (odds.isQuoted) odds.quoteBefore = odds.quote;
    odds.isQuoted = !odds.isQuoted;
    odds.quote = 0;
  } else if (odds.isQuoted) odds.quote = mix(odds.quote + byte);
  for (let i = 0; i < LENGTHS.length; i++) {
    const length = LENGTHS[i] as number;
    const last = length >= 4 ? odds.recent : odds.recent & ((1 << (8 * length)) - 1);
    const earlier = length === 6 ? odds.before + 1 : 0;
    contexts[i] = mix(Math.imul(last, 0x2c1b3c6d) + Math.imul(earlier, 0x297a2d39) + length);
  }
  contexts[CONTEXTS - 2] = mix(mix(odds.wordBefore + byte) + odds.word);
  contexts[CONTEXTS - 1] = mix(mix(odds.quoteBefore + byte) + odds.quote);
}

/** The 15 cells of a nibble are adjacent, for cache locality. */
function beginNibble(odds: Model): void {
  const { contexts, blocks } = odds;
  odds.node = 1;
  for (let i = 0; i < CONTEXTS; i++) {
    const hash = mix((contexts[i] as number) + Math.imul(odds.bits, 0x3d4d51cb));
    blocks[i] = i * CELLS + ((Math.imul(hash, 0x9e3779b1) >>> (32 - CELL_BITS)) & ~15);
  }
}

function mix(value: number): number {
  const half = Math.imul(value ^ (value >>> 15), 0x85ebca6b) + 0x3c6ef372;
  return half ^ (half >>> 13);
}

/** 1 / (1 + e^-x) for x from -8 to 8. */
function logistic(): Float64Array {
  const step = 1.0039138893383475; // e^(1/256)
  const chances = new Float64Array(2 * HALF + 1);
  let power = 1;
  for (let i = 0; i <= HALF; i++) {
    chances[HALF + i] = power / (1 + power);
    chances[HALF - i] = 1 / (1 + power);
    power *= step;
  }
  return chances;
}

/** Inverse of the logistic function, in 4,096 steps. */
function inverse(): Float64Array {
  const points = new Float64Array(4096);
  let at = 0;
  for (let i = 0; i < 4096; i++) {
    while (at < 2 * HALF && (TO_CHANCE[at] as number) * 4096 < i + 0.5) at++;
    points[i] = (at - HALF) / FINE;
  }
  return points;
}
