/** The sentence of the moment: what happens to the records, and to the in-sync replicas. */

import { say, type Words } from '#say';
import { tellOldLeader } from '../../common/old-leader.ts';
import { isForced } from '../../common/past-events.ts';
import type { AtEvent, AtStep, EventId, Occasion, RunSoFar, Telling } from '../../toolkit.ts';
import { inReach, joined, listOf, narration, stateIn, tellObstacles, whySilent } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { controller } from '../algorithm/controller.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from '../algorithm/follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark, readLimit } from '../algorithm/leader.ts';
import { isDuplicate, valuesOf, valuesText } from '../algorithm/log.ts';
import {
  type Answered,
  type Elected,
  type Epoch,
  type Fetch,
  type Isr,
  lastStep,
  type messages,
  type Of,
  payloadAt,
  type Records,
  stepAt,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import { listed } from './records.ts';
import { ofDivergence, ofLossAtTakeover, ofLostMessage } from './tell-harm.ts';
import { isRefused, ofRefusal } from './tell-refusal.ts';
import { leadersIn, tellClient } from './work.ts';

const ARRIVAL = { chain: 1, effects: false };
/** With these, a follower has the leader's records up to the offset that it asks for. */
const EPOCH_RULES = [sendsEpoch, checksAgain];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    lead: withReplica(ofTakeover),
    append: withReplica(ofAppend),
    replicate: ofCopy,
    acknowledge: withReplica((at, state) => ofLateAck(at, state) ?? ofAck(at, state)),
    serve: ofRead,
    refuse: ({ who, detail: { value, min, isr } }) => ({
      text: say`<fault>${who} refuses ${value}</fault>: it needs ${min} replicas in sync, and has ${isr.length}. It takes no record that would have too few copies.`,
      title: `${value} is refused`,
      weight: 'key',
      rule: hasEnoughInSync,
      focus: { chain: 1, key: 'ErrorResponse', fault: { type: 'ErrorResponse' } },
    }),
    truncate: ofCut,
    match: ofDivergence,
    propose: withReplica(ofProposal),
    refuseRegistration: ofRefusal,
    fence: ofFence,
    elect: ofElection,
  },
  events: { lost: ofLostMessage, step: tellClient, timer: (at) => tellClient(at) ?? ofOldLeader(at) },
});

function ofOldLeader(at: AtEvent<'timer'>): Telling | undefined {
  const sentence = (next: string, epoch: number) =>
    say`${at.who} cannot hear the new leader ${next}. It still thinks that it leads epoch ${epoch}.`;
  return tellOldLeader(at, { role: 'leader', epoch: 'epoch' }, sentence);
}

/** An ack names its record, and the controller's news names the leader. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  if (trace.word(send) === 'ProduceResponse') {
    const step = stepAt(trace, send - 1);
    return step?.name === 'acknowledge' ? `ack ${valuesText(step.detail.values)}` : undefined;
  }
  const fetch = payloadAt('Fetch', trace, send);
  if (fetch !== undefined) return `fetch offset ${fetch.fetchOffset}`;
  const { records = [] } = payloadAt('FetchResponse', trace, send) ?? {};
  if (records.length > 0) return `fetched ${valuesText(valuesOf(records))}`;
  if (trace.word(send) === 'ConsumerFetch') return 'read';
  if (trace.word(send) === 'AlterPartition') return 'change the ISR';
  const partition = payloadAt('LeaderAndIsr', trace, send);
  if (!partition?.leader) return undefined;
  const hasStep = (name: string) => trace.steps(name, Math.max(0, trace.cause(send)), send).length > 0;
  return hasStep('isr') && !hasStep('elect') ? 'new ISR' : `${partition.leader} leads`;
}

/** Gives a sentence the state of its broker. */
function withReplica<At extends Occasion>(teller: (at: At, state: Replica) => Telling | undefined) {
  return (at: At): Telling | undefined => {
    const state = stateIn(broker, at.world(), at.who);
    return state && teller(at, state);
  };
}

/** In a calm run, the first record shows the way, and the third shows it in a log. Faults matter more than either. */
function isCalm({ scenario }: Occasion): boolean {
  return scenario.faults.length === 0;
}

const ELECTIONS = {
  isr: say`A broker in sync should have every committed record.`,
  elr: say`That broker is eligible: when it left the in-sync set, too few remained to commit.`,
  unclean: say`This is an unclean election: committed records may be missing.`,
};

