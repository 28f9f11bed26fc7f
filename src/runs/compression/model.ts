/**
 * Context-mixing model for link compression. Each context (the last byte, the last two, …) predicts the next bit, and a mixer
 * weights the predictions by their past accuracy. It uses only floating-point sums, products and quotients, which are the same on
 * every machine.
 *
 * A link can be decoded only by the model that encoded it: changing any number in this file requires a new link version.
 */
import type { Bytes } from '../../base/index.ts';

/** The model's state. */
export interface CompressionModel {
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
  olderBytes: number;
  /** Hashes of the current and the previous word. */
  word: number;
  previousWord: number;
  /** State of the current and the previous quoted string. */
  isQuoted: boolean;
  quote: number;
  previousQuote: number;
  /** Bits of the current byte and of the current nibble, each after a leading 1. */
  bits: number;
  node: number;
  /** The longest context seen before, and the mixed prediction. */
  longestContext: number;
  probability: number;
}

/** Context orders in bytes. Two more contexts cover words and quoted strings, each paired with its predecessor. */
const ORDERS = [0, 1, 2, 3, 4, 6];
const CONTEXTS = ORDERS.length + 2;
/** With a smaller table, the contexts of a long run collide. */
const CELL_BITS = 18;
const CELLS = 1 << CELL_BITS;
const INITIAL_CELL = 32_768 * 256;
const INITIAL_WEIGHT = 0.25;
const LEARNING_RATE = 0.015;
/** Adaptation rate by hit count: about 1/count, and at least 1/30. */
const ADAPTATION_RATES = Float64Array.from({ length: 256 }, (_, count) => Math.max(1 / (count + 1.3), 1 / 30));
/** Table entries per unit of the logistic domain, which is -8 to 8. */
const ENTRIES_PER_UNIT = 256;
const TABLE_CENTER = 8 * ENTRIES_PER_UNIT;
const LOGISTIC = logistic();
const LOGIT = inverse();
const QUOTE = 0x22;

/** A model trained on a text. */
export function trainModel(text: Bytes): CompressionModel {
  const model = createModel();
  for (let at = 0; at < text.length; at++) {
    for (let shift = 7; shift >= 0; shift--) {
      predict(model);
      learn(model, (text.charCodeAt(at) >> shift) & 1 ? 1 : 0);
    }
  }
  return model;
}

/** An independent copy. */
export function cloneModel(model: CompressionModel): CompressionModel {
  const { cells, weights, predictions, contexts, blocks } = model;
  return {
    ...model,
    cells: cells.slice(),
    weights: weights.slice(),
    predictions: predictions.slice(),
    contexts: contexts.slice(),
    blocks: blocks.slice(),
  };
}

/** Probability that the next bit is 1, from 1 to 65,535 out of 65,536. */
export function predict(model: CompressionModel): number {
  const { cells, weights, predictions, blocks, node } = model;
  let longestContext = 0;
  for (let i = 0; i < CONTEXTS; i++) {
    const cell = cells[(blocks[i] as number) + node] as number;
    const isKnown = (cell & 255) > 0;
    predictions[i] = isKnown ? (LOGIT[cell >>> 12] as number) : 0;
    if (isKnown) longestContext = i;
  }
  model.longestContext = longestContext;
  let sum = 0;
  for (let i = 0; i < CONTEXTS; i++) sum += (weights[longestContext * CONTEXTS + i] as number) * (predictions[i] as number);
  const point = Math.min(2 * TABLE_CENTER, Math.max(0, Math.floor(sum * ENTRIES_PER_UNIT + TABLE_CENTER + 0.5)));
  model.probability = LOGISTIC[point] as number;
  return Math.min(65_535, Math.max(1, Math.floor(model.probability * 65_536)));
}

