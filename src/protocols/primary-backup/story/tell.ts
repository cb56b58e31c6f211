/** The sentence of the moment: what becomes of a write, and each step of a failover. */

import { say, type Words } from '#say';
import { tellOldLeader } from '../../common/old-leader.ts';
import { isForced } from '../../common/past-events.ts';
import type { AtArrival, AtEvent, AtStep, EventId, Occasion, RunSoFar, Telling } from '../../toolkit.ts';
import {
  count,
  inReach,
  joined,
  lengthText,
  listOf,
  narration,
  stateIn,
  tellObstacles,
  whySilent,
} from '../../toolkit.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { hasEnoughLogs, isNewerLog, keepsEpoch, monitor } from '../algorithm/failover.ts';
import { entryAt } from '../algorithm/log.ts';
import { mayCommit, quorumOf } from '../algorithm/members.ts';
import {
  type Answer,
  type Indexed,
  lastSent,
  lastStep,
  type messages,
  type Of,
  type Pair,
  type Position,
  pairText,
  payloadAt,
  type Succession,
  type steps,
  type Tail,
} from '../algorithm/messages.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { mayAnswer } from '../algorithm/reads.ts';
import { server } from '../algorithm/server.ts';
import { ofLossAtTakeover, ofReusedEpoch, ofSplitBrain, ofStaleRead, ofUnfencedOk, tellOffice } from './tell-harm.ts';
import { tellClient } from './work.ts';

const ARRIVAL = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    append: ofAppend,
    copy: ({ who, detail, scenario }) => ({
      text: say`${who} stores ${count(detail.writes, 'write')} and confirms that to the primary.`,
      title: 'A backup stores it',
      weight: scenario.faults.length === 0 ? 'turn' : 'detail',
      focus: { chain: 1, key: 'Ack' },
    }),
    commit: ofCommit,
    refuse: ({ who, detail }) => ({
      text: say`${who} has heard from too few backups lately, so it refuses ${pairText(detail)}.`,
      title: 'A write is refused',
      weight: 'key',
      rule: takesWrites,
      focus: { chain: 1 },
    }),
    rollback: (at) => ofSurplus(at, say`rolls back its log`, 'Rollback'),
    diverge: (at) => ofSurplus(at, 'stops replicating', 'The logs differ'),
    hold: ({ who, detail }) => ({
      text: say`${who} has not committed index ${detail.after} yet. It holds the read of ${detail.client} until then.`,
      title: 'A read waits',
      weight: 'key',
      rule: mayAnswer,
    }),
    seen: (at) => (at.detail.op === 'write' ? ofUnfencedOk(at) : (ofStaleRead(at) ?? ofRead(at))),
    suspect: ofSuspicion,
    promote: ofPromotion,
    drop: ({ who, detail }) => ({
      text: say`${who} drops ${listOf(detail.servers)}: the primary gets no answer. Only the remaining servers count for an ok.`,
      title: 'A server is dropped',
      assumes: [acceptsLog],
      weight: 'key',
      focus: { chain: 1 },
    }),
    readmit: ({ who, detail }) => ({
      text: say`The primary hears from ${listOf(detail.servers)} again, so ${who} updates the members.`,
      title: 'A server is back',
      focus: { chain: 1 },
    }),
  },
  arrivals: { Position: ofPosition },
  roles: { primary: ofTakeover, backup: ofDemotion },
  events: { send: ofSend, step: tellClient, timer: (at) => tellClient(at) ?? ofOldLeader(at) },
});

function ofOldLeader(at: AtEvent<'timer'>): Telling | undefined {
  const sentence = (next: string, epoch: number) =>
    say`${at.who} cannot hear the new primary ${next}. It still thinks that it is the primary of epoch ${epoch}.`;
  return tellOldLeader(at, { role: 'primary', epoch: 'epoch' }, sentence);
}

export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const answer = payloadAt('Reply', trace, send);
  if (answer?.op === 'write') return `ok for ${pairText(answer)}`;
  const [only, ...others] = payloadAt('Members', trace, send)?.members ?? [];
  if (only && others.length === 0) return 'go on alone';
  const read = payloadAt('SyncReply', trace, send);
  if (read !== undefined) return `up to index ${read.after}`;
  return trace.word(send) === 'Sync' ? 'how far?' : undefined;
}

