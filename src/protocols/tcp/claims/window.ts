/** What the receive window promises: the sender never has more under way than the other end has room for. */
import { broken, type Claim, type ProcessId, stateOf } from '../../toolkit.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { messageOf, type Sent, stepOf } from '../algorithm/messages.ts';
import { has, isIntact, type Segment } from '../algorithm/segment.ts';
import { distance } from '../algorithm/sequence.ts';

/** A connection as its sender has used it: offsets count from its first number. */
interface Use {
  readonly iss: number;
  /** Numbers used up. */
  readonly sent: number;
  /** One beyond the last that the other end has told it there is room for; undefined: it has told nothing. */
  readonly edge: number | undefined;
}

/** By process: the connection it began last. */
type Uses = Readonly<Record<ProcessId, Use>>;

export const withinWindow: Claim<Uses> = {
  id: 'within-window',
  claim: 'Apart from window probes, a sender never sends more than the receiver has room for.',
  source: 'RFC 9293 §3.8.6',
  on: ['open', 'receive', 'segment', 'crash'],
  start: {},
  observe(uses, world, event) {
    const { process = '' } = event;
    const step = stepOf(event);
    if (step?.name === 'open')
      return [{ ...uses, [process]: { iss: step.detail.iss, sent: 0, edge: undefined } }, undefined];
    const { [process]: use, ...others } = uses;
    if (use === undefined) return [uses, undefined];
    if (event.kind === 'crash') return [others, undefined];
    const space = stateOf(tcpProcess, world.snapshotOf(process))?.space ?? 0;
    const segment = event.kind === 'receive' ? messageOf(event)?.payload : undefined;
    if (segment !== undefined) return [{ ...others, [process]: withReceived(use, segment, space) }, undefined];
    if (step?.name !== 'segment') return [uses, undefined];
    const [next, beyond] = withSent(use, step.detail, space);
    const message = `${process} sends ${beyond} bytes more than the receiver has room for.`;
    return [{ ...others, [process]: next }, beyond > 0 ? broken([event.id], message) : undefined];
  },
};

/** A window is told by every acknowledgement of what was sent on this connection, and is never taken back. */
function withReceived(use: Use, segment: Segment, space: number): Use {
  if (!has(segment, 'ACK') || has(segment, 'RST') || !isIntact(segment)) return use;
  const { ack, window: room } = segment;
  const acknowledged = distance(use.iss, ack, space);
  if (acknowledged < 1 || acknowledged > use.sent) return use;
  return { ...use, edge: Math.max(use.edge ?? 0, acknowledged + room) };
}

/** How many bytes of the segment lie beyond the window, but for that of a probe. */
function withSent(use: Use, detail: Sent, space: number) {
  const { flags, seq, length, probe } = detail;
  if (flags.startsWith('RST')) return [use, 0] as const;
  const end = distance(use.iss, seq, space) + length + (/SYN|FIN/.test(flags) ? 1 : 0);
  const next = { ...use, sent: Math.max(use.sent, end) };
  const beyond = length === 0 || use.edge === undefined ? 0 : end - use.edge - (probe === true ? 1 : 0);
  return [next, beyond] as const;
}
