/** The messages in flight: the tail of a state row, kept in a canonical order so that equal states have equal rows. */

import { NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import { comesFirst } from './fingerprints.ts';
import type { Processes } from './processes.ts';
import type { Message } from './tables.ts';

/**
 * Which order matters. `set`: none. `links`: the order on each link. `sent`: the global send order, which a claim can
 * see.
 */
export type FlightOrder = 'set' | 'links' | 'sent';

export class Flights {
  /** The end of the row, exclusive. */
  end: number;
  /** The index of the first message in the row. */
  readonly begin: number;
  private readonly row: Int32Array;
  private readonly processes: Processes;
  private readonly order: FlightOrder;

  constructor(row: Int32Array, begin: number, processes: Processes, order: FlightOrder) {
    this.row = row;
    this.begin = begin;
    this.end = begin;
    this.processes = processes;
    this.order = order;
  }

  get all(): Int32Array {
    return this.row.subarray(this.begin, this.end);
  }

  idAt(index: number): number {
    return this.row[index] as number;
  }

  at(index: number): Message {
    return this.processes.messages[this.row[index] as number] as Message;
  }

  insert(message: number): void {
    const { row, begin } = this;
    if (this.end === row.length) throw new NotVerifiable('Too many messages are in flight at once');
    let index = this.end++;
    for (; index > begin && this.comesBefore(message, row[index - 1] as number); index -= 1)
      row[index] = row[index - 1] as number;
    row[index] = message;
  }

  remove(index: number): void {
    this.row.copyWithin(index, index + 1, this.end);
    this.end -= 1;
  }

  tag(index: number, tag: NonNullable<Message['tag']>): void {
    this.row[index] = this.processes.withTag(this.row[index] as number, tag);
  }

  /** The index of the occurrence of `message` that has `earlier` equal messages before it. */
  indexOf(message: number, earlier = 0): number {
    let index = this.row.indexOf(message, this.begin);
    for (let left = earlier; left > 0; left -= 1) index = this.row.indexOf(message, index + 1);
    return index;
  }

  /** The number of equal messages before this one. */
  countEarlier(index: number): number {
    let count = 0;
    for (let at = this.begin; at < index; at += 1) if (this.row[at] === this.row[index]) count += 1;
    return count;
  }

  isFirstOnLink(index: number): boolean {
    const link = this.linkOf(this.row[index] as number);
    for (let at = index - 1; at >= this.begin; at -= 1) if (this.linkOf(this.row[at] as number) === link) return false;
    return true;
  }

  isLastOrphan(index: number): boolean {
    const link = this.linkOf(this.row[index] as number);
    for (let at = index + 1; at < this.end; at += 1)
      if (this.at(at).tag === 'orphan' && this.linkOf(this.row[at] as number) === link) return false;
    return this.at(index).tag === 'orphan';
  }

  /** A set is sorted by fingerprint, not id, so that its order is the same in every worker. */
  comesBefore(one: number, other: number): boolean {
    if (this.order !== 'set') return this.order === 'links' && this.linkOf(one) < this.linkOf(other);
    const { low, high } = this.processes.messageHashes;
    return comesFirst(low[one] as number, high[one] as number, low[other] as number, high[other] as number);
  }

  private linkOf(message: number): number {
    const { from, to } = this.processes.messages[message] as Message;
    return from * this.processes.lanes.length + to;
  }
}