/** A leader that the controller has given up goes on until it hears of that. */
function tellActing({ world }: Occasion): Words | undefined {
  const [acting] = leadersIn(world());
  return acting && say`${acting.settings.id} still acts as the leader.`;
}

/** A broker that has restarted does send heartbeats, but they do not count. */
function tellEnd(brokers: readonly string[], { past }: Occasion): Words {
  return brokers.some((one) => isRefused(one, past))
    ? say`ends the old session of ${listOf(brokers)}`
    : say`stops waiting for a heartbeat from ${listOf(brokers)}`;
}

function ofElection(at: AtStep<Elected>): Telling {
  const { who, event, past, world } = at;
  const { leader, from } = at.detail;
  const fence = lastStep('fence', past);
  const silence =
    fence?.at === event.at && fence.detail.broker !== leader ? say`${tellEnd([fence.detail.broker], at)}, and ` : '';
  const reason = silence && fence && !isRefused(fence.detail.broker, past) && whySilent(at, [fence.detail.broker]);
  const plain = say`The controller ${silence}<now>elects ${leader}</now>.`;
  if (inReach(world(), who, [leader]).length === 0) {
    const text = joined([plain, tellObstacles(world(), who, [leader]), tellActing(at)]);
    return { ...(reason || {}), text, title: `${who} picks ${leader}`, focus: { chain: 0, effects: false } };
  }
  return {
    text: say`${plain} ${tellLostDisk(at) ?? ELECTIONS[from]}`,
    assumes: from === 'unclean' ? [] : [hasEnoughInSync, newWatermark, mayRejoin, firstCut, cutOffset],
    plain,
    title: `${leader} is elected`,
    ...(reason || {}),
    weight: from === 'elr' ? 'key' : 'turn',
    focus: { chain: 0, effects: false, also: [{ type: 'LeaderAndIsr', to: leader }] },
  };
}

function tellLostDisk({ who, world, detail: { leader, from } }: AtStep<Elected>): Words | undefined {
  const elected = stateIn(broker, world(), leader);
  if (from === 'unclean' || !elected?.hasLostDisk) return undefined;
  return stateIn(controller, world(), who)?.partition.brokerEpochs[leader] === elected.brokerEpoch
    ? say`${leader} has lost its disk, but still counts as in sync.`
    : say`It does not know that ${leader} has lost its disk.`;
}

function ofFence(at: Occasion): Telling {
  const { who, event, world, past } = at;
  // An instant keeps one sentence, so it names all the brokers.
  const from = stepsIn('fence', past, { since: event.at }).flatMap((one) =>
    one.at === event.at ? one.detail.broker : [],
  );
  const isOffline = stateIn(controller, world(), who)?.partition.leader === null;
  const [subject, out] =
    from.length > 1
      ? [say`They no longer count`, `${from.length} brokers are out`]
      : [say`${from[0]} no longer counts`, `${from[0]} is out`];
  const result = isOffline ? 'It has no broker that it may elect.' : say`${subject} as in sync.`;
  const missing = { type: 'BrokerHeartbeat', from, since: event.at, words: 'no heartbeat' };
  const isSilent = !isForced(past, event.id) && !from.some((one) => isRefused(one, past));
  const focus = isSilent ? { effects: false, missing } : undefined;
  const acting = isOffline && tellActing(at);
  const text = joined([say`The controller <fault>${tellEnd(from, at)}</fault>.`, result, acting]);
  const title = acting ? 'Nobody to elect' : isOffline ? 'No leader' : out;
  return { ...(isSilent && whySilent(at, from)), text, title, focus };
}

function ofTakeover(at: AtStep<Epoch>, state: Replica): Telling | undefined {
  const { who, event, detail, past } = at;
  const title = `${who} leads`;
  if ((lastStep('elect', past)?.detail.epoch ?? 0) > detail.epoch)
    return { text: say`${who} learns of its election after that epoch is over.`, title: 'An outdated election' };
  if (detail.epoch === 0)
    return {
      text: say`${who} is the leader. Producers and consumers talk only to the leader.`,
      title,
      weight: 'detail',
    };
  const previous = lastStep('lead', past, ({ id }) => id < event.id);
  const now = previous?.process === who ? say`${who} leads again` : say`${who} is the new leader`;
  const text = say`<now>${now}</now>, in epoch ${detail.epoch}. The other logs must now match its log.`;
  const loss = ofLossAtTakeover(at, state, now, previous?.detail.epoch ?? 0);
  return loss ?? { text, title, focus: ARRIVAL };
}

