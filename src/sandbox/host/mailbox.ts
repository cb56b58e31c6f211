/** The host's side of the mailbox (`shared/mailbox-layout.ts`). */
import type { Json, ProcessId } from '../../core/model/scenario.ts';
import type { Fields } from '../shared/calls.ts';
import {
  BODY,
  CANCEL_CELLS,
  CLOCK_READ,
  EFFECT,
  INPUT,
  MAILBOX_CELLS,
  type NewWords,
  OUTPUT,
  STATUS,
  TIMER_CELLS,
  VALUE,
} from '../shared/mailbox-layout.ts';
import type { HandlerInput, Output, Outputs } from './exchange.ts';

/** WebAssembly memory: when it grows, `buffer` is replaced and views of the old one become empty. */
interface Memory {
  readonly buffer: ArrayBufferLike;
}

interface Shape {
  readonly names: readonly string[];
  /** Without `type` and `from`, which an incoming message has in the header. */
  readonly payloadNames: readonly string[];
  /** The length of its JSON without the values: `{"a":,"b":}`. */
  readonly length: number;
}

/** The length of each output's JSON without its variable parts. */
const FIXED_LENGTHS = {
  role: '["role",,]'.length,
  send: '["send",[],]'.length,
  step: '["step",,]'.length,
  timer: '["timer",,,0,,,0]'.length,
  cancel: '["cancel",,,0]'.length,
};

export class Mailbox {
  private readonly memory: Memory;
  private readonly address: number;
  private cells: Float64Array;
  private readonly words: string[] = [];
  /** The length of each word as JSON. */
  private readonly wordLengths: number[] = [];
  private readonly wordIndexes = new Map<string, number>();
  private readonly shapes: Shape[] = [{ names: [], payloadNames: [], length: 2 }];
  /** Payloads that came out through the mailbox. Only these are known to fit on the way back in. */
  private readonly payloadShapes = new WeakMap<Fields, number>();
  /** While reading: the next cell. */
  private at = 0;
  /** While reading: the length that the outputs would have as JSON. Limits must apply equally on both paths. */
  private length = 0;

  constructor(memory: Memory, address: number) {
    this.memory = memory;
    this.address = address;
    this.cells = new Float64Array(memory.buffer, address, MAILBOX_CELLS);
  }

  /** Call it before each handler. */
  clear(): void {
    this.reattach();
    this.cells[OUTPUT.status] = STATUS.json;
  }

  /** Read it first after each handler. */
  get status(): number {
    this.reattach();
    return this.cell(OUTPUT.status);
  }

  get changed(): boolean {
    return this.cell(OUTPUT.changed) === 1;
  }

  get effort(): number {
    return this.cell(OUTPUT.effort);
  }

  takeClockRead(): boolean {
    this.reattach();
    const wasRead = this.cell(CLOCK_READ) === 1;
    this.cells[CLOCK_READ] = 0;
    return wasRead;
  }

  /** Memory may grow during any call. */
  private reattach(): void {
    if (this.cells.length === 0) this.cells = new Float64Array(this.memory.buffer, this.address, MAILBOX_CELLS);
  }

  private cell(at: number): number {
    return this.cells[at] as number;
  }

  addWords([words, shapes]: NewWords): void {
    for (const word of words) {
      this.wordIndexes.set(word, this.words.push(word) - 1);
      this.wordLengths.push(JSON.stringify(word).length);
    }
    for (const names of shapes)
      this.shapes.push({
        names,
        payloadNames: names.filter((name) => name !== 'type' && name !== 'from'),
        length: names.reduce((sum, name) => sum + JSON.stringify(name).length + 2, 1),
      });
  }

  /** Returns false if the input needs JSON. */
  write(slot: number, input: HandlerInput): boolean {
    const { cells } = this;
    const name = this.wordIndexes.get(input.name);
    if (name === undefined) return false;
    if (input.kind === 'message') {
      const sender = this.wordIndexes.get(input.from);
      const shape = this.payloadShapes.get(input.payload);
      if (sender === undefined || shape === undefined) return false;
      cells[INPUT.sender] = sender;
      cells[INPUT.shape] = shape;
      this.writeValues(input.payload, (this.shapes[shape] as Shape).payloadNames);
    } else if (input.data !== undefined) return false;
    cells[INPUT.slot] = slot;
    cells[INPUT.isMessage] = input.kind === 'message' ? 1 : 0;
    cells[INPUT.name] = name;
    cells[INPUT.now] = input.now;
    return true;
  }

