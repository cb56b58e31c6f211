/** The sentence of the moment: how a record reaches the replicas, and what a failed attempt leaves behind. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type RunSoFar,
  type Scenario,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import {
  type FileRecord,
  holds,
  isSame,
  isSamePlace,
  type Placed,
  quoted,
  sift,
  slotsOf,
  TAIL,
} from '../algorithm/chunk.ts';
import { chunkserver } from '../algorithm/chunkserver.ts';
import { type Mutation, type Refusal, type StepNamed, stepAt, stepOf, stepsIn } from '../algorithm/messages.ts';
import { masterOf, serversOf } from '../algorithm/options.ts';
import { missedByRead, recentSuccesses, successOf, wasDownFor } from './history.ts';
import {
  ofAdopt,
  ofForcedExpiry,
  ofGrant,
  ofLease,
  ofLocate,
  ofRelist,
  ofStale,
  ofSuspect,
  ofWait,
} from './tell-master.ts';

/** A sentence names at most so many records. */
const MAX_NAMED = 4;
const REFUSALS: Readonly<Record<Refusal, string>> = {
  'no lease': 'holds no valid lease',
  'no data': 'does not have the pushed data in memory',
  'wrong version': 'does not have the version that the request names',
};

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const run = { scenario, trace };
  if (event.kind === 'step' && event.name === 'give-up')
    return ofGiveUp(event.process ?? '', event.detail.request, world());
  if (event.kind === 'respond') return ofResult(event, run);
  if (event.kind === 'timer' && ['lease', 'recovery'].includes(event.timer)) return ofForcedExpiry(event, run);
  const step = stepOf(event);
  switch (step?.name) {
    case 'locate':
      return ofLocate(step, world, run);
    case 'grant':
      return ofGrant(step, run);
    case 'lease':
      return step.detail.isNew ? ofLease(step, world(), run) : undefined;
    case 'wait':
      return ofWait(step);
    case 'suspect':
      return ofSuspect(step, run);
    case 'relist':
      return ofRelist(step, run);
    case 'adopt':
      return ofAdopt(step);
    case 'stale':
      return ofStale(step, run);
    case 'buffer':
      return step.detail.isLast ? ofPush(step) : undefined;
    case 'order':
      return ofOrder(step);
    case 'write':
      return ofWrite(step);
    case 'acknowledge':
      return (
        ofEarlySuccess(step, world, run) ??
        ofDuplicate(step, world, trace) ??
        ofConcurrent(step, trace) ??
        ofSuccess(step, run)
      );
    case 'fail':
      return ofFailure(step);
    case 'refuse':
      return {
        text: `${step.process} ${REFUSALS[step.detail.reason]}, so it refuses the request of ${step.detail.sender}.`,
        title: `${step.process} refuses`,
        focus: { chain: 1 },
      };
    case 'retry':
      return ofRetry(step);
    default:
      return undefined;
  }
}

function about(type: string, record: FileRecord): MessageQuery {
  return { type, where: (payload: { readonly record: FileRecord }) => isSame(payload.record, record) };
}

function atOffset(type: string, { offset, version }: Mutation): MessageQuery {
  return { type, where: (payload: Mutation) => payload.offset === offset && payload.version === version };
}

function replyFor({ record, offset }: Placed): MessageQuery {
  return {
    type: 'Appended',
    to: record.client,
    where: (reply: { readonly offset: number }) => reply.offset === offset,
  };
}

function ofGiveUp(client: string, request: unknown, world: World): Telling {
  const copies = statesIn(chunkserver, world).map(({ id, chunk }) => ({
    id,
    times: slotsOf(chunk, 0).filter((slot) => slot?.client === client && slot.request === request).length,
  }));
  const most = Math.max(0, ...copies.map(({ times }) => times));
  const holders = copies.filter(({ times }) => times === most).map(({ id }) => id);
  const left =
    most > 0 &&
    `Yet the record is stored ${most > 1 ? `${most} times ` : ''}on ${holders.length > 1 ? 'each of ' : ''}${listOf(holders)}.`;
  return { text: joined([`${client} has no attempt left, and gives up.`, left]), title: `${client} gives up` };
}

