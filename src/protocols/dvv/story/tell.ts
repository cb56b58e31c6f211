/** The sentence of the moment: which values a write replaces, and which stay as its siblings. */

import { own } from '../../../core/base/own.ts';
import {
  type EventId,
  eventsOfKind,
  type MessageQuery,
  type ProcessId,
  type Scenario,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { partitionedLinks } from '../../../draw/scene/partitions.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import {
  type Get,
  type Put,
  type StateDetail,
  stepOf,
  stepsIn,
  type Version,
  valuesText,
} from '../algorithm/messages.ts';
import { tellClient } from './work.ts';

/** Only so many of the latest steps are searched. */
const LOOKED_AT = 60;
/** The latest writes that a moment draws. */
const MAX_DRAWN = 3;

const CAUSES: Readonly<Record<string, string>> = {
  'no-dot': 'without a dot the new vector covers the old one',
  'replica-vectors': 'one vector cannot tell which values were seen',
  'client-vectors': 'the client’s counter is now higher',
  'ignore-context': 'the write is stored as if nothing was seen',
};

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const step = stepOf(event);
  if (step?.name !== 'state') return tellClient(event, world, past);
  const { process, detail } = step;
  const { key, because, siblings } = detail;
  const values = valuesText(siblings) || 'nothing';
  if (because === 'get') {
    const now = `returns ${valuesText(siblings, `${key}=`) || 'nothing'}`;
    return {
      text: `${process} ${now}, with a version vector that records which writes the reader has seen.`,
      title: `Read: ${values}`,
      phrases: { now },
      focus: { chain: 1, key: 'Answer' },
    };
  }
  const isWipe = (id: EventId) => past.lane(id) === past.lane(step.id) && past.word(id) === 'wiped';
  const wipe = hasWipe(scenario.faults) ? eventsOfKind(past, 'restart').findLast(isWipe) : undefined;
  const states = stepsIn('state', past, { process, latest: LOOKED_AT })
    .filter(({ id }) => id > (wipe ?? -1))
    .map((one) => one.detail)
    .filter((one) => one.key === key);
  if (because === 'put') return ofWrite(process, detail, states, scenario, past);
  const before = states.at(-2)?.siblings ?? [];
  const isNewConflict =
    siblings.some(({ id }) => !detail.arrived.includes(id)) && siblings.some((one) => !has(before, one));
  if (!isNewConflict || hasFalseSibling(detail, past))
    return {
      text: `${process} syncs with another replica and has ${values} for ${key}.`,
      title: `${process} syncs`,
      weight: 'detail',
      focus: { chain: 1 },
    };
  const settled = `keeps ${valuesText(siblings, `${key}=`)} as siblings`;
  const isParted = wereParted(siblings, scenario, past);
  const cause = isParted ? 'Both sides of a partition accepted a write' : 'No writer had seen another’s value';
  return {
    text: `${cause}. ${process} syncs, finds concurrent writes, and ${settled}, for a client to merge.`,
    title: 'Concurrent writes meet',
    weight: 'key',
    phrases: { now: 'concurrent writes', settled },
    focus: {
      chain: 1,
      also: [...writesOf(siblings), ...(isParted ? blockedSync(step.id, past) : [])],
      sends: earlierSync(step.id, detail, past),
    },
  };
}

/** Whether a partition separated the replicas of two siblings when each was stored. */
function wereParted(siblings: readonly Version[], scenario: Scenario, past: Trace): boolean {
  const [first, second] = stepsIn('state', past, { latest: LOOKED_AT }).filter(
    ({ detail }) => detail.because === 'put' && siblings.some(({ id }) => id === detail.arrived[0]),
  );
  if (first === undefined || second === undefined) return false;
  const links = [`${first.process}-${second.process}`, `${second.process}-${first.process}`];
  return [first, second].every(({ at }) => links.some((link) => partitionedLinks(scenario, at).has(link)));
}

/** The last sync that a partition stopped on the way that this one has come. */
function blockedSync(merge: EventId, past: Trace): readonly MessageQuery[] {
  const from = past.from(past.cause(merge));
  const to = past.lane(merge);
  const lost = eventsOfKind(past, 'lost').findLast(
    (id) => past.word(id) === 'cut' && past.from(id) === from && past.to(id) === to,
  );
  if (lost === undefined) return [];
  const at = past.at(past.cause(lost));
  return [{ type: 'Sync', from: past.lanes[from], to: past.lanes[to], since: at, until: at }];
}

/** The sync that brought a sibling which was written at a third replica. */
function earlierSync(merge: EventId, { siblings, arrived }: StateDetail, past: Trace): readonly EventId[] {
  const held = siblings.find(({ id }) => !arrived.includes(id));
  const states = stepsIn('state', past, { process: past.lanes[past.lane(merge)] ?? '', latest: LOOKED_AT });
  const first = held && states.find(({ detail }) => has(detail.siblings, held));
  return first?.detail.because === 'merge' ? [past.cause(past.cause(first.id))] : [];
}