  private writeValues(payload: Fields, names: readonly string[]): void {
    const { cells } = this;
    let at = BODY;
    for (const name of names) {
      const value = payload[name];
      if (typeof value === 'number') {
        cells[at] = VALUE.number;
        cells[at + 1] = value;
      } else if (typeof value === 'string') {
        cells[at] = VALUE.word;
        cells[at + 1] = this.wordIndexes.get(value) as number;
      } else if (value === null) cells[at] = VALUE.null;
      else {
        cells[at] = VALUE.boolean;
        cells[at + 1] = value === true ? 1 : 0;
      }
      at += 2;
    }
  }

  /** `peers` are the recipients of a broadcast. */
  readOutputs(peers: readonly ProcessId[]): Outputs {
    const outputs: Output[] = [];
    this.length = 0;
    if (this.cell(OUTPUT.hasNewRole) === 1) {
      const cell = this.cell(OUTPUT.roleNumber);
      const number = Number.isFinite(cell) ? cell : null;
      this.length = FIXED_LENGTHS.role + String(number).length;
      outputs.push(['role', this.readWord(OUTPUT.role), number]);
    }
    const end = this.cell(OUTPUT.end);
    this.at = BODY;
    while (this.at < end) outputs.push(this.readOutput(peers));
    const commas = Math.max(0, outputs.length - 1);
    return { outputs, length: this.length + commas };
  }

  private readOutput(peers: readonly ProcessId[]): Output {
    const { at } = this;
    const effect = this.cell(at);
    if (effect === EFFECT.send || effect === EFFECT.broadcast) return this.readMessage(effect === EFFECT.send, peers);
    if (effect === EFFECT.step) {
      this.length += FIXED_LENGTHS.step;
      this.at = at + 2;
      return ['step', this.readWord(at + 1), this.readObject(false).payload];
    }
    if (effect === EFFECT.cancel) {
      this.length += FIXED_LENGTHS.cancel;
      this.at = at + CANCEL_CELLS;
      return ['cancel', this.readWord(at + 1), this.readValue(at + 2), this.cell(at + 2) === VALUE.absent ? 0 : 1];
    }
    const [from, to] = [this.cell(at + 2), this.cell(at + 3)];
    this.length += FIXED_LENGTHS.timer + String(from).length + String(to).length;
    this.at = at + TIMER_CELLS;
    const hasData = this.cell(at + 4) === VALUE.absent ? 0 : 1;
    return ['timer', this.readWord(at + 1), this.readValue(at + 4), hasData, from, to, effect === EFFECT.every ? 1 : 0];
  }

  private readMessage(listsRecipients: boolean, peers: readonly ProcessId[]): Output {
    const { at } = this;
    let to = peers;
    this.length += FIXED_LENGTHS.send;
    if (listsRecipients) {
      const count = this.cell(at + 1);
      const listed: ProcessId[] = [];
      for (let index = 0; index < count; index += 1) listed.push(this.readWord(at + 2 + index));
      to = listed;
      this.at = at + 2 + count;
    } else {
      this.at = at + 1;
      for (const peer of peers) this.length += this.wordLengths[this.wordIndexes.get(peer) as number] as number;
    }
    this.length += Math.max(0, to.length - 1);
    const shape = this.cell(this.at);
    const { type, payload } = this.readObject(true);
    this.payloadShapes.set(payload, shape);
    return ['send', to, type, payload];
  }

  /** The payload of a message has neither `type` nor `from`. */
  private readObject(isMessage: boolean): { readonly type: Json | undefined; readonly payload: Fields } {
    const { names, length } = this.shapes[this.cell(this.at)] as Shape;
    const payload: Record<string, Json> = {};
    let type: Json | undefined;
    this.at += 1;
    this.length += length;
    for (const name of names) {
      const value = this.readValue(this.at);
      if (isMessage && name === 'type') type = value;
      else if (!isMessage || name !== 'from') payload[name] = value;
      this.at += 2;
    }
    return { type, payload };
  }

  /** An absent value reads as null. */
  private readValue(at: number): Json {
    const value = this.cell(at + 1);
    switch (this.cell(at)) {
      case VALUE.number:
        this.length += String(value).length;
        return value;
      case VALUE.word:
        return this.readWord(at + 1);
      case VALUE.boolean:
        this.length += value === 1 ? 'true'.length : 'false'.length;
        return value === 1;
      default:
        this.length += 'null'.length;
        return null;
    }
  }

  private readWord(at: number): string {
    const word = this.cell(at);
    this.length += this.wordLengths[word] as number;
    return this.words[word] as string;
  }
}
