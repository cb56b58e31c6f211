/** The stream as segments at both ends, under each other, with a frame for the window that slides along them. */
import type { Card, Cell, ProtocolSpec, Row, RunSoFar, Scene, Span, Trace, World } from '../../toolkit.ts';
import { cardsOf, clamp, count, MAX_CELLS, stateIn, stateOf } from '../../toolkit.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { retransmits } from '../algorithm/sending.ts';
import type { TcpContext } from '../algorithm/state.ts';
import { arrowCaption } from './scene-caption.ts';

/** What the frames show, and what the notes speak of. */
type Topic = 'reliability' | 'flow' | 'congestion';

export const reliabilityScene = sceneFor('reliability');
/** Segments are named by their flags, as in textbooks. The ACK that ends a handshake carries the first data. */
export const connectionScene: typeof reliabilityScene = {
  ...reliabilityScene,
  sceneCaption: (send, { trace }) => (trace.word(send) === 'Data' ? 'ACK + data' : trace.word(send)),
};
export const flowScene = sceneFor('flow');
export const congestionScene = sceneFor('congestion');

function sceneFor(topic: Topic): Required<Pick<ProtocolSpec, 'scene' | 'sceneCaption'>> {
  return {
    scene: (world, run) => scene(world, run, topic),
    sceneCaption: (send, run) => arrowCaption(send, run, topic === 'flow'),
  };
}

/** One direction of a connection. */
interface Stream {
  readonly sender: TcpContext;
  readonly receiver: TcpContext;
  readonly topic: Topic;
  readonly trace: Trace;
}

/** What one end shows of one stream. */
interface Half extends Pick<Card, 'role' | 'tone' | 'note'> {
  readonly row: Row;
  /** The note still holds when the connection is gone. */
  readonly isLasting?: boolean;
}

function scene(world: World, { trace }: RunSoFar, topic: Topic): Scene {
  return {
    layout: 'stack',
    cards: cardsOf(world, ({ snapshot, lane, status }) => {
      const end = stateOf(tcpProcess, snapshot);
      const peer = end?.peer === undefined ? undefined : stateIn(tcpProcess, world, end.peer);
      if (end === undefined || peer === undefined) return {};
      const halves = [
        ...(end.total > 0 ? [sendingHalf({ sender: end, receiver: peer, topic, trace })] : []),
        ...(peer.total > 0 ? [receivingHalf({ sender: peer, receiver: end, topic, trace })] : []),
      ];
      // The same stream is in the same row at both ends.
      if (lane % 2 === 1) halves.reverse();
      const isOpen = status === 'up' && snapshot.value !== 'closed' && snapshot.value !== 'listen';
      const { tone = 'following', note } = halves.find((half) => half.note && (isOpen || half.isLasting)) ?? {};
      const rows = halves.map(({ row }) => (halves.length > 1 ? row : { ...row, label: 'bytes' }));
      return { role: halves[0]?.role, tone, note, rows };
    }),
  };
}

/** A cell for each segment, named by its first byte: green once acknowledged, blue before. `span` is in offsets. */
function bytesRow(
  { sender }: Stream,
  lookOf: (first: number, end: number) => Cell,
  span: Span,
): { readonly cells: readonly Cell[]; readonly span: Span } {
  const { total, send } = sender;
  const { mss } = sender.settings;
  const all = Math.ceil(total / mss);
  const length = Math.min(all, MAX_CELLS);
  const skipped = clamp(Math.floor(send.una / mss) - MAX_CELLS / 2, 0, all - length);
  const cells = Array.from({ length }, (_, index) => {
    const first = 1 + (skipped + index) * mss;
    return { text: first, ...lookOf(first, Math.min(first + mss, total + 1)) };
  });
  const place = (offset: number) => clamp((offset > total ? all : (offset - 1) / mss) - skipped, 0, length);
  return { cells, span: { ...span, from: place(span.from), to: place(span.to) } };
}

function sendingHalf(stream: Stream): Half {
  const { send, total } = stream.sender;
  const lookOf = (first: number, end: number): Cell => {
    if (end <= send.una) return { color: 'green', style: 'solid' };
    return first < send.next ? { color: 'blue', style: 'solid' } : {};
  };
  const acked = clamp(send.una - 1, 0, total);
  return {
    role: `${acked} acked`,
    row: { ...bytesRow(stream, lookOf, sendingSpan(stream)), label: 'sends' },
    ...senderNote(stream),
  };
}

