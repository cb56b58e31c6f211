/** The sentence of the moment: who suspects whom, why, and what becomes of it. */
import { listOf } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type TraceEvent,
  tellObstacles,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import type { FocusSpec, MessageQuery } from '../../../core/sim/protocol/telling.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import { isInForce } from '../../../draw/scene/partitions.ts';
import { member as node } from '../algorithm/member.ts';
import { type Change, type Probe, payloadAt, stepOf, stepsIn } from '../algorithm/messages.ts';
import { presentMembers } from '../figures/scene.ts';

const ARRIVAL: FocusSpec = { chain: 1, effects: false };

export function tell(
  event: TraceEvent,
  world: () => World,
  { flaws, faults }: Scenario,
  past: Trace,
): Telling | undefined {
  if (event.kind === 'receive' && event.type === 'Ack' && event.process !== undefined)
    return ofFirstAck(event.from, event.process, past);
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const who = step.process;
  switch (step.name) {
    case 'probe':
      return {
        text: `${who} pings ${step.detail.member} to see whether it is alive.`,
        title: `${who} pings`,
        weight: 'detail',
      };
    case 'no-ack': {
      const { member, helpers } = step.detail;
      const fault = `no ack from ${member}`;
      const text = `${who} has ${fault}. It asks ${helpers.length === 0 ? 'no helper' : `${listOf(helpers)} to try`}.`;
      return { text, title: 'No ack', phrases: { fault }, focus: { also: probeOf(who, member, past) } };
    }
    case 'indirect-ack': {
      const { helper, member } = step.detail;
      const now = 'passes its ack on';
      const text = `${who} got no ack from ${member} itself. But ${helper} reached it and ${now}, so the probe succeeds.`;
      return { text, title: 'A helper succeeds', weight: 'key', phrases: { now }, focus: { chain: 4 } };
    }
    case 'suspect':
      return ofOldSuspicion(who, step.detail, past) ?? ofSuspicion(who, step.detail, world, past);
    case 'refute': {
      const now = 'hears that it is suspected of having crashed';
      const settled = `“alive #${step.detail.incarnation}”`;
      const text = `${who} ${now}. It announces ${settled}${flaws.includes('ignore-incarnations') ? '' : ': a higher incarnation number outranks a suspicion'}.`;
      const focus = {
        chain: 1,
        also: originOf(who, step.detail.from, past),
        key: 'Ack',
        settled: { type: ['Ack', 'Ping'], from: who },
      };
      return { text, title: `${who} refutes`, weight: 'key', phrases: { now, settled }, focus };
    }
    case 'alive': {
      const { from, member, incarnation } = step.detail;
      const settled = `${member} is alive`;
      return {
        text: `${who} hears from ${from} that ${settled} in incarnation #${incarnation}.`,
        title: `${who} hears it`,
        phrases: { settled },
        focus: ARRIVAL,
      };
    }
    case 'remove':
      return ofRemoval(who, step.detail, world, past);
    case 'leave':
      return ofLeaving(who, step.detail.from, faults, past);
  }
}

function ofLeaving(who: ProcessId, from: ProcessId | null, faults: Scenario['faults'], past: Trace): Telling {
  const removal = stepsIn('remove', past).find(({ detail }) => detail.member === who);
  const wasPaused = faults.some(
    (one) => one.kind === 'pause' && one.process === who && isInForce(one, removal?.at ?? -1),
  );
  const text = `${who} ${wasPaused ? 'was only paused' : 'is running'}, but hears from ${from} that it was declared dead. Unlike a suspicion, that is final, so it leaves the group.`;
  return {
    text,
    title: `${who} leaves`,
    weight: 'harm',
    phrases: { fault: 'it leaves the group' },
    focus: ARRIVAL,
  };
}

function ofFirstAck(from: ProcessId, who: ProcessId, past: Trace): Telling | undefined {
  if (past.steps('probe').length > 1 || past.steps('no-ack').length > 0) return undefined;
  return {
    text: `In each period, every node pings one other node. ${from} answers ${who} with an ack, so it counts as alive.`,
    title: 'Ping and ack',
  };
}

/** The messages of the latest probe of `who`, step by step. */
function probeOf(who: ProcessId, member: ProcessId, past: Trace): readonly MessageQuery[] {
  const start = past.steps('probe').findLast((id) => past.lanes[past.lane(id)] === who);
  if (start === undefined) return [];
  const { sequence } = Object(past.extra(past.next('send', start)));
  const where = (probe: Probe) => probe.prober === who && probe.target === member && probe.sequence === sequence;
  const helpers = past.lanes.filter((id) => id !== who);
  return [
    { type: 'Ping', from: who, where },
    { type: 'PingReq', where },
    { type: 'Ping', from: helpers, where },
    { type: 'Ack', where },
  ];
}