/** `states`: the key's latest states at this replica, up to this one. */
function ofWrite(
  process: ProcessId,
  state: StateDetail,
  states: readonly StateDetail[],
  scenario: Scenario,
  past: Trace,
): Telling | undefined {
  const { key, siblings, arrived, stamps } = state;
  const write = stepsIn('basis', past, { latest: LOOKED_AT }).findLast(({ detail }) => detail.id === arrived[0]);
  if (write === undefined) return undefined;
  const client = write.process;
  const { id, basis } = write.detail;
  const value = `${key}=${write.detail.value}`;
  const named = (versions: readonly Version[]): string => valuesText(versions, `${key}=`);
  const kept = siblings.filter((one) => one.id !== id);
  const gone = (states.at(-2)?.siblings ?? []).filter((one) => !has(siblings, one));
  const wasSeen = (one: Version): boolean => basis[stamps]?.includes(one.id) === true;
  const focus = {
    chain: 1,
    effects: false,
    also: [...writesOf([...gone, ...kept].filter((one) => !wasSeen(one))), lastAnswerTo(client, key, id)],
  };
  const hasForgotten = !basis[stamps]?.length && hasLostAnswers(write.id, past);
  const lost = named(gone.filter((one) => !wasSeen(one)));
  const stale = named(kept.filter(wasSeen));
  const isAnswerLost = lastAnswerWasLost(write.id, past);
  if (lost !== '' || stale !== '') {
    const fault = lost === '' ? `keeps ${stale}: a false conflict` : `discards ${lost}: a lost write`;
    const cause = lost === '' ? `had seen ${stale}` : `${hasForgotten ? 'did not know' : 'had not seen'} ${lost}`;
    const title = lost === '' ? 'A false conflict' : 'A write is lost';
    const text = `${client} ${cause} when it wrote ${value}. But ${whyWrong(scenario)}${process} ${fault}.`;
    return { text, title, weight: 'harm', phrases: { fault }, focus };
  }
  if (gone.length === 0 && kept.length === 0) {
    const now = `${client} writes ${value}`;
    const dot = siblings[0]?.dot;
    const text = `${now}. ${process} stores it${dot ? ` as its write #${dot.count}. This id is called a dot` : ''}.`;
    return { text, title: `${value} is stored`, phrases: { now }, focus: { chain: 1 } };
  }
  const now = `${value} replaces ${named(gone)}`;
  if (kept.length === 0)
    return {
      text: `${client} had seen ${named(gone)}, so its write ${now}.`,
      title: `Only ${value} is left`,
      phrases: { now },
      focus,
    };
  const settled = `keeps ${named(siblings)} as concurrent siblings`;
  if (gone.length === 0) {
    const how = hasForgotten
      ? 'with no context: a restart has erased it'
      : `without having seen ${named(kept) === value ? 'the other ' : ''}${named(kept)}`;
    const text = `${isAnswerLost ? 'A reply was lost. ' : ''}${client} writes ${value} ${how}. So ${process} ${settled}.`;
    return { text, title: `${value} joins ${named(kept)}`, weight: 'key', phrases: { settled }, focus };
  }
  if (kept.length > MAX_DRAWN && stamps === 'dotted' && scenario.clients.length > scenario.processes.length)
    return ofManySiblings(process, siblings.length, scenario);
  const isFirst = states.filter((one) => one.because === 'put' && one.siblings.length > 1).length <= 2;
  return {
    text: `${client} had seen ${named(gone)}${dotOf(gone)}, but not ${named(kept) === named(gone) ? 'the other ' : ''}${named(kept)}${dotOf(kept)}. So ${now}, and ${process} ${settled}.`,
    title: now,
    weight: isFirst ? 'key' : 'turn',
    phrases: { now, settled },
    focus,
  };
}

function ofManySiblings(process: ProcessId, siblings: number, { clients, processes }: Scenario): Telling {
  const settled = `only ${processes.length} counters, one for each replica`;
  return {
    text: `There are ${clients.length} clients, and ${process} keeps ${siblings} concurrent values. Yet the vector of each value has ${settled}.`,
    title: 'Vectors stay short',
    weight: 'key',
    phrases: { settled },
    focus: { chain: 1, effects: false },
  };
}

/** Names the cause only if nothing else can be to blame. */
function whyWrong({ flaws: [flaw = '', other], faults }: Scenario): string {
  const cause = own(CAUSES, flaw);
  return cause && other === undefined && !hasWipe(faults) ? `${cause}, so ` : '';
}

/** Whether a message to the writer was lost since the last one that it got. */
function lastAnswerWasLost(write: EventId, past: Trace): boolean {
  const lane = past.lane(write);
  const [earlier] = stepsIn('basis', past, { process: past.lanes[lane] ?? '', events: write, latest: 1 });
  for (let id = write; id > (earlier?.id ?? write); id -= 1)
    if (['lost', 'receive'].includes(past.kind(id)) && past.to(id) === lane) return past.kind(id) === 'lost';
  return false;
}

/** Whether the writer of one sibling had seen another. */
function hasFalseSibling({ siblings, stamps }: StateDetail, past: Trace): boolean {
  const ids = new Set(siblings.map(({ id }) => id));
  return stepsIn('basis', past, { latest: LOOKED_AT }).some(
    ({ detail }) => ids.has(detail.id) && detail.basis[stamps]?.some((id) => ids.has(id)),
  );
}

/** Whether the writer had got an answer and then restarted. */
function hasLostAnswers(write: EventId, past: Trace): boolean {
  const isOwn = (event: EventId) => event < write && past.lane(event) === past.lane(write);
  const restart = eventsOfKind(past, 'restart').findLast(isOwn) ?? 0;
  return past.calls(0, restart).some((call) => isOwn(call) && past.kind(call) === 'respond');
}

function dotOf(versions: readonly Version[]): string {
  const dot = versions.length === 1 ? versions[0]?.dot : undefined;
  return dot ? ` (write #${dot.count})` : '';
}

function has(versions: readonly Version[], { id }: Version): boolean {
  return versions.some((one) => one.id === id);
}

function writesOf(versions: readonly Version[]): readonly MessageQuery[] {
  return versions.slice(-MAX_DRAWN).map(({ id }) => ({ type: 'Put', where: (put: Put) => put.id === id }));
}

function lastAnswerTo(client: ProcessId, key: string, write: string): MessageQuery {
  const request = Number(write.slice(write.lastIndexOf('#') + 1));
  return { type: 'Answer', to: client, where: (answer: Get) => answer.key === key && answer.request < request };
}