function sendingSpan({ sender: { send, congestion, total }, topic }: Stream): Span {
  const from = Math.max(1, send.una);
  if (send.una === 0 || from > total) return { from, to: from };
  if (topic === 'congestion')
    return { from, to: from + congestion.cwnd, label: `congestion window: ${congestion.cwnd}` };
  if (topic === 'flow')
    return { from, to: Math.max(from, send.edge), label: `window: ${bytes(Math.max(0, send.edge - from))}` };
  return { from, to: Math.max(from, send.next), label: send.next > from ? 'sent, not yet acked' : '' };
}

function senderNote({ sender, receiver, topic }: Stream): Omit<Half, 'row'> {
  const { send, total, congestion, timing, settings } = sender;
  if (send.una === 0) return {};
  if (send.una > total) return { tone: 'leading', note: 'all bytes are acknowledged', isLasting: true };
  if (topic === 'flow') {
    if (send.next > send.edge) return { tone: 'fault', note: 'sends beyond the window' };
    if (send.next < send.edge || send.next > total) return {};
    if (send.una < send.edge)
      return {
        tone: 'seeking',
        note: `has sent all ${bytes(send.edge - send.una)} that ${receiver.id} had room for: waits`,
      };
    const action = timing.probes > 0 ? 'sends a probe to ask again' : 'must not send';
    return { tone: 'seeking', note: `${receiver.id} reported no room: ${action}` };
  }
  const oldest = `bytes ${send.una}–${Math.min(total, send.una + settings.mss - 1)}`;
  if (timing.tries > 0) return { tone: 'seeking', note: `timed out: sends ${oldest} again` };
  const duplicates = count(congestion.duplicates, 'duplicate ack');
  if (congestion.recovering) return { tone: 'seeking', note: `got ${duplicates}: sends ${oldest} again` };
  if (congestion.duplicates === 0) return {};
  if (!retransmits(sender)) return { tone: 'fault', note: 'has no timer, and too few duplicate acks' };
  return { tone: 'seeking', note: `${duplicates}: ${oldest} may be lost` };
}

/** Reads that are searched for a changed letter. */
const READS = 40;

function receivingHalf(stream: Stream): Half {
  const { receiver, topic, trace } = stream;
  const { read, next, held, unread } = receiver.receive;
  const { buffer } = receiver.settings;
  const heldFrom = held[0]?.offset ?? next;
  const heldTo = Math.max(heldFrom, ...held.map(({ offset, data }) => offset + data.length));
  const met = stepsIn('meet', trace, { process: receiver.id, latest: 1 })[0]?.id ?? 0;
  const wrong = stepsIn('deliver', trace, { process: receiver.id, latest: READS })
    .filter(({ id, detail }) => id > met && detail.to <= read)
    .flatMap(({ detail: { from, data } }) => [...data.matchAll(/#/g)].map(({ index }) => from + index));
  const lookOf = (first: number, end: number): Cell => {
    if (wrong.some((place) => place >= first && place < end)) return { color: 'red', style: 'solid' };
    if (end <= read + 1) return { color: 'green', style: 'solid' };
    if (first < next) return { color: 'green' };
    if (held.some(({ offset, data }) => offset < end && offset + data.length > first)) return { color: 'blue' };
    return first < heldTo ? { text: '?', color: 'red', style: 'dashed' } : { text: '', style: 'dashed' };
  };
  const span =
    topic === 'flow'
      ? { from: read + 1, to: read + 1 + buffer, label: `buffer: ${unread.length} of ${buffer} used` }
      : { from: heldFrom, to: heldTo, label: held.length > 0 ? 'held back' : '' };
  const row = bytesRow(stream, lookOf, span);
  // Empty places beyond the buffer would look like room.
  const cells = topic === 'flow' ? row.cells.slice(0, Math.ceil(row.span.to)) : row.cells;
  const half = { role: `${read} read`, row: { ...row, cells, label: 'gets' } };
  if (wrong.length > 0)
    return { ...half, tone: 'fault', note: `byte ${wrong.at(-1)} is wrong, and nobody notices`, isLasting: true };
  if (held.length > 0) {
    const gap = heldFrom - next > 1 ? `bytes ${next}–${heldFrom - 1} are` : `byte ${next} is`;
    return { ...half, tone: 'fault', note: `${gap} missing: cannot read on` };
  }
  if (unread.length >= buffer) return { ...half, tone: 'fault', note: 'buffer full: its application reads too slowly' };
  if (topic !== 'flow' || next > stream.sender.total) return half;
  if (unread === '') return { ...half, note: 'has room: waits for data' };
  return { ...half, note: `its application reads slowly: room for ${bytes(buffer - unread.length)}` };
}