function ofPush({ detail: { record, chain } }: StepNamed<'buffer'>): Telling {
  const route = chain > 1 ? 'from replica to replica. Each' : 'to the only listed replica, which';
  return {
    text: `${record.client} pushes the data of ${quoted(record)} ${route} keeps it in memory, and waits for an offset.`,
    title: `${record.client} pushes data`,
    weight: record.request === 1 ? 'turn' : 'detail',
    focus: { chain, effects: false },
  };
}

function ofOrder({ process, detail: { record, offset, concurrent } }: StepNamed<'order'>): Telling {
  const now = `picks offset ${offset}`;
  return {
    text: `${record.client} asks the primary to append ${quoted(record)}. ${process} ${now}, the end of its own copy, for all replicas.`,
    title: `Primary picks offset ${offset}`,
    weight: offset === 0 || concurrent ? 'turn' : 'detail',
    phrases: { now },
    focus: { chain: 1 },
  };
}

/** The success of an append that overlapped another client's successful one. */
function ofConcurrent({ detail }: StepNamed<'acknowledge'>, trace: Trace): Telling | undefined {
  const { record, offset } = detail;
  const other = stepsIn('order', trace, { latest: TAIL }).findLast((one) => isSamePlace(one.detail, detail))?.detail
    .concurrent;
  if (!other || !successOf(other, trace)) return undefined;
  const now = 'The primary picks one order for all replicas';
  return {
    text: `${other.record.client} and ${record.client} append at the same time. ${now}: ${quoted(other.record)} at offset ${other.offset}, ${quoted(record)} at offset ${offset}.`,
    title: 'One order for both',
    weight: 'key',
    phrases: { now },
    focus: {
      chain: 0,
      effects: false,
      also: [other, detail].flatMap((one) => [about('Append', one.record), about('Write', one.record)]),
    },
  };
}

function ofWrite({ process, detail: { record, offset, holes, replaced } }: StepNamed<'write'>): Telling {
  const wrote = `${process} writes ${quoted(record)} at offset ${offset}, which the primary picked.`;
  const focus = { chain: 1, effects: false };
  if (replaced)
    return {
      text: `${wrote} That overwrites ${quoted(replaced)}, which this primary lacks there.`,
      title: 'A record is overwritten',
      focus,
    };
  if (holes > 0)
    return {
      text: `${wrote} It has nothing at offset ${offset - 1}, so it leaves a hole.`,
      title: `${process} leaves a hole`,
      weight: 'detail',
      focus,
    };
  return { text: wrote, title: `${process} writes`, weight: 'detail', focus };
}

function ofSuccess({ process, detail }: StepNamed<'acknowledge'>, { scenario }: RunSoFar): Telling {
  const { record, offset, replicas } = detail;
  const writers =
    ['The only current replica has', 'Both current replicas have'][replicas.length - 1] ??
    `All ${replicas.length} replicas have`;
  const settled = 'reports success';
  return {
    text: `${writers} written ${quoted(record)} at offset ${offset}, so ${process} ${settled} to ${record.client}.`,
    title: `Success: ${record.text}`,
    weight: replicas.length < serversOf(scenario.processes).length ? 'key' : 'turn',
    phrases: { settled },
    focus: { chain: 0, also: [atOffset('Written', detail)], settled: { type: 'Appended' }, key: 'Appended' },
  };
}

function ofEarlySuccess(
  { process, detail }: StepNamed<'acknowledge'>,
  world: () => World,
  { scenario }: RunSoFar,
): Telling | undefined {
  if (!scenario.flaws.includes('reply-before-secondaries')) return undefined;
  const without = statesIn(chunkserver, world()).filter(
    ({ id, chunk }) => detail.replicas.includes(id) && !holds(chunk, detail),
  );
  if (without.length === 0) return undefined;
  const fault = 'reports success without waiting';
  return {
    text: `${process} ${fault}. ${quoted(detail.record)} is not yet at offset ${detail.offset} on ${listOf(without.map(({ id }) => id))}.`,
    title: 'Success comes too early',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 1, fault: { type: 'Appended' }, key: 'Appended' },
  };
}

