/**
 * A cache of live states in one module's interpreter. A slot follows the newest version of its process; any other version
 * is rebuilt on demand. So the interpreter can be discarded at any time, and nothing is lost.
 */
import type { ProcessId } from '../../core/model/scenario.ts';
import type { NodeConfig } from '../shared/calls.ts';
import { type HandlerInput, restoreRequest } from './exchange.ts';
import type { Interpreter } from './interpreter.ts';
import type { Version } from './version.ts';

/** Enough for all processes of a few runs, each played and replayed. */
const SLOT_COUNT = 96;
/** Each seed adds a node of about 4 kB for each process, which is freed only with the interpreter. */
const MAX_NODES = 2048;

/** The guest's `node` object for one `NodeConfig`. */
interface GuestNode {
  readonly index: number;
  readonly peers: readonly ProcessId[];
}

export class Slots {
  readonly interpreter: Interpreter;
  private readonly onReplay: (events: number) => void;
  private readonly nodes = new Map<string, GuestNode>();
  // By slot.
  private readonly versions: (Version | undefined)[] = Array.from({ length: SLOT_COUNT }, () => undefined);
  private readonly peers: (readonly ProcessId[])[] = [];
  private readonly lastUse = new Float64Array(SLOT_COUNT);
  private useCount = 0;

  constructor(interpreter: Interpreter, onReplay: (events: number) => void) {
    this.interpreter = interpreter;
    this.onReplay = onReplay;
  }

  /** The slot that holds the version, which is rebuilt if necessary. */
  slotOf(version: Version): number {
    const { lastSlot } = version;
    if (this.versions[lastSlot] !== version) return this.rebuild(version);
    this.lastUse[lastSlot] = ++this.useCount;
    return lastSlot;
  }

  peersOf(slot: number): readonly ProcessId[] {
    return this.peers[slot] ?? [];
  }

  hasRoomFor(config: string): boolean {
    return this.nodes.size < MAX_NODES || this.nodes.has(config);
  }

  /** Reserves a slot for a process. The caller has the guest fill it, and then calls `assign`. */
  allocate(config: string): { readonly slot: number; readonly node: number } {
    const slot = this.freeSlot();
    const node = this.nodes.get(config) ?? this.addNode(config);
    this.peers[slot] = node.peers;
    return { slot, node: node.index };
  }

  assign(slot: number, version: Version): void {
    this.versions[slot] = version;
    version.lastSlot = slot;
    this.lastUse[slot] = ++this.useCount;
  }

  release(slot: number): void {
    this.versions[slot] = undefined;
  }

  private rebuild(version: Version): number {
    const { interpreter } = this;
    const inputs: HandlerInput[] = [];
    let { origin } = version;
    while (origin.kind === 'handled') {
      inputs.push(origin.input);
      origin = origin.before.origin;
    }
    const { slot, node } = this.allocate(version.config);
    if (origin.kind === 'boot') interpreter.boot({ ...origin, slot, node }, 'trusted');
    else interpreter.call('restore', restoreRequest(slot, node, origin.text), 'trusted');
    this.onReplay(inputs.length);
    for (const input of inputs.reverse()) interpreter.handle(slot, input, 'trusted');
    this.assign(slot, version);
    return slot;
  }

  /** Evicts the least recently used version if all slots are taken. */
  private freeSlot(): number {
    let oldest = 0;
    for (let slot = 0; slot < SLOT_COUNT; slot += 1) {
      if (this.versions[slot] === undefined) return slot;
      if ((this.lastUse[slot] as number) < (this.lastUse[oldest] as number)) oldest = slot;
    }
    this.release(oldest);
    return oldest;
  }

  private addNode(config: string): GuestNode {
    const { id, cast }: NodeConfig = JSON.parse(config);
    const index = Number(this.interpreter.call('addNode', config, 'trusted'));
    const node = { index, peers: cast.filter((other) => other !== id) };
    this.nodes.set(config, node);
    return node;
  }
}
