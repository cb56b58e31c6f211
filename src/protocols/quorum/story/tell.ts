/** The sentence of the moment: who has answered, which value wins, and who is repaired. */

import { joined, listOf } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type ProcessId,
  type Scenario,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import type { Decided } from '../../../core/sim/protocol/telling.ts';
import { client, nextVersion, prefersAnswer, writesBack } from '../algorithm/client.ts';
import { type Entry, entryText, isNewer, newestOf } from '../algorithm/entry.ts';
import { isLeaf, ROOT } from '../algorithm/merkle.ts';
import { type Answer, payloadAt, type Route, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { replaces } from '../algorithm/replica.ts';
import { hasEnoughAcks } from '../algorithm/sizes.ts';
import { lossText, lostEntry, RECENT } from './lost-entry.ts';
import { waitsFor } from './work.ts';

const STORED: Readonly<Record<Route, (who: ProcessId, entry: string) => string>> = {
  write: (who, entry) => `${who} stores ${entry} and acknowledges it.`,
  repair: (who, entry) => `Read repair: ${who} was behind when it answered. So the reader sends it the newer ${entry}.`,
  handoff: (who, entry) => `Hinted handoff: ${who} gets ${entry}, which a stand-in kept for it.`,
  'anti-entropy': (who, entry) => `Anti-entropy: ${who} gets ${entry} from another replica.`,
};

const TITLES: Readonly<Record<Route, string>> = {
  write: 'A replica stores it',
  repair: 'Read repair',
  handoff: 'Hinted handoff',
  'anti-entropy': 'Anti-entropy',
};

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
  decided: Decided,
): Telling | undefined {
  const step = stepOf(event);
  if (step === undefined) return ofLateWrite(event, decided, past) ?? ofTimeout(event, world);
  const { name, detail, process: who } = step;
  switch (name) {
    case 'begin':
      return ofBegin(who, detail.op, detail.key, world());
    case 'version':
      return ofVersion(step, world(), past);
    case 'store':
      return ofStore(step, past);
    case 'write':
      return ofWrite(step, past);
    case 'write-back':
      return {
        text: `${who} has found ${entryText(detail.entry)} on too few replicas: a later read could miss it. So ${who} writes it back before returning it.`,
        title: `${who} writes back`,
        rule: writesBack,
        weight: 'key',
        phrases: { now: 'writes it back' },
        focus: { chain: 0, also: [writeOf(detail.entry), replyWith(detail.entry, who)], settled: { type: 'Value' } },
      };
    case 'read':
      return ofRead(step, world(), scenario, past);
    case 'hint':
      return {
        text: `The client timed out waiting for ${detail.hint}. ${who} keeps ${entryText(detail.entry)} in its place, with a hint.`,
        title: 'A stand-in helps',
        weight: 'key',
        focus: { chain: 1 },
      };
    case 'handed-off':
      return {
        text: `${detail.hint} has confirmed the write, so ${who} deletes its copy.`,
        title: 'The hint is deleted',
        weight: 'detail',
      };
    case 'differ':
      return {
        text: ofDifference(who, detail.peer, detail.nodes),
        title: detail.nodes.includes(ROOT)
          ? 'The roots differ'
          : detail.nodes.every(isLeaf)
            ? 'A leaf differs'
            : 'A half differs',
        weight: 'key',
        focus: { chain: 1 },
      };
  }
}

function ofStore({ process: who, detail }: Extract<StepsOf<typeof steps>, { name: 'store' }>, past: Trace): Telling {
  const now = entryText(detail.entry);
  const lost = lostEntry(past, who, detail.entry.key, detail.entry);
  if (lost?.isOverwritten)
    return {
      text: `${now} reaches ${who} late. ${who} keeps it instead of the newer ${entryText(lost.entry)}.`,
      title: 'Old replaces new',
      rule: replaces,
      weight: 'key',
      phrases: { now },
      focus: { chain: 1, effects: false },
    };
  return {
    text: STORED[detail.by](who, now),
    title: TITLES[detail.by],
    weight: detail.by === 'write' ? 'detail' : 'key',
    phrases: { now },
    focus: { chain: detail.by === 'repair' ? 2 : 1 },
  };
}

function ofVersion(
  { process: who, detail: { entry } }: Extract<StepsOf<typeof steps>, { name: 'version' }>,
  world: World,
  past: Trace,
): Telling {
  const setup = stateIn(client, world, who)?.setup;
  const now = `sends ${entryText(entry)} to every replica`;
  const told = { title: `${who} sends v${entry.version}`, phrases: { now } };
  const before = stepsIn('version', past, { latest: RECENT }).filter(
    ({ detail }) => detail.entry.key === entry.key && detail.entry.version === entry.version - 1,
  );
  if (setup?.options.singleWriter || before[0] === undefined || before.some(({ process }) => process === who))
    return { ...told, text: `${who} ${now}, and waits for W = ${setup?.writeQuorum} of them.`, focus: { chain: 0 } };
  const settled = `the newest version is v${entry.version - 1}`;
  const since = stepsIn('begin', past, { process: who, latest: 1 })[0]?.at;
  return {
    ...told,
    text: `Before writing, ${who} asked a quorum: ${settled}, by another writer. So ${who} ${now}.`,
    rule: nextVersion,
    weight: 'key',
    phrases: { now, settled },
    focus: { chain: 0, counted: { type: 'Value', since }, settled: { type: 'Value' } },
  };
}

