/** The sentence of the moment: what happens to the records, and to the in-sync replicas. */

import { joined, listOf } from '../../../core/base/words.ts';
import type {
  EventId,
  RunSoFar,
  Scenario,
  StepsOf,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { stateIn } from '../../../core/sim/define.ts';
import { isForced } from '../../common/store-work.ts';
import { broker } from '../algorithm/broker.ts';
import { type Controller, controller } from '../algorithm/controller.ts';
import { isDuplicate, valuesOf, valuesText } from '../algorithm/log.ts';
import { type Fetch, type Of, payloadAt, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';
import { listed } from './records.ts';
import { ofDivergence, ofLossAtTakeover } from './tell-harm.ts';
import { tellClient } from './work.ts';

type Step<Name = string> = Extract<StepsOf<typeof steps>, { readonly name: Name }>;

const ARRIVAL = { chain: 1, effects: false };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'lost') return ofLoss(past.cause(event.id), scenario, past);
  const step = stepOf(event);
  if (step === undefined) return tellClient(event, world, past);
  if (step.name === 'match' && scenario.flaws.length > 0) return ofDivergence(step.process, world());
  if (step.name === 'match' || step.name === 'watermark') return undefined;
  const control = stateIn(controller, world(), step.process);
  if (control !== undefined) return ofController(step, control, isForced(scenario, step), past);
  const state = stateIn(broker, world(), step.process);
  if (state === undefined) return undefined;
  // The first record shows the way, and the third shows it in a log. With faults, their effects matter more.
  const isCalm = scenario.faults.length === 0;
  if (step.name === 'lead') return ofTakeover(step, state, past);
  if (step.name === 'append') return ofAppend(step, state, isCalm);
  if (step.name === 'acknowledge') return ofLateAck(step, state, past) ?? ofAck(step, state, isCalm);
  if (step.name === 'propose') return ofProposal(step, state.partition, scenario);
  return ofBroker(step, state, isCalm);
}