function ofSend({ who, event: { type, to }, decided }: AtEvent<'send'>): Telling | undefined {
  if (type === 'Rejected') {
    const reason = decided(acceptsLog) ? say`, the primary of an older epoch` : '';
    const text = say`${who} rejects the log of ${to}${reason}.`;
    return {
      text,
      plain: say`${who} rejects the log of ${to}.`,
      title: 'A log is rejected',
      rule: acceptsLog,
      focus: { chain: 1 },
    };
  }
  if (type !== 'Sync') return undefined;
  const text = say`${who} is a backup, so its log may be behind. Before it answers the read, it <now>asks ${to} how far the log is committed</now>.`;
  return { text, title: `${who} syncs`, weight: 'key', focus: { chain: 1, key: 'Sync' } };
}

function ofRead({ who, detail }: AtStep<Answer>): Telling {
  return {
    text: say`<now>${who} reads ${pairText(detail)}</now>.`,
    title: 'A read',
    focus: { chain: 2, effects: false },
  };
}

function ofAppend({ who, detail, world }: AtStep<Pair & Indexed>): Telling | undefined {
  const state = stateIn(server, world(), who);
  if (state === undefined || state.peers.length === 0) return undefined;
  const appends = say`${who} appends ${pairText(detail)}`;
  const needed = quorumOf(state);
  if (inReach(world(), who, state.members).length < needed && needed <= state.members.length) {
    const fault = tellObstacles(world(), who, state.members);
    const text = say`${appends}, but the ok must wait: it needs a copy on ${needed === state.members.length ? 'every server' : say`${needed} servers`}. <fault>${fault}</fault>`;
    return { text, title: 'A write waits', weight: 'key', rule: mayCommit, focus: { chain: 1 } };
  }
  return {
    text: say`${appends} to its log and <now>sends a copy to each backup</now>.`,
    title: `Write ${detail.index} arrives`,
    despite: [takesWrites, mayCommit],
    weight: detail.index > 2 ? 'detail' : 'turn',
    focus: { chain: 1, key: 'Append' },
  };
}

function ofCommit({ who, detail: { index }, world, scenario, decided }: AtStep<Indexed>): Telling | undefined {
  const state = stateIn(server, world(), who);
  const entry = state && entryAt(state.log, index);
  if (state === undefined || entry === undefined) return undefined;
  const split = state.primary === who && ofSplitBrain(state, entry, index, world());
  if (split) return split;
  const { members, peers } = state;
  const needed = quorumOf(state);
  const settled = 'answers ok';
  const ok = { type: 'Reply', from: who, to: entry.client };
  const weight = scenario.faults.length === 0 && index === 3 ? 'key' : 'turn';
  // A last decision of no is about the next write.
  const rule = decided(mayCommit)?.result ? mayCommit : undefined;
  const head = {
    title: `Ok for write ${index}`,
    weight,
    rule,
    despite: [takesWrites, mayCommit],
  } as const;
  if (members.length === 1 && peers.length > 0) {
    const text = say`The monitor has dropped ${listOf(peers)} from the members, so one copy is enough. ${who} commits ${pairText(entry)} alone and <settled>${settled}</settled>.`;
    const also = [{ type: 'Members', to: who }, ok];
    return { ...head, weight: 'key', text, focus: { ...ARRIVAL, also, key: 'Reply', settled: ok } };
  }
  if (needed === 1) {
    const text = say`${who} stores ${pairText(entry)} and <settled>${settled}</settled>, without waiting for a backup.`;
    return { ...head, text, focus: { chain: 1, key: 'Reply', settled: ok } };
  }
  const all = needed === 2 ? 'Both' : say`All ${needed}`;
  const share = needed === members.length ? all : say`At least ${needed} of ${members.length}`;
  const now = say`${share} ${members.length > peers.length ? '' : 'remaining '}servers have stored ${pairText(entry)}`;
  const text = say`<now>${now}</now>. That is enough, so the primary commits it and <settled>${settled}</settled>.`;
  const counted = { type: 'Ack', where: ({ length }: Of<'Ack'>['payload']) => length >= index };
  return { ...head, text, focus: { chain: 3, counted, settled: ok } };
}

function ofSurplus({ who, detail }: AtStep<Tail>, fault: Words, title: string): Telling {
  const text = say`${who} has ${count(detail.writes, 'write')} that the primary lacks, so it <fault>${fault}</fault>.`;
  return { text, title, weight: 'key', focus: ARRIVAL };
}