/** Updates the model with the actual bit. Call it after {@link predict}. */
export function learn(model: CompressionModel, bit: 0 | 1): void {
  const { cells, weights, predictions, blocks, node, longestContext } = model;
  const scaledError = (bit - model.probability) * LEARNING_RATE;
  for (let i = 0; i < CONTEXTS; i++) {
    const weight = longestContext * CONTEXTS + i;
    weights[weight] = (weights[weight] as number) + scaledError * (predictions[i] as number);
    const at = (blocks[i] as number) + node;
    const cell = cells[at] as number;
    const count = cell & 255;
    const probability = cell >>> 8;
    const updated = probability + Math.trunc((bit * 65_535 - probability) * (ADAPTATION_RATES[count] as number));
    cells[at] = updated * 256 + Math.min(255, count + 1);
  }
  model.bits = model.bits * 2 + bit;
  model.node = model.node * 2 + bit;
  if (model.bits >= 256) finishByte(model, model.bits - 256);
  if (model.node >= 16) beginNibble(model);
}

function createModel(): CompressionModel {
  const model: CompressionModel = {
    cells: new Uint32Array(CONTEXTS * CELLS).fill(INITIAL_CELL),
    weights: new Float64Array(CONTEXTS * CONTEXTS).fill(INITIAL_WEIGHT),
    predictions: new Float64Array(CONTEXTS),
    contexts: new Int32Array(CONTEXTS),
    blocks: new Int32Array(CONTEXTS),
    recent: 0,
    olderBytes: 0,
    word: 0,
    previousWord: 0,
    isQuoted: false,
    quote: 0,
    previousQuote: 0,
    bits: 1,
    node: 1,
    longestContext: 0,
    probability: 0.5,
  };
  beginNibble(model);
  return model;
}

/** Updates the contexts after a complete byte. */
function finishByte(model: CompressionModel, byte: number): void {
  const { contexts } = model;
  model.olderBytes = ((model.olderBytes << 8) | (model.recent >>> 24)) & 0xffff;
  model.recent = (model.recent << 8) | byte;
  model.bits = 1;
  const isLetter = byte >= 128 || ((byte | 32) >= 97 && (byte | 32) <= 122);
  if (isLetter) model.word = mix(model.word + byte);
  else if (model.word !== 0) {
    model.previousWord = model.word;
    model.word = 0;
  }
  if (byte === QUOTE) {
    if (model.isQuoted) model.previousQuote = model.quote;
    model.isQuoted = !model.isQuoted;
    model.quote = 0;
  } else if (model.isQuoted) model.quote = mix(model.quote + byte);
  for (let i = 0; i < ORDERS.length; i++) {
    const length = ORDERS[i] as number;
    const last = length >= 4 ? model.recent : model.recent & ((1 << (8 * length)) - 1);
    const earlier = length === 6 ? model.olderBytes + 1 : 0;
    contexts[i] = mix(Math.imul(last, 0x2c1b3c6d) + Math.imul(earlier, 0x297a2d39) + length);
  }
  contexts[CONTEXTS - 2] = mix(mix(model.previousWord + byte) + model.word);
  contexts[CONTEXTS - 1] = mix(mix(model.previousQuote + byte) + model.quote);
}

/** The 15 cells of a nibble are adjacent, for cache locality. */
function beginNibble(model: CompressionModel): void {
  const { contexts, blocks } = model;
  model.node = 1;
  for (let i = 0; i < CONTEXTS; i++) {
    const hash = mix((contexts[i] as number) + Math.imul(model.bits, 0x3d4d51cb));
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
  const probabilities = new Float64Array(2 * TABLE_CENTER + 1);
  let power = 1;
  for (let i = 0; i <= TABLE_CENTER; i++) {
    probabilities[TABLE_CENTER + i] = power / (1 + power);
    probabilities[TABLE_CENTER - i] = 1 / (1 + power);
    power *= step;
  }
  return probabilities;
}

/** Inverse of the logistic function, in 4,096 steps. */
function inverse(): Float64Array {
  const points = new Float64Array(4096);
  let at = 0;
  for (let i = 0; i < 4096; i++) {
    while (at < 2 * TABLE_CENTER && (LOGISTIC[at] as number) * 4096 < i + 0.5) at++;
    points[i] = (at - TABLE_CENTER) / ENTRIES_PER_UNIT;
  }
  return points;
}
