/** What mutual exclusion promises: one inside at a time, and everybody's turn comes. */
import type { Claim, EventId, ProcessId, Situation, TraceEvent } from '../../toolkit.ts';
import { broken, listOf, situationAt, undecided, upheld } from '../../toolkit.ts';
import { stepOf, steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';

interface Section {
  readonly inside: { readonly process: ProcessId; readonly event: EventId } | null;
  /** Tokens sent minus tokens received. It stays negative once the network has made a copy. */
  readonly tokens: number;
}

export const oneInside: Claim<Section> = {
  id: 'one-inside',
  claim: 'At most one process is in the critical section.',
  source: `${SOURCE}, ME1`,
  on: ['enter', 'exit', 'crash', 'send', 'receive'],
  start: { inside: null, tokens: 0 },
  observe(memory, _, event) {
    const { inside, tokens } = memory;
    if (event.kind === 'send' || event.kind === 'receive') {
      if (event.type !== 'Token' || tokens < 0) return [memory, undefined];
      return [{ inside, tokens: tokens + (event.kind === 'send' ? 1 : -1) }, undefined];
    }
    const step = stepOf(event);
    if (step?.name !== 'enter')
      return [event.process === inside?.process ? { inside: null, tokens } : memory, undefined];
    if (inside === null) return [{ inside: { process: step.process, event: step.id }, tokens }, undefined];
    const message = `${step.process} enters while ${inside.process} is inside.`;
    if (tokens >= 0) return [memory, broken([inside.event, step.id], message)];
    return [memory, undecided(`Nothing is promised: the network has duplicated the token. ${message}`)];
  },
};

interface Traffic {
  readonly underWay: number;
  readonly last: EventId;
  /** The first fault that none of the algorithms tolerates. */
  readonly excuse: string | undefined;
}

/** No deadline is needed: waiting is hopeless exactly when nobody is inside and no message is under way. */
export const allGetIn: Claim<Traffic> = {
  id: 'all-get-in',
  claim: 'Every process that asks gets in, provided that none crashes and no message is lost or duplicated.',
  source: `${SOURCE}, ME2`,
  on: ['send', 'receive', 'lost', 'crash'],
  start: { underWay: 0, last: 0, excuse: undefined },
  observe({ underWay, excuse }, { transport }, event) {
    const change = event.kind === 'send' ? 1 : event.kind === 'receive' ? -1 : 0;
    const isRepaired = event.kind === 'lost' && transport !== 'datagram';
    const fault = isRepaired ? undefined : faultIn(event);
    return [{ underWay: underWay + change, last: event.id, excuse: excuse ?? fault }, undefined];
  },
  conclude({ underWay, last, excuse }, world) {
    const living = world.processes.filter((id) => world.statusOf(id) !== 'crashed');
    const waiting = living.filter((id) => world.snapshotOf(id).value === 'waiting');
    if (waiting.length === 0) return upheld();
    const still = `${listOf(waiting)} ${waiting.length === 1 ? 'is' : 'are'} still waiting`;
    if (excuse !== undefined) return undecided(`Nothing is promised: ${excuse}. ${still}.`);
    const isBusy = (id: ProcessId) => world.statusOf(id) === 'paused' || world.snapshotOf(id).value === 'inside';
    if (underWay > 0 || living.some(isBusy)) return undecided(`${still}.`);
    return broken([last], `${still}, but nobody is inside and no message is under way.`);
  },
};

function faultIn(event: TraceEvent): string | undefined {
  if (event.kind === 'crash') return `${event.process} has crashed`;
  if (event.kind === 'lost') return 'a message was lost';
  return event.kind === 'receive' && event.copy !== undefined ? 'a message was duplicated' : undefined;
}

export const tie = situationAt(steps, 'tie', { id: 'tie', title: 'Two requests have the same timestamp' });

export const messageLost: Situation<null> = {
  id: 'message-lost',
  title: 'A message is lost, and nobody sends it again',
  on: ['lost'],
  start: null,
  observe: (_, { transport }, { id }) => [null, transport === 'datagram' ? [id] : undefined],
};