function ofLateWrite({ id, kind, process: who = '' }: TraceEvent, decided: Decided, past: Trace): Telling | undefined {
  const entry = kind === 'receive' ? payloadAt('Write', past, past.cause(id))?.entry : undefined;
  if (entry === undefined) return undefined;
  const stored = stepsIn('store', past, { process: who, latest: RECENT }).findLast(
    ({ detail }) => detail.entry.key === entry.key,
  )?.detail.entry;
  if (!stored || !isNewer(stored, entry) || decided(replaces)?.result !== false) return undefined;
  const now = `ignores ${entryText(entry)}`;
  return {
    text: `${who} ${now}, because it already has the newer ${entryText(stored)}.`,
    title: 'An older write is ignored',
    rule: replaces,
    phrases: { now },
    focus: { chain: 1, effects: false },
  };
}

function ofTimeout(event: TraceEvent, world: () => World): Telling | undefined {
  const { process: who = '' } = event;
  if (event.kind === 'step' && event.name === 'give-up')
    return {
      text: `${who} gives up: too few answers have arrived.`,
      title: `${who} gives up`,
      weight: 'key',
      focus: { chain: 0, effects: false },
    };
  if (event.kind !== 'timer' || event.timer !== 'requestTimeout') return undefined;
  const wait = waitsFor(who, world());
  if (wait === undefined || stateIn(client, world(), who)?.round?.tries === 1) return undefined;
  const text = joined([wait.text, 'It asks again.', tellObstacles(world(), who, wait.needs ?? [])]);
  return { text, title: `${who} has no quorum`, focus: { chain: 0 } };
}

function ofWrite({ process: who, detail }: Extract<StepsOf<typeof steps>, { name: 'write' }>, past: Trace): Telling {
  const told: Telling = {
    text: detail.quorum.some(isStandIn)
      ? `${who}’s write is done, but only because a stand-in counts toward W.`
      : `${who}’s write is done: ${listOf(detail.quorum)} acknowledged ${entryText(detail.entry)}.`,
    title: `v${detail.entry.version} is written`,
    rule: hasEnoughAcks,
    phrases: { settled: `${who}’s write is done` },
    focus: {
      chain: 0,
      effects: false,
      also: [writeOf(detail.entry)],
      counted: { type: 'Ack', from: detail.quorum },
      settled: { type: 'Ack' },
    },
  };
  const written = newestBefore('write', who, detail.entry.key, past)?.detail.entry ?? null;
  if (!isNewer(written, detail.entry)) return told;
  const fault = `${who}’s write is lost`;
  const text = `${fault}, although it is acknowledged: ${entryText(detail.entry)} counts as older than the earlier write ${entryText(written)}.`;
  return { ...told, text, rule: undefined, title: 'A write is lost', weight: 'harm', phrases: { fault } };
}

/** The read or write with the newest entry, among those that had finished when the client began its operation. */
function newestBefore(name: 'read' | 'write', who: ProcessId, key: string, past: Trace) {
  const [begin] = stepsIn('begin', past, { process: who, latest: 1 });
  const finished = stepsIn(name, past, { events: begin?.id ?? 0, latest: RECENT }).filter(
    ({ detail }) => detail.entry?.key === key,
  );
  const newest = newestOf(finished.map(({ detail }) => detail.entry));
  return finished.find(({ detail }) => detail.entry === newest);
}

function replyWith({ key, version }: Entry, to: ProcessId): MessageQuery {
  return {
    type: 'Value',
    to,
    where: ({ entry }: Pick<Answer, 'entry'>) => entry?.key === key && entry.version === version,
  };
}

function writeOf({ key, version, writer }: Entry): MessageQuery {
  return {
    type: 'Write',
    from: writer,
    where: ({ entry }: { readonly entry: Entry }) => entry.key === key && entry.version === version,
  };
}

function ofBegin(who: ProcessId, op: string, key: string, world: World): Telling | undefined {
  const setup = stateIn(client, world, who)?.setup;
  const focus = { chain: 0 };
  const now = `asks every replica for ${key}`;
  if (op === 'read')
    return {
      text: `${who} ${now}, and waits for R = ${setup?.readQuorum} of them.`,
      title: `${who} reads ${key}`,
      phrases: { now },
      focus,
    };
  if (setup?.options.singleWriter) return undefined;
  return {
    text: `Before writing, ${who} asks for the newest version of ${key}.`,
    title: `${who} reads first`,
    focus,
  };
}