/** An ack names its record, and the controller's news names the leader. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  if (trace.word(send) === 'ProduceResponse') {
    const step = stepOf(trace.seen(send - 1));
    return step?.name === 'acknowledge' ? `ack ${valuesText(step.detail.values)}` : undefined;
  }
  const fetch = payloadAt('Fetch', trace, send);
  if (fetch !== undefined) return `fetch offset ${fetch.fetchOffset}`;
  const { records = [], divergingEpoch } = payloadAt('FetchResponse', trace, send) ?? {};
  if (divergingEpoch) return `cut from offset ${divergingEpoch.endOffset}`;
  if (records.length > 0) return `fetched ${valuesText(valuesOf(records))}`;
  if (trace.word(send) === 'ConsumerFetch') return 'read';
  if (trace.word(send) === 'AlterPartition') return 'change the ISR';
  const partition = payloadAt('LeaderAndIsr', trace, send);
  if (!partition?.leader) return undefined;
  const hasStep = (name: string) => trace.steps(name, Math.max(0, trace.cause(send)), send).length > 0;
  return hasStep('isr') && !hasStep('elect') ? 'new ISR' : `${partition.leader} leads`;
}

function ofLoss(send: EventId, { options, faults, network }: Scenario, past: Trace): Telling | undefined {
  const produce = send < 0 ? undefined : payloadAt('Produce', past, send);
  if (produce === undefined || String(options.acks) !== '0') return undefined;
  // Another copy may arrive.
  if (network.duplicate > 0 || faults.some((one) => one.kind === 'duplicate' && one.message === past.address(send)))
    return undefined;
  const fault = `Record ${produce.value} is lost on its way.`;
  const text = `${fault} With acks=0 the producer expects no ack, so it never retries.`;
  return { text, title: `${produce.value} is lost`, weight: 'harm', phrases: { fault }, focus: ARRIVAL };
}

const ELECTIONS = {
  isr: 'A broker in sync should have every committed record.',
  elr: 'That broker is eligible: when it left the in-sync set, too few remained to commit.',
  unclean: 'This is an unclean election: committed records may be missing.',
};

function ofController(step: Step, { partition }: Controller, isEarly: boolean, past: Trace): Telling | undefined {
  if (step.name === 'elect') {
    const { leader, from } = step.detail;
    const [fence] = stepsIn('fence', past, { latest: 1 });
    const silence =
      fence?.at === step.at && !isEarly ? `has no heartbeat from ${fence.detail.broker} in time, and ` : '';
    const now = `elects ${leader}`;
    const focus = { chain: 0, effects: false, also: [{ type: 'LeaderAndIsr', to: leader }] };
    const weight = from === 'elr' ? 'key' : 'turn';
    return {
      text: `The controller ${silence}${now}. ${ELECTIONS[from]}`,
      title: `${leader} is elected`,
      weight,
      phrases: { now },
      focus,
    };
  }
  if (step.name === 'fence') {
    const { broker: from } = step.detail;
    const fault = isEarly ? `ends the session of ${from}` : `hears no heartbeat from ${from} in time`;
    const result =
      partition.leader === null ? 'It has no broker that it may elect.' : `${from} no longer counts as in sync.`;
    return {
      text: `The controller ${fault}. ${result}`,
      title: partition.leader === null ? 'No leader' : `${from} is out`,
      phrases: { fault },
      focus: isEarly
        ? undefined
        : { effects: false, missing: { type: 'BrokerHeartbeat', from, since: step.at, words: 'no heartbeat' } },
    };
  }
  if (step.name !== 'isr') return undefined;
  const text = `The controller records who is in sync now: ${listOf(step.detail.isr) || 'no broker'}.`;
  return { text, title: `${step.detail.isr.length} in sync`, weight: 'detail', focus: ARRIVAL };
}

function ofTakeover({ process: who, detail: { epoch } }: Step<'lead'>, state: Replica, past: Trace): Telling {
  const title = `${who} leads`;
  if (epoch === 0)
    return { text: `${who} is the leader. Producers and consumers talk only to the leader.`, title, weight: 'detail' };
  if ((stepsIn('elect', past, { latest: 1 })[0]?.detail.epoch ?? 0) > epoch)
    return {
      text: `${who} learns of its election too late: epoch ${epoch} is already over.`,
      title: 'An outdated election',
    };
  const [previous] = stepsIn('lead', past, { latest: 2 });
  const now = previous?.process === who ? `${who} leads again` : `${who} is the new leader`;
  return (
    ofLossAtTakeover(state, now, previous?.detail.epoch ?? 0, past) ?? {
      text: `${now}, in epoch ${epoch}. The other logs must now match its log.`,
      title,
      phrases: { now },
      focus: ARRIVAL,
    }
  );
}

function ofAppend(
  { process: who, at, detail: { values, offset } }: Step<'append'>,
  { settings, log }: Replica,
  isCalm: boolean,
): Telling {
  const record = listed(values);
  const now = `${who} appends ${record}`;
  if (!settings.isIdempotent && isDuplicate(log, offset)) {
    const fault = `${who} appends record ${record} again.`;
    const { producer, sequence } = log.get(offset) ?? {};
    const where = ({ request }: { request: number }) => request === sequence;
    const ack = { type: 'ProduceResponse', to: producer, until: at - 1, where };
    const text = `The same request arrives once more, and ${fault} Without idempotence, it cannot tell a retry from a new record.`;
    return {
      text,
      title: `${record} is doubled`,
      weight: 'harm',
      phrases: { fault },
      focus: { ...ARRIVAL, also: [ack] },
    };
  }
  const waits = settings.options.acks === 'all' ? ' The ack must wait until every in-sync replica has it.' : '';
  return {
    text: `${now} to its log at offset ${offset}.${waits}`,
    title: `${record} is produced`,
    weight: (isCalm ? offset === 0 || offset === 2 : offset === 1) ? 'turn' : 'detail',
    phrases: { now },
    focus: { chain: 1, effects: !isCalm },
  };
}

/** An ack that follows neither the record's arrival nor a fetch of the next one. */
function ofLateAck(
  { id, process: who, detail }: Step<'acknowledge'>,
  state: Replica,
  past: Trace,
): Telling | undefined {
  const record = listed(detail.values);
  const cause = past.cause(id);
  if (payloadAt('Produce', past, cause) !== undefined) {
    if (past.steps('append', cause).length > 0) return undefined;
    const text = `${who} already has ${record} and knows it by its sequence number. It only sends the ack.`;
    return { text, title: 'No second copy', focus: { chain: 1 } };
  }
  if (payloadAt('Fetch', past, cause)?.fetchOffset === detail.offset + 1) return undefined;
  const { isr, leader } = state.partition;
  if (isr.join() === who) return undefined;
  const settled = `${who} commits ${record}`;
  const out = state.settings.brokers.filter((one) => !isr.includes(one));
  const set = leader === who && out.length > 0 && `The in-sync set no longer includes ${listOf(out)}.`;
  const text = joined([set, `Every replica in sync has confirmed ${record}, so ${settled} and sends the ack.`]);
  return {
    text,
    title: `${record} is committed`,
    weight: detail.offset === 1 ? 'key' : 'turn',
    phrases: { settled },
    focus: {
      chain: 0,
      sends: past.kind(cause) === 'receive' ? [past.cause(cause)] : [],
      settled: { type: 'ProduceResponse' },
    },
  };
}