/** The unanswered pings behind a suspicion of `member`, and the message that brought the suspicion to `holder`. */
function originOf(member: ProcessId, holder: ProcessId | null, past: Trace): readonly MessageQuery[] {
  const step = past
    .steps('suspect')
    .findLast((id) => past.lanes[past.lane(id)] === holder && Object(past.extra(id)).member === member);
  if (step === undefined || holder === null) return [];
  const { from } = Object(past.extra(step));
  const before = past.prefix(step);
  if (from === null) return probeOf(holder, member, before).slice(0, 3);
  const send = past.cause(past.cause(step));
  const { prober, sequence } = Object(past.extra(send));
  const where = (probe: Probe) => probe.prober === prober && probe.sequence === sequence;
  return [...originOf(member, from, before), { type: past.word(send), from, to: holder, where }].slice(-4);
}

/** An update is shown with its incarnation, which decides whether it wins. */
export function sceneCaption(send: number, { trace }: { readonly trace: Trace }): string | undefined {
  const [update, ...more] = (payloadAt('Ping', trace, send) ?? payloadAt('Ack', trace, send))?.updates ?? [];
  if (update === undefined || more.length > 0 || update.status === 'dead') return undefined;
  return `${trace.word(send).toLowerCase()} + ${update.member} ${update.status} #${update.incarnation}`;
}

/** Only a node that ignores incarnation numbers goes back to an older one. */
function ofOldSuspicion(who: ProcessId, { member, from, incarnation }: Change, past: Trace): Telling | undefined {
  const known = stepsIn('alive', past).findLast(({ process, detail }) => process === who && detail.member === member);
  if (from === null || known === undefined || known.detail.incarnation <= incarnation) return undefined;
  const settled = `${member} is alive (incarnation #${known.detail.incarnation})`;
  const fault = `an older suspicion (#${incarnation})`;
  const send = past.cause(past.cause(known.id));
  const type = ['Ping', 'PingReq', 'Ack'];
  return {
    text: `${who} had heard that ${settled}. Now ${fault} arrives, and ${who} believes it.`,
    title: 'Old news wins',
    weight: 'harm',
    phrases: { settled, fault },
    focus: {
      ...ARRIVAL,
      sends: [send],
      settled: { type, to: who, until: past.at(send) },
      fault: { type, from, to: who },
    },
  };
}

function ofSuspicion(who: ProcessId, { member, from }: Change, world: () => World, past: Trace): Telling {
  if (from !== null)
    return {
      text: `News travels on pings and acks: ${who} hears the suspicion from ${from}, and suspects ${member} too.`,
      title: 'Suspicion spreads',
      focus: ARRIVAL,
    };
  const focus = { effects: false, also: probeOf(who, member, past) };
  const shared = { title: `${member} is suspected`, phrases: { fault: 'no ack' }, focus };
  if (stateIn(node, world(), who)?.flaws.includes('no-indirect-ping') && withStatus(world(), 'up', [member]).length > 0)
    return {
      ...shared,
      weight: 'harm',
      text: `${who} gets no ack from ${member}, and asks no other node to try. So it suspects ${member}, which is running.`,
    };
  return {
    ...shared,
    text: `${who} has pinged ${member}, but has no ack when its period ends. So it suspects ${member}.${truthAbout(member, who, world())}`,
    weight: 'key',
  };
}

function ofRemoval(who: ProcessId, { member, from }: Change, world: () => World, past: Trace): Telling {
  if (from !== null)
    return {
      text: `${who} hears from ${from} that ${member} is dead, and removes it.`,
      title: 'Removal spreads',
      focus: ARRIVAL,
    };
  const fault = `declares ${member} dead`;
  const text = `${member} was suspected, and ${who} has heard no “I am alive” in time. So it ${fault} and spreads that.${truthAbout(member, who, world())}`;
  const since = past.at(past.length - 1);
  const focus = { missing: { type: 'Ack', from: member, since, words: 'no “I am alive”' }, key: 'Ping' };
  return { text, title: `${member} is removed`, weight: 'key', phrases: { fault }, focus };
}

/** The truth about a silent node, which `who` cannot see. */
function truthAbout(member: ProcessId, who: ProcessId, world: World): string {
  if (withStatus(world, 'crashed', [member]).length > 0) return '';
  if (withStatus(world, 'paused', [member]).length > 0) return ` But ${member} is only paused.`;
  if (!presentMembers(world).some(({ id }) => id === member)) return ` ${member} has left the group.`;
  return ` But ${member} is not down. ${tellObstacles(world, who, [member])}`.trimEnd();
}