function ofRead(
  { process: who, detail }: Extract<StepsOf<typeof steps>, { name: 'read' }>,
  world: World,
  scenario: Scenario,
  past: Trace,
): Telling {
  const { key, entry: result, answers } = detail;
  const quorum = answers.map(({ from }) => from);
  const write = newestBefore('write', who, key, past);
  const written = write?.detail.entry ?? null;
  const read = newestBefore('read', who, key, past);
  const counted = { type: 'Value', from: quorum };
  const also = written === null ? [] : [writeOf(written)];
  const focus = { chain: 0, effects: false, counted, key: 'Value', settled: { type: 'Write' } };
  const now = `${who} reads ${entryText(result)}`;
  const isUnanimous = !answers.some(({ entry }) => isNewer(result, entry));
  const got = isUnanimous ? `${now} from ${listOf(quorum)}` : now;
  if (write && 'quorum' in write.detail && isNewer(written, result)) {
    const settled = `the write of ${entryText(written)} is done`;
    return {
      text: joined([`${now}, although ${settled}.`, whyStale(write.detail.quorum, detail, scenario, past)]),
      title: 'A stale read',
      weight: 'harm',
      phrases: { fault: now, settled },
      focus: { ...focus, also, fault: counted },
    };
  }
  if (read?.detail.entry && 'answers' in read.detail && isNewer(read.detail.entry, result)) {
    const { entry } = read.detail;
    const settled = `${read.process} has already read ${entryText(entry)}`;
    const reply = {
      type: 'Value',
      from: read.detail.answers.map(({ from }) => from),
      to: read.process,
      until: read.at,
    };
    return {
      text: `${settled}, yet ${now}: ${listOf(quorum)} did not have the new value. Reads go back in time.`,
      title: 'New, then old',
      weight: 'harm',
      phrases: { fault: now, settled },
      focus: { ...focus, also: [writeOf(entry), reply], settled: reply, fault: { ...counted, to: who } },
    };
  }
  const title = `${who} gets ${result === null ? 'nothing' : `v${result.version}`}`;
  const abandoned = result && tellAbandoned(result, past);
  if (abandoned) return { text: `${got}. ${abandoned}`, title, weight: 'key', phrases: { now }, focus };
  if (isUnanimous) return { text: `${got}.`, title, phrases: { now }, focus };
  const { readQuorum = 0, writeQuorum = 0 } = stateIn(client, world, who)?.setup ?? {};
  const replicas = replicasOf(scenario.processes).length;
  const mustMeet = readQuorum + writeQuorum > replicas && replicas === scenario.processes.length;
  if (!mustMeet || written === null || isNewer(result, written))
    return {
      text: `The answers differ. The highest version wins, so ${now}.`,
      rule: prefersAnswer,
      title,
      phrases: { now },
      focus,
    };
  const settled = `${written.writer} has acks from ${writeQuorum} of ${replicas} replicas`;
  const asked = `${who} reads ${readQuorum} of ${replicas}`;
  return {
    text: `${settled} and ${asked}. Since ${writeQuorum}+${readQuorum}>${replicas}, the two sets overlap, and ${who} finds ${entryText(result)}.`,
    title,
    weight: 'key',
    phrases: { settled, now: asked },
    focus: { ...focus, also },
  };
}

/** undefined unless the writer gave up before it began its next operation. */
function tellAbandoned(entry: Entry, past: Trace): string | undefined {
  const own = { process: entry.writer, latest: RECENT };
  const sent = stepsIn('version', past, own).findLast(({ detail }) => entryText(detail.entry) === entryText(entry));
  if (sent === undefined) return undefined;
  const next = stepsIn('begin', past, own).find(({ id }) => id > sent.id)?.id ?? Infinity;
  const gaveUp = past.steps('give-up', sent.id).some((id) => id < next && past.lane(id) === past.lane(sent.id));
  return gaveUp ? `${entry.writer} gave up on that write, but no replica undoes it.` : undefined;
}

function whyStale(
  written: readonly ProcessId[],
  { key, answers }: { readonly key: string; readonly answers: readonly Answer[] },
  { processes }: Scenario,
  past: Trace,
): string | undefined {
  const shared = answers.find(({ from }) => written.includes(from));
  if (shared !== undefined) {
    const lost = lostEntry(past, shared.from, key, shared.entry);
    return lost && `${shared.from} is in both quorums, but ${lossText(lost)}.`;
  }
  if ([...written, ...answers.map(({ from }) => from)].some(isStandIn))
    return 'A stand-in counted in place of a replica, so the two quorums do not overlap.';
  return `Quorums of ${written.length} and ${answers.length} among ${replicasOf(processes).length} replicas are too small: they need not overlap.`;
}

function ofDifference(who: ProcessId, peer: ProcessId, nodes: readonly number[]): string {
  if (nodes.includes(ROOT))
    return `The root hashes of ${peer} and ${who} differ. ${who} sends those of the two halves.`;
  if (nodes.every(isLeaf))
    return `${peer} and ${who} follow the hashes that differ, from the root down to ${nodes.length === 1 ? 'one leaf' : `${nodes.length} leaves`}. They exchange only the keys there, not all their data.`;
  return nodes.length === 1
    ? `One half is equal and needs no more work. ${who} sends the leaf hashes of the other half.`
    : `Both halves differ. ${who} sends all leaf hashes.`;
}