function ofAck(
  { process: who, detail: { values, offset, client } }: Step<'acknowledge'>,
  state: Replica,
  isCalm: boolean,
): Telling {
  const { settings, partition } = state;
  const record = listed(values);
  const ack = { type: 'ProduceResponse', from: who, to: client };
  const request = { type: 'Produce', from: client, to: who };
  const focus = { chain: 0, effects: false, also: [request, ack] };
  const followers = partition.isr.filter((one) => one !== who);
  if (settings.options.acks === '1' || followers.length === 0) {
    const now = `${who} acknowledges ${record}`;
    const reason =
      followers.length > 0 || partition.leader !== who
        ? 'at once: acks=1 waits for no follower'
        : 'alone: it is the only replica in sync';
    return {
      text: `${now} ${reason}. The ack promises no second copy.`,
      title: `${record} is acked`,
      weight: offset === 1 ? 'key' : 'turn',
      phrases: { now },
      focus,
    };
  }
  const copies = {
    type: 'FetchResponse',
    from: who,
    to: followers,
    where: ({ fetchOffset, records }: Of<'FetchResponse'>['payload']) =>
      fetchOffset <= offset && offset < fetchOffset + records.length,
  };
  const fetches = { type: 'Fetch', from: followers, where: ({ fetchOffset }: Fetch) => fetchOffset > offset };
  const now =
    followers.length === 1
      ? `${followers[0]} asks for the record after ${record}`
      : `The followers ask for the record after ${record}`;
  const settled = `The leader commits ${record}`;
  const isKey = offset === (isCalm ? 2 : 1);
  return {
    text: `${now}, so every in-sync replica has ${record}. ${settled} and sends the ack.`,
    title: `${record} is committed`,
    weight: isKey ? 'key' : offset === 0 || !isCalm ? 'turn' : 'detail',
    phrases: { now, settled },
    focus: { ...focus, also: [request, fetches, ack], counted: copies, settled: ack, key: 'Fetch' },
  };
}

function ofBroker(step: Step, { settings, highWatermark }: Replica, isCalm: boolean): Telling | undefined {
  const who = step.process;
  switch (step.name) {
    case 'replicate': {
      const { values, offset } = step.detail;
      const now = `${who} copies ${listed(values)}.`;
      const text = `${now} It fetches offset ${offset + values.length} next, which tells the leader how much it has.`;
      const weight = (isCalm && offset === 0) || values.length > 1 ? 'turn' : 'detail';
      return { text, title: `Copy of ${valuesText(values)}`, weight, phrases: { now }, focus: { chain: 1 } };
    }
    case 'serve': {
      const { values, offset, client } = step.detail;
      const now = `${who} sends ${listed(values)} to ${client}`;
      const isEarly = offset + values.length > highWatermark;
      const rest = isEarly
        ? ', past the high watermark.'
        : '. A read returns committed records, and does not remove them from the log.';
      return {
        text: now + rest,
        title: `Read of ${valuesText(values)}`,
        weight: isEarly ? 'key' : 'turn',
        phrases: { now },
        focus: { chain: 1, key: 'ConsumerFetchResponse' },
      };
    }
    case 'refuse': {
      const { value, min, isr } = step.detail;
      const fault = `${who} refuses ${value}`;
      const focus = { chain: 1, key: 'ErrorResponse', fault: { type: 'ErrorResponse' } };
      return {
        text: `${fault}: it needs ${min} replicas in sync, and has ${isr.length}. It takes no record that would have too few copies.`,
        title: `${value} is refused`,
        weight: 'key',
        phrases: { fault },
        focus,
      };
    }
    case 'truncate': {
      const { values, offset } = step.detail;
      const fault = `${who} drops ${listed(values)}`;
      const reason = settings.flaws.includes('cut-at-high-watermark')
        ? 'it cuts its log at its own high watermark, without asking the leader'
        : `its copy is from an earlier leader’s epoch. From offset ${offset} on, it must take the log of the new leader`;
      return {
        text: `${fault}: ${reason}.`,
        title: `${who} drops ${valuesText(values)}`,
        weight: 'key',
        phrases: { fault },
        focus: ARRIVAL,
      };
    }
    default:
      return undefined;
  }
}

function ofProposal(step: Step<'propose'>, partition: Replica['partition'], { faults }: Scenario): Telling | undefined {
  const who = step.process;
  // After a pause, it may learn in the same instant that it was replaced.
  if (partition.leader !== who || partition.isr.join() === step.detail.isr.join()) return undefined;
  const gone = partition.isr.filter((one) => !step.detail.isr.includes(one));
  const added = listOf(step.detail.isr.filter((one) => !partition.isr.includes(one)));
  if (gone.length === 0)
    return {
      text: `${added} has caught up. ${who} asks the controller to count it as in sync again.`,
      title: `${added} is back`,
      focus: { chain: 1 },
    };
  const isEarly = faults.some((one) => one.kind === 'trigger' && one.timer === 'lag' && one.at <= step.at);
  const fault = `${isEarly ? 'stopped waiting' : 'waited too long'} for ${listOf(gone)}`;
  return {
    text: `${who} has ${fault}. It asks the controller to shrink the in-sync set (ISR).`,
    title: 'The ISR shrinks',
    weight: 'key',
    phrases: { fault },
    focus: { chain: 0, missing: { type: 'Fetch', from: gone, since: step.at, words: 'not caught up' } },
  };
}