function ofAppend(at: AtStep<Records>, { settings, log }: Replica): Telling {
  const { offset, values } = at.detail;
  const record = listed(values);
  if (!settings.isIdempotent && isDuplicate(log, offset)) {
    const { producer, sequence } = log.get(offset) ?? {};
    const where = ({ request }: { request: number }) => request === sequence;
    const focus = { ...ARRIVAL, also: [{ type: 'ProduceResponse', to: producer, until: at.event.at - 1, where }] };
    const text = say`The same request arrives once more, and <fault>${at.who} appends record ${record} again.</fault> Without idempotence, it cannot tell a retry from a new record.`;
    return {
      text,
      title: `${record} is doubled`,
      despite: [hasEnoughInSync, newWatermark],
      weight: 'harm',
      focus,
    };
  }
  const now = say`${at.who} appends ${record}`;
  const waits = settings.options.acks === 'all' ? say` The ack must wait until every in-sync replica has it.` : '';
  return {
    text: say`<now>${now}</now> to its log at offset ${offset}.${waits}`,
    assumes: [newWatermark],
    plain: say`${now} to its log at offset ${offset}.`,
    title: `${record} is produced`,
    weight: (isCalm(at) ? offset === 0 || offset === 2 : offset === 1) ? 'turn' : 'detail',
    focus: { chain: 1, effects: !isCalm(at) },
  };
}

function ofCopy(at: AtStep<Records>): Telling {
  const { values, offset } = at.detail;
  const text = say`<now>${at.who} copies ${listed(values)}.</now> It fetches offset ${offset + values.length} next, which tells the leader how much it has.`;
  const weight = (isCalm(at) && offset === 0) || values.length > 1 ? 'turn' : 'detail';
  return {
    text,
    despite: EPOCH_RULES,
    title: `Copy of ${valuesText(values)}`,
    weight,
    focus: { chain: 1 },
  };
}

/** The brokers that a leader no longer waits for. */
function tellShrunk({ settings: { id, brokers }, partition: { isr, leader } }: Replica): Words | false {
  const out = brokers.filter((one) => !isr.includes(one));
  return leader === id && out.length > 0 && say`The in-sync set no longer includes ${listOf(out)}.`;
}

/** An ack that follows neither the record's arrival nor a fetch of the next one. */
function ofLateAck({ who, event, detail, past }: AtStep<Answered>, state: Replica): Telling | undefined {
  const record = listed(detail.values);
  const cause = past.cause(event.id);
  if (payloadAt('Produce', past, cause) !== undefined) {
    if (past.steps('append', cause).length > 0) return undefined;
    const text = say`${who} already has ${record} and knows it by its sequence number. It only sends the ack.`;
    return { text, title: 'No second copy', focus: { chain: 1 } };
  }
  const { isr } = state.partition;
  if (payloadAt('Fetch', past, cause)?.fetchOffset === detail.offset + 1 || isr.join() === who) return undefined;
  const sends = past.kind(cause) === 'receive' ? [past.cause(cause)] : [];
  return {
    text: joined([
      tellShrunk(state),
      say`Every replica in sync has confirmed ${record}, so <settled>${who} commits ${record}</settled> and sends the ack.`,
    ]),
    title: `${record} is committed`,
    weight: detail.offset === 1 ? 'key' : 'turn',
    rule: newWatermark,
    assumes: EPOCH_RULES,
    focus: { chain: 0, sends, settled: { type: 'ProduceResponse' } },
  };
}

