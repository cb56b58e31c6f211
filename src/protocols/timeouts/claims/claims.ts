/** What a client with a timeout may claim, and what it must notice. */
import { bilingual } from '#language';
import type { EventId, Finding, LiveWorld, Monitor, ProcessId, Step, TrueTime } from '../../toolkit.ts';
import { broken, inMs, PersistentMap, situationAt, stateOf, upheld } from '../../toolkit.ts';
import { client as machine } from '../algorithm/client.ts';
import { messageOf, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** By `client request`: the event that did it, or that said that it failed. */
interface Outcomes {
  readonly applied: PersistentMap<EventId>;
  readonly failed: PersistentMap<EventId>;
}

export const failedMeansNotDone: Monitor<Outcomes, Step<typeof steps, 'apply' | 'report'>> = {
  id: 'failed-means-not-done',
  claim: 'An operation that is reported as failed was not executed, and never will be.',
  type: 'safety',
  source: 'Kleppmann 2017, ch. 8, “Unreliable Networks”',
  on: ['apply', 'report'],
  start: { applied: PersistentMap.empty(), failed: PersistentMap.empty() },
  observe(memory, _world, step) {
    if (step.name === 'report' && step.detail.outcome !== 'failed') return [memory, undefined];
    const client = step.name === 'apply' ? step.detail.client : step.process;
    const key = `${client} ${step.detail.request}`;
    const [own, other] = step.name === 'apply' ? (['applied', 'failed'] as const) : (['failed', 'applied'] as const);
    const now = { ...memory, [own]: memory[own].set(key, step.id) };
    const earlier = memory[other].get(key);
    if (earlier === undefined) return [now, undefined];
    return [now, broken([earlier, step.id], bilingual(strings.failedButExecuted, client, String(step.detail.request)))];
  },
};

interface Awaited {
  /** By client: its request without an answer, and since when. */
  readonly open: Readonly<Record<ProcessId, { readonly at: TrueTime; readonly event: EventId }>>;
  readonly progress: 'none' | 'settled' | 'overdue';
}

/** In timeouts of the client: clocks may run slowly. */
const SPARE = 2;

export const silenceNoticed: Monitor<Awaited> = {
  id: 'silence-noticed',
  claim: 'A client that gets no reply eventually suspects its server.',
  type: 'liveness',
  source: 'Chandra & Toueg 1996, §2.2 (completeness)',
  on: ['send', 'respond', 'report', 'crash', 'pause', 'resume'],
  start: { open: {}, progress: 'none' },
  observe(memory, world, event) {
    const { process } = event;
    if (process === undefined || !world.clients.includes(process)) return [memory, undefined];
    const { [process]: before, ...others } = memory.open;
    if (event.kind === 'pause') return [memory, undefined];
    const open =
      event.kind === 'send' || (event.kind === 'resume' && before !== undefined)
        ? { ...others, [process]: { at: event.at, event: event.id } }
        : others;
    const noticed = event.kind === 'step' && memory.progress === 'none';
    const now: Awaited = { open, progress: noticed ? 'settled' : memory.progress };
    return [now, noticed ? upheld(bilingual(strings.silenceNoticed)) : undefined];
  },
  conclude(memory, world) {
    const late = world.clients.find((client) => isOverdue(memory, world, client));
    if (late !== undefined) return overdue(late, memory, world);
    return memory.progress === 'none' ? upheld(bilingual(strings.allInTime)) : undefined;
  },
};

function isOverdue({ open }: Awaited, world: LiveWorld, client: ProcessId): boolean {
  const since = open[client]?.at;
  if (since === undefined || world.statusOf(client) !== 'up') return false;
  const timeout = stateOf(machine, world.snapshotOf(client))?.timeout ?? 0;
  return world.now - since > SPARE * timeout;
}

function overdue(client: ProcessId, { open }: Awaited, world: LiveWorld): Finding {
  const since = open[client];
  const time = inMs(world.now - (since?.at ?? 0), 0);
  return broken(since === undefined ? [] : [since.event], bilingual(strings.stillWaits, client, time));
}

interface Matching {
  /** By client: the number of its last request. */
  readonly asked: PersistentMap<number>;
  /** The latest reply that has arrived anywhere. */
  readonly reply?: { readonly request: number; readonly event: EventId };
}

export const ownReply: Monitor<Matching> = {
  id: 'own-reply',
  claim: 'The result of a request comes from the reply to that request.',
  type: 'safety',
  source: 'Lightcone',
  on: ['send', 'receive', 'respond'],
  start: { asked: PersistentMap.empty() },
  observe(memory, _world, event) {
    const { asked, reply } = memory;
    const { process = '', id, cause } = event;
    if (event.kind === 'send' || event.kind === 'receive') {
      const message = messageOf(event);
      if (event.kind === 'send' && message?.type === 'Request')
        return [{ ...memory, asked: asked.set(process, message.payload.request) }, undefined];
      if (event.kind === 'receive' && message?.type === 'Reply')
        return [{ asked, reply: { request: message.payload.request, event: id } }, undefined];
      return [memory, undefined];
    }
    const request = asked.get(process) ?? 0;
    if (reply === undefined || reply.event !== cause || reply.request === request) return [memory, undefined];
    return [memory, broken([reply.event, id], bilingual(strings.wrongReply, process, reply.request, request))];
  },
};

/** The answer comes when nobody waits for it any more. */
export const lateAnswer = situationAt(steps, 'trust', {
  id: 'late-answer',
  title: 'A reply after the timeout: the server was wrongly suspected',
});
