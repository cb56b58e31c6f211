/** The two phases, and what a new leader does with each open slot. */

import { joined } from '../../../core/base/words.ts';
import type {
  EventId,
  ProcessId,
  RunSoFar,
  Scenario,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { stateIn, tellObstacles } from '../../../core/sim/define.ts';
import { lackOfMajority } from '../../common/leader.ts';
import { tellRetry } from '../../common/retries.ts';
import { isBelow } from '../../consensus/algorithm/ballot.ts';
import {
  commandText,
  type Entry,
  type Proposal,
  payloadAt,
  RECALLED,
  type Reason,
  replacedProposal,
  stepOf,
  stepsIn,
} from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { openSlots, type Server } from '../algorithm/state.ts';
import { ofDoubledRead, ofOpenHole, ofSecondChoice } from './tell-harm.ts';
import { clusterOf } from './work.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const { process = '' } = event;
  const retry = tellRetry(event, world, past);
  if (retry !== undefined) return retry;
  if (event.kind === 'step' && event.name === 'role') return ofRole(process, event.detail.role, world(), past);
  if (event.kind === 'send' && event.type === 'CatchUp')
    return {
      text: `A heartbeat shows ${process} that it lacks chosen values. It asks ${event.to} for them.`,
      title: `${process} is behind`,
      weight: 'detail',
      focus: { chain: 1 },
    };
  if (event.kind === 'respond' && scenario.flaws.includes('no-sessions')) return ofDoubledRead(event, past);
  const step = stepOf(event);
  if (step?.name === 'accept' && scenario.flaws.includes('first-value'))
    return ofSecondChoice(process, step.detail, world());
  if (step === undefined || step.name === 'accept' || step.name === 'apply') return undefined;
  const state = stateIn(server, world(), process);
  if (state === undefined || state.next === 0) return undefined;
  switch (step.name) {
    case 'lead':
      return ofLead(state, step.detail, past);
    case 'propose': {
      const { reason, command, slot } = step.detail;
      const stuck =
        reason === 'request' && ofMinority(process, `proposes ${commandText(command)} for slot ${slot}`, world());
      // A leader that is only cut off is not the news: the others replace it.
      const areAllUp = world().processes.every(({ status }) => status === 'up');
      if (stuck) return areAllUp ? { ...stuck, title: `Slot ${slot} is proposed` } : stuck;
      return reason === 'reported' && hasFilledHole(event.at, past)
        ? undefined
        : ofProposal(step.process, step.detail, state, past);
    }
    case 'learn':
      return ofChoice(state, step.detail, scenario, past);
    default: {
      const { slot, command } = step.detail;
      if (command && state.machine.sessions.get(command.client)?.request !== command.request)
        return {
          text: `${process} skips ${commandText(command)} in slot ${slot}: it has applied that request of ${command.client} or a later one.`,
          title: 'An old request is skipped',
          focus: { effects: false },
        };
      const settled = `${process} applies it only once`;
      const text = `A repeated request has put ${commandText(command)} into slot ${slot} too. ${settled}: it remembers each client’s last request.`;
      const weight = state.promised?.round === 1 ? 'key' : 'turn';
      const where = ({ request }: { request: number }) => request === command?.request;
      const also = [
        { type: 'Reply', to: command?.client, until: event.at - 1, where },
        { type: 'Request', from: command?.client, to: process, where },
      ];
      return {
        text,
        title: 'A retry is skipped',
        weight,
        phrases: { settled },
        focus: { chain: 0, effects: false, also },
      };
    }
  }
}

function ofLead(state: Server, { ballot }: Pick<Proposal, 'ballot'>, past: Trace): Telling {
  const { id, flaws } = state.self;
  const focus = { counted: promisesFor({ ballot }), effects: false };
  const harm = flaws.includes('leave-holes') && ofOpenHole(state);
  if (harm) return { ...harm, focus: { ...focus, chain: 0 } };
  const old = stepsIn('lead', past, { latest: 2 })[0]?.process;
  const now = 'a majority of promises';
  return {
    text:
      old === id
        ? `${id} has ${now}, so it leads ballot ${ballot.round}. While it leads, it needs only phase 2.`
        : `${id} has ${now}, counting its own. So it leads ballot ${ballot.round} in place of ${old}, after one round trip.`,
    title: `${id} leads`,
    weight: ballot.round > 1 ? 'key' : 'turn',
    phrases: { now },
    focus,
  };
}

/** In the picture, the column says which slot a message is for. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const proposal = payloadAt('Accept', trace, send);
  if (proposal !== undefined) return `accept ${commandText(proposal.command)}`;
  const command = payloadAt('Request', trace, send);
  if (command?.op === 'write') return `write ${commandText(command)}`;
  const [reported, ...more] = payloadAt('Promise', trace, send)?.accepted ?? [];
  if (reported && more.length === 0) return `promise: has ${commandText(reported.command)}`;
  const prepare = payloadAt('Prepare', trace, send);
  if (prepare !== undefined) return `prepare ballot ${prepare.ballot.round}`;
  return trace.word(send) === 'Accepted' ? 'accepted' : undefined;
}

/** Of the proposals of one takeover, the no-op is the news. */
function hasFilledHole(now: number, past: Trace): boolean {
  return stepsIn('propose', past, { latest: RECALLED }).some(
    ({ at, detail }) => at === now && detail.reason === 'hole',
  );
}