function ofSuspicion(at: AtStep<Succession>): Telling {
  const { who, event, detail, past, departed, world } = at;
  const begins = say`It begins epoch ${detail.epoch} and asks the servers how far their logs go.`;
  const head = { title: 'Failover begins', weight: 'key' } as const;
  // A monitor that has forgotten its epoch may hear heartbeats and not count them.
  if (isForced(past, event.id) || departed(keepsEpoch))
    return { ...head, text: say`${who} suspects ${detail.process}. ${begins}` };
  const missing = { type: 'Heartbeat', from: detail.process, since: event.at, words: 'no heartbeat' };
  const timeout = stateIn(monitor, world(), who)?.options.failoverTimeout;
  const within = timeout === undefined ? 'in time' : say`within its timeout of ${lengthText(timeout)}`;
  return {
    ...head,
    ...whySilent(at, [detail.process]),
    text: say`${who} hears <fault>no heartbeat from ${detail.process}</fault> ${within}. ${begins}`,
    focus: { missing },
  };
}

function ofPosition({ who, from, payload, world }: AtArrival<Position>): Telling | undefined {
  if (payload.promotable) return undefined;
  const state = stateIn(monitor, world(), who);
  if (state?.primary !== null || state.epoch !== payload.epoch) return undefined;
  const text = say`${from} answers, but ${who} <now>may not promote ${from}</now>. It waits for another server.`;
  return { text, title: `${from} is not promoted`, why: 'Its settings forbid that.', weight: 'key', focus: ARRIVAL };
}

function ofPromotion({ who, detail, decided }: AtStep<Succession>): Telling {
  const now = say`${who} promotes ${detail.process}`;
  const enough = decided(hasEnoughLogs);
  const seen = count(enough?.facts.logs ?? 1, 'log');
  const counted = { type: 'Position', where: ({ epoch }: Position) => epoch === detail.epoch };
  return {
    text: enough?.departs
      ? say`<now>${now}</now>, which answered first. It compares no logs.`
      : say`<now>${now}</now> after it has seen ${seen}.`,
    plain: say`${now} after it has seen ${seen}.`,
    title: 'Promotion',
    rule: decided(isNewerLog) ? isNewerLog : hasEnoughLogs,
    focus: { chain: 1, counted, key: 'Promote' },
  };
}

function ofTakeover(at: Occasion): Telling | undefined {
  const { who, event, past } = at;
  const state = stateIn(server, at.world(), who);
  if (state === undefined) return undefined;
  const { epoch } = state;
  const promotion = lastStep('promote', past);
  if ((promotion?.detail.epoch ?? 1) > epoch) {
    const text = say`${who} takes itself for the primary of epoch ${epoch}. It does not know that it was replaced.`;
    return { text, title: 'An old primary' };
  }
  const title = `${who} is primary`;
  if (epoch === 1 || past.kind(past.cause(event.id)) !== 'receive')
    return { text: say`${who} acts as the primary: it takes the writes.`, title, weight: 'detail' };
  const harm = ofReusedEpoch(at, state) ?? ofLossAtTakeover(at, state);
  if (harm) return harm;
  const now = tellOffice(who, epoch, past);
  const old = lastStep('suspect', past)?.detail.process;
  const cause = old !== who && say`${state.monitor} has given up on ${old}.`;
  const text = joined([cause, say`<now>${now}</now>, in epoch ${epoch}. It has every write that got an ok so far.`]);
  const positions = { type: 'Position', until: promotion?.at, where: (one: Position) => one.epoch === epoch };
  return { text, title, weight: 'key', focus: { ...ARRIVAL, also: [positions] } };
}

function ofDemotion({ who, event, past }: Occasion): Telling | undefined {
  const cause = past.cause(event.id);
  const epoch = cause < 0 ? undefined : payloadAt('Append', past, cause)?.epoch;
  if (epoch === undefined) return undefined;
  const led = lastSent('Heartbeat', past, ({ from }) => from === who);
  const followed = lastSent('Ack', past, ({ from, payload }) => from === who && payload.epoch < epoch);
  if (led === undefined || led.send < (followed?.send ?? 0)) return undefined;
  const text = say`${who}, the old primary, hears from the primary of epoch ${epoch} and becomes its backup.`;
  return {
    text,
    title: `${who} is a backup`,
    why: say`It hears from the primary of the newer epoch ${epoch}.`,
    focus: ARRIVAL,
  };
}
