/** The resources of a page as a waterfall: known, asked for, arriving, held back, complete; read from the trace. */

import { type EventId, type ProcessId, type Scan, scanSince, type Trace, type TrueTime } from '../../toolkit.ts';
import { type Data, messageAt, type Slow, stepAt, stepsIn } from '../algorithm/messages.ts';

export interface Packet {
  readonly index: number;
  readonly event: EventId;
  readonly at: TrueTime;
  /** When the browser could use it; null: it still waits. */
  readonly used: TrueTime | null;
  /** The resource whose packet is missing before it; null: none was. */
  readonly waitsFor: number | null;
  /** It was used out of its turn, or twice. */
  readonly isWrong: boolean;
}

export interface Row {
  readonly resource: number;
  readonly discovered: TrueTime;
  readonly requested: TrueTime | null;
  readonly packets: readonly Packet[];
  readonly lost: readonly TrueTime[];
  readonly complete: TrueTime | null;
}

/** The time in which the server prepares the slow response. */
interface Preparation extends Pick<Slow, 'resource' | 'behind'> {
  readonly server: ProcessId;
  readonly from: TrueTime;
  /** When it was ready, or the server crashed; null: not yet. */
  readonly until: TrueTime | null;
}

export interface Waterfall {
  readonly slow?: Preparation;
  readonly client: ProcessId;
  readonly load: number;
  readonly from: TrueTime;
  /** In order of discovery. */
  readonly rows: readonly Row[];
  /** When the last resource was complete; null: not yet. */
  readonly until: TrueTime | null;
}

interface Page extends Omit<Waterfall, 'rows' | 'until'> {
  readonly rows: Map<number, Row>;
  /** By place in a stream, the resource whose packet it is. */
  readonly owners: Map<string, number>;
}

/** The page that was begun last, by `client` where it is given; undefined: none. */
export function scanWaterfall(client?: ProcessId): Scan<Waterfall | undefined> {
  let page: Page | undefined;

  const read = (trace: Trace, id: EventId) => {
    const step = stepAt(trace, id);
    if (step?.name === 'discover' && (client ?? step.process) === step.process) page = discover(page, step);
    else if (step?.name === 'prepare' || step?.name === 'ready') page &&= noteSlow(page, step);
    else if (trace.kind(id) === 'crash') page &&= endPreparation(page, trace.lanes[trace.lane(id)], trace.at(id));
    else if (step !== undefined) {
      if (step.name !== 'declare-lost' && page?.client === step.process && page.load === step.detail.load)
        noteStep(page.rows, step, page.owners);
    } else if (PACKETS.includes(trace.kind(id))) notePacket(page, trace, id);
  };
  const result = () => {
    if (page === undefined) return undefined;
    const rows = [...page.rows.values()];
    const isLoaded = rows.length > 1 && rows.every(({ complete }) => complete !== null);
    return { ...page, rows, until: isLoaded ? Math.max(...rows.map(({ complete }) => complete ?? 0)) : null };
  };
  return { read, result };
}

type Step = NonNullable<ReturnType<typeof stepAt>>;
type Named<Name extends Step['name']> = Extract<Step, { name: Name }>;
const PACKETS: readonly string[] = ['send', 'receive', 'lost'];

function placeOf(client: ProcessId, load: number, { stream, seq }: Pick<Data, 'stream' | 'seq'>): string {
  return `${client} ${load} ${stream} ${seq}`;
}

function discover(page: Page | undefined, { process, at, detail }: Named<'discover'>): Page {
  const isSame = page?.client === process && page.load === detail.load;
  const now: Page = isSame
    ? page
    : { client: process, load: detail.load, from: at, rows: new Map(), owners: new Map() };
  for (const resource of detail.resources)
    now.rows.set(resource, { resource, discovered: at, requested: null, packets: [], lost: [], complete: null });
  return now;
}

function noteSlow(page: Page, { name, process, at, detail }: Named<'prepare' | 'ready'>): Page {
  if (page.client !== detail.client || page.load !== detail.load) return page;
  if (name === 'ready') return endPreparation(page, process, at);
  return { ...page, slow: { ...detail, server: process, from: at, until: null } };
}

function endPreparation(page: Page, server: ProcessId | undefined, until: TrueTime): Page {
  const { slow } = page;
  return slow?.until === null && slow.server === server ? { ...page, slow: { ...slow, until } } : page;
}

function change(rows: Map<number, Row>, resource: number, by: (row: Row) => Partial<Row>): void {
  const row = rows.get(resource);
  // What comes for a complete resource is a duplicate.
  if (row?.complete === null) rows.set(resource, { ...row, ...by(row) });
}

function notePacket(page: Page | undefined, trace: Trace, id: EventId): void {
  const [kind, at] = [trace.kind(id), trace.at(id)];
  const sent = kind === 'send' ? id : trace.cause(id);
  const message = messageAt(trace, sent);
  if (message?.type !== 'Data') return;
  const { load, resource, index } = message.payload;
  const client = trace.lanes[trace.to(sent)] ?? '';
  if (page?.client !== client || page.load !== load) return;
  if (kind === 'send') page.owners.set(placeOf(client, load, message.payload), resource);
  else
    change(page.rows, resource, ({ lost, packets }) =>
      kind === 'lost'
        ? { lost: [...lost, at] }
        : { packets: [...packets, { index, event: id, at, used: null, waitsFor: null, isWrong: false }] },
    );
}

function noteStep(rows: Map<number, Row>, { name, process, at, detail }: Step, owners: Map<string, number>): void {
  const changePacket = (piece: { readonly resource: number; readonly index: number }, by: Partial<Packet>) =>
    change(rows, piece.resource, ({ packets }) => ({
      packets: packets.map((one) => (one.index === piece.index && one.used === null ? { ...one, ...by } : one)),
    }));
  switch (name) {
    case 'request':
      for (const resource of detail.resources) change(rows, resource, () => ({ requested: at }));
      return;
    case 'hold':
      return changePacket(detail, {
        waitsFor: owners.get(placeOf(process, detail.load, detail.missing)) ?? detail.resource,
      });
    case 'duplicate':
      return change(rows, detail.resource, ({ packets }) => ({ packets: packets.slice(0, -1) }));
    case 'deliver':
      return changePacket(detail, { used: at, isWrong: detail.index !== detail.expected });
    case 'complete':
      return change(rows, detail.resource, () => ({ complete: at }));
    default:
  }
}

/** A page is discovered in two steps: its document, and then the rest. */
export function latestPage(trace: Trace, client: ProcessId): Waterfall | undefined {
  const [start] = stepsIn('discover', trace, { process: client, latest: 2 });
  return start && scanSince(scanWaterfall(client), trace, start.at);
}

/** The resources that had a packet which could not be used at once. */
export function blockedRows({ rows }: Waterfall): readonly Row[] {
  return rows.filter(({ packets }) => packets.some(({ waitsFor }) => waitsFor !== null));
}

/** The number of different pieces that have arrived. */
export function piecesOf({ packets }: Row): number {
  return new Set(packets.map(({ index }) => index)).size;
}