/** A success for a record that had been given an offset before. */
function ofDuplicate({ detail }: StepNamed<'acknowledge'>, world: () => World, trace: Trace): Telling | undefined {
  const { record, offset, replicas } = detail;
  const earlier = stepsIn('order', trace, { latest: TAIL }).findLast(
    (one) => isSame(one.detail.record, record) && one.detail.offset < offset,
  )?.detail;
  if (earlier === undefined) return undefined;
  const current = statesIn(chunkserver, world()).filter(
    ({ id, chunk }) => replicas.includes(id) && holds(chunk, detail),
  );
  const doubled = current.filter(({ chunk }) => holds(chunk, earlier)).map(({ id }) => id);
  const holed = current.filter(({ chunk }) => chunk.get(earlier.offset) === undefined).map(({ id }) => id);
  if (doubled.length === 0) return undefined;
  const fault = `a duplicate on ${listOf(doubled)}${holed.length > 0 ? `, and a hole on ${listOf(holed)}` : ''}`;
  const lost: MessageQuery = holed.length > 0 ? { ...atOffset('Write', earlier), to: holed } : replyFor(earlier);
  return {
    text: `The repeated append of ${quoted(record)} succeeds at offset ${offset}. The attempt at offset ${earlier.offset} leaves ${fault}.`,
    title: holed.length > 0 ? 'A duplicate and a hole' : 'A duplicate',
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 0,
      effects: false,
      also: [lost, about('Append', record), atOffset('Write', detail)],
      key: 'Append',
    },
  };
}

function ofFailure({ process, detail }: StepNamed<'fail'>): Telling {
  const { record, missing, isRefused } = detail;
  const cause = isRefused
    ? `${listOf(missing)} has refused ${quoted(record)}`
    : `No confirmation of ${quoted(record)} has come from ${listOf(missing)}`;
  const fault = 'reports an error';
  return {
    text: `${cause}, so ${process} ${fault}. No replica undoes its write.`,
    title: 'The attempt fails',
    weight: 'key',
    phrases: { fault },
    focus: {
      chain: 0,
      also: [
        { ...atOffset('Write', detail), to: missing },
        { ...atOffset('Written', detail), from: missing },
      ],
      fault: { type: 'Failed' },
      key: 'Failed',
    },
  };
}

function ofRetry({ process, detail: { silent } }: StepNamed<'retry'>): Telling {
  if (silent.length === 0)
    return {
      text: `${process} gets an error, and tries again.`,
      title: `${process} retries`,
      weight: 'detail',
      focus: { chain: 1 },
    };
  return {
    text: joined([
      `${process} times out with no answer from ${listOf(silent)}, and asks for the list of replicas again.`,
      silent.length > 1 && 'The data travels along a chain, so one fault can stop it.',
    ]),
    title: `${process} times out`,
    focus: { chain: 0 },
  };
}

/** A client records the step `read` or `appended` just before it returns. */
function ofResult({ id }: TraceEvent, run: RunSoFar): Telling | undefined {
  const step = stepAt(run.trace, id - 1);
  if (step?.name === 'read') {
    const missed = missedByRead(step, run.trace);
    return missed ? ofStaleRead(step, missed, run) : ofRead(step, run.trace);
  }
  if (step?.name !== 'appended') return undefined;
  return {
    text: `${step.process} learns that ${quoted(step.detail.record)} was appended at offset ${step.detail.offset}.`,
    title: `${step.process} gets the offset`,
    weight: 'detail',
    focus: { chain: 1, effects: false },
  };
}