function promisesFor({ ballot }: Pick<Proposal, 'ballot'>) {
  return { type: 'Promise', where: (promise: Pick<Proposal, 'ballot'>) => !isBelow(promise.ballot, ballot) };
}

function ofProposal(
  leader: ProcessId,
  proposal: Proposal & { readonly reason: Reason },
  { self }: Server,
  past: Trace,
): Telling {
  const { slot, command, reason } = proposal;
  const value = commandText(command);
  const accepts = { type: 'Accept', from: leader, where: (one: Entry) => one.slot === slot };
  if (reason === 'request') {
    const now = `${leader} proposes ${value} for slot ${slot}`;
    return {
      text: `${now}, without a new phase 1.`,
      title: `Slot ${slot} is proposed`,
      phrases: { now },
      focus: { chain: 1, key: 'Accept' },
    };
  }
  const focus = { chain: 0, effects: false, counted: promisesFor(proposal), also: [accepts], key: 'Accept' };
  if (reason === 'hole') {
    const now = 'fills the hole with a no-op';
    const text = `No promise reports a value for slot ${slot}, so the new leader ${now}. That empty command keeps the hole from blocking later slots.`;
    return { text, title: `No-op for slot ${slot}`, weight: 'key', phrases: { now }, focus };
  }
  const now = `proposes ${value} again`;
  const old = replacedProposal(leader, proposal, past);
  const reported = self.flaws.includes('first-value')
    ? `it is the first value that the promises report for slot ${slot}`
    : old
      ? `a promise reports it for slot ${slot}, with a higher ballot than its own ${commandText(old.command)}`
      : `a promise reports it for slot ${slot}, so it may already be chosen`;
  const text = `${leader} takes over and ${now}: ${reported}.`;
  return { text, title: `Slot ${slot} is taken over`, weight: 'key', phrases: { now }, focus };
}

function ofChoice(state: Server, { slot, command }: Entry, { faults }: Scenario, past: Trace): Telling {
  const { id } = state.self;
  const now = `A majority has accepted ${commandText(command)}`;
  const settled = `it is chosen for slot ${slot}`;
  const [hole] = openSlots(state, Math.min(slot, state.applied + 2));
  const where = (one: Pick<Entry, 'slot'>) => one.slot === slot;
  const counted = { type: 'Accepted', where };
  const accepts = { type: 'Accept', from: id, where };
  const reply = { type: 'Reply', from: id, since: past.at(past.length - 1) };
  const isAsked = stepsIn('propose', past, { process: id, latest: RECALLED }).some(
    ({ detail }) => where(detail) && detail.reason === 'request',
  );
  const focus = { chain: isAsked ? 3 : 2, effects: false, counted, also: [accepts, reply], settled: reply };
  if (hole !== undefined) {
    const fault = `slot ${hole} is still open`;
    const text = `${now}, so ${settled}. It cannot be applied: ${fault}.`;
    return { text, title: `Slot ${slot} must wait`, weight: 'key', phrases: { now, settled, fault }, focus };
  }
  const isPoint = faults.length === 0 && slot > 1 && isAsked;
  const text = `${now}, so ${settled}.${isPoint ? ' The leader ran prepare once for all slots, so each now takes one round trip.' : ''}`;
  return { text, title: `Slot ${slot} is chosen`, weight: isPoint ? 'key' : 'turn', phrases: { now, settled }, focus };
}

function ofRole(process: ProcessId, role: unknown, world: World, past: Trace): Telling | undefined {
  if (role === 'candidate') {
    const now = 'starts phase 1';
    const text = `${process} times out and ${now}: one prepare covers all open slots.`;
    return (
      ofMinority(process, `times out and ${now}`, world) ?? { text, title: `${process} prepares`, phrases: { now } }
    );
  }
  const event = past.length - 1;
  const before = past.steps('role', 0, event).findLast((id) => past.lane(id) === past.lane(event));
  const hasLed = before !== undefined && Object(past.extra(before)).role === 'leader';
  if (!hasLed || past.kind(past.cause(event)) !== 'receive') return undefined;
  return {
    text: `${process} hears of a higher ballot and stops leading.`,
    title: `${process} steps down`,
    focus: { chain: 1, effects: false },
  };
}

function ofMinority(process: ProcessId, deed: string, world: World): Telling | undefined {
  const wait = lackOfMajority(clusterOf(world), process);
  return (
    wait && {
      text: joined([`${process} ${deed}.`, wait.text, tellObstacles(world, undefined, wait.needs ?? [])]),
      title: 'No majority',
    }
  );
}