function ofAck(at: AtStep<Answered>, state: Replica): Telling {
  const { settings, partition } = state;
  const { who, detail } = at;
  const { offset, client } = detail;
  const record = listed(detail.values);
  const ack = { type: 'ProduceResponse', from: who, to: client };
  const request = { type: 'Produce', from: client, to: who };
  const focus = { chain: 0, effects: false, also: [request, ack] };
  const followers = partition.isr.filter((one) => one !== who);
  const isAtOnce = settings.options.acks === '1';
  if (isAtOnce || followers.length === 0) {
    const reason = isAtOnce
      ? say`at once: acks=1 waits for no follower`
      : say`alone: it counts no other replica as in sync`;
    const text = say`<now>${who} acknowledges ${record}</now> ${reason}. The ack promises no second copy.`;
    return {
      text,
      despite: [hasEnoughInSync, newWatermark],
      title: `${record} is acked`,
      weight: offset === 1 ? 'key' : 'turn',
      focus,
    };
  }
  const where = ({ fetchOffset, records }: Of<'FetchResponse'>['payload']) =>
    fetchOffset <= offset && offset < fetchOffset + records.length;
  const copies = { type: 'FetchResponse', from: who, to: followers, where };
  const fetches = { type: 'Fetch', from: followers, where: ({ fetchOffset }: Fetch) => fetchOffset > offset };
  const now = say`${followers.length === 1 ? say`${followers[0]} asks` : 'The followers ask'} for the record after ${record}`;
  const isKey = offset === (isCalm(at) ? 2 : 1);
  return {
    text: joined([
      tellShrunk(state),
      say`<now>${now}</now>, so every in-sync replica has ${record}. <settled>The leader commits ${record}</settled> and sends the ack.`,
    ]),
    title: `${record} is committed`,
    weight: isKey ? 'key' : offset === 0 || !isCalm(at) ? 'turn' : 'detail',
    rule: newWatermark,
    assumes: EPOCH_RULES,
    focus: { ...focus, also: [request, fetches, ack], counted: copies, settled: ack, key: 'Fetch' },
  };
}

function ofRead({ who, detail: { values, offset, client }, decided }: AtStep<Answered>): Telling {
  const now = say`${who} sends ${listed(values)} to ${client}`;
  const isEarly = offset + values.length > (decided(readLimit)?.facts.watermark ?? Infinity);
  return {
    text: isEarly
      ? say`<now>${now}</now>, past the high watermark.`
      : say`<now>${now}</now>. A read returns committed records, and does not remove them from the log.`,
    assumes: isEarly ? [] : [hasEnoughInSync, newWatermark],
    despite: isEarly ? [readLimit] : [],
    plain: say`${now}.`,
    title: `Read of ${valuesText(values)}`,
    weight: isEarly ? 'key' : 'turn',
    rule: readLimit,
    focus: { chain: 1, key: 'ConsumerFetchResponse' },
  };
}

function ofCut({ who, detail: { values, offset }, decided }: AtStep<Records>): Telling {
  const fault = say`${who} drops ${listed(values)}`;
  const isBlind = decided(firstCut)?.departs;
  const text = isBlind
    ? say`<fault>${fault}</fault>: it cuts its log at its own high watermark, without asking the leader.`
    : say`<fault>${fault}</fault>, written under an earlier leader. From offset ${offset} on, it must take the log of the new leader.`;
  const rule = isBlind ? firstCut : cutOffset;
  return {
    text,
    title: `${who} drops ${valuesText(values)}`,
    why: isBlind ? 'It cuts its log at its own high watermark.' : 'It must take the log of the new leader.',
    weight: 'key',
    rule,
    focus: ARRIVAL,
  };
}

function ofProposal({ who, event, detail: { isr } }: AtStep<Isr>, { partition }: Replica): Telling | undefined {
  // After a pause, it may learn in the same instant that it was replaced.
  if (partition.leader !== who || partition.isr.join() === isr.join()) return undefined;
  const gone = partition.isr.filter((one) => !isr.includes(one));
  if (gone.length === 0) {
    const added = listOf(isr.filter((one) => !partition.isr.includes(one)));
    const text = say`${added} has caught up. ${who} asks the controller to count it as in sync again.`;
    return {
      text,
      assumes: EPOCH_RULES,
      plain: say`${who} asks the controller to count ${added} as in sync again.`,
      title: `${added} is back`,
      rule: mayRejoin,
      focus: { chain: 1 },
    };
  }
  return {
    text: say`${who} <fault>stops waiting for ${listOf(gone)}</fault> to catch up. It asks the controller to shrink the in-sync set (ISR).`,
    title: 'The ISR shrinks',
    despite: [hasEnoughInSync, newWatermark],
    weight: 'key',
    focus: { chain: 0, missing: { type: 'Fetch', from: gone, since: event.at, words: 'not caught up' } },
  };
}