function ofStaleRead(
  { process, detail: { server, isCached } }: StepNamed<'read'>,
  missed: Placed,
  { scenario, trace }: RunSoFar,
): Telling {
  const fault = `misses ${quoted(missed.record)}`;
  const because = (cause: string, also: readonly MessageQuery[]): Telling => ({
    text: `${cause} ${process} reads there, and ${fault}.`,
    title: `${process} misses a record`,
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 2, effects: false, also, fault: { type: 'Records' } },
  });
  const success = successOf(missed, trace);
  const wasAsked = success?.detail.replicas.includes(server);
  if (success && wasAsked && scenario.flaws.includes('reply-before-secondaries'))
    return because(`${success.process} reported success to ${missed.record.client} without waiting for ${server}.`, [
      { ...atOffset('Write', success.detail), to: server },
      replyFor(missed),
    ]);
  if (!success || wasAsked) return because(`${server} lacks a record whose append had succeeded.`, []);
  const absence = `${server} was ${wasDownFor(server, missed, trace) ? 'down' : 'left out'} when ${quoted(missed.record)} was appended`;
  if (isCached) return because(`${absence}, but it stayed in ${process}’s cached list of replicas.`, []);
  const unable = scenario.flaws.includes('no-version') ? 'Without version numbers, ' : '';
  return because(`${absence}. ${unable}${masterOf(scenario.processes)} still lists it.`, [
    { type: 'Locations', to: process },
  ]);
}

/** Why this read may differ from one at another replica, although it misses no finished append. */
function remarkOnRead({ id, detail: { server, slots, first } }: StepNamed<'read'>, trace: Trace): string | undefined {
  const { records } = sift(slots);
  const [before] = stepsIn('read', trace, { events: id, latest: 1 });
  if (before?.detail.first === first) {
    const places = sift(before.detail.slots)
      .records.map((record) => records.findIndex((one) => isSame(one, record)))
      .filter((place) => place >= 0);
    if (places.some((place, index) => place < (places[index - 1] ?? 0)))
      return `${before.process} got records in another order from ${before.detail.server}.`;
  }
  const successes = recentSuccesses(trace);
  const unfinished = stepsIn('order', trace, { latest: TAIL }).find(
    ({ detail: { record, offset } }) =>
      isSame(slots[offset - first], record) && !successes.some((one) => isSame(one.record, record)),
  )?.detail;
  if (unfinished) return `The append at offset ${unfinished.offset} has not succeeded, but readers can see it.`;
  const unseen = successes
    .slice(-TAIL)
    .findLast(({ record, offset }) => offset >= first && !records.some((one) => isSame(one, record)));
  if (unseen)
    return `${quoted(unseen.record)} is missing, but ${unseen.record.client} had not heard of its success when this read began.`;
  const [grant] = stepsIn('grant', trace, { latest: 1 });
  return grant && !grant.detail.replicas.includes(server)
    ? `The latest lease leaves out ${server}, but it has every append that finished before this read.`
    : undefined;
}

function ofRead(step: StepNamed<'read'>, trace: Trace): Telling {
  const {
    process,
    detail: { server, slots, first, isCached },
  } = step;
  const focus = { chain: 2, effects: false };
  const { records, holes, duplicates } = sift(slots);
  const remark = remarkOnRead(step, trace);
  const found =
    records.length > MAX_NAMED || first > 0
      ? `${first > 0 ? 'the last ' : ''}${count(records.length, 'record')}`
      : listOf(records.map(quoted)) || 'no record';
  return {
    text: joined([
      `${process} reads ${found} from ${server}${isCached ? ', using a cached list of replicas' : ''}.`,
      holes > 0 && `The reader skips ${count(holes, 'hole')}.`,
      duplicates > 0 && `Each record has a unique id, so the reader drops ${count(duplicates, 'duplicate')}.`,
      remark,
    ]),
    title: `${process} reads ${count(records.length, 'record')}`,
    weight: remark || isCached || holes + duplicates > 0 ? 'key' : 'turn',
    focus,
  };
}
