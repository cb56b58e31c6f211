/** The sentence of the moment: who has answered, which value wins, and who is repaired. */

import { joined, listOf } from '../../core/base/words.ts';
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
} from '../../core/sim/define.ts';
import { client } from './client.ts';
import { type Entry, entryText, isNewer, newestOf } from './entry.ts';
import { isLeaf, ROOT } from './merkle.ts';
import { type Route, stepOf, type steps, stepsIn } from './messages.ts';
import { isStandIn, replicasOf } from './options.ts';
import { waitsFor } from './waits.ts';

const STORED: Readonly<Record<Route, (who: ProcessId, entry: string) => string>> = {
  write: (who, entry) => `${who} stores ${entry} and acknowledges it.`,
  repair: (who, entry) => `Read repair: ${who} was behind when it answered, and now gets ${entry}.`,
  handoff: (who, entry) => `Hinted handoff: ${who} gets ${entry}, which a stand-in kept for it.`,
  'anti-entropy': (who, entry) => `Anti-entropy: ${who} gets ${entry} from another replica.`,
};

const TITLES: Readonly<Record<Route, string>> = {
  write: 'A replica stores it',
  repair: 'Read repair',
  handoff: 'Hinted handoff',
  'anti-entropy': 'Anti-entropy',
};

/** How many operations a sentence looks back. */
const RECENT = 16;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const step = stepOf(event);
  if (step === undefined) return ofTimeout(event, world);
  const { name, detail, process: who } = step;
  switch (name) {
    case 'begin':
      return ofBegin(who, detail.op, detail.key, world());
    case 'version': {
      const now = `sends ${entryText(detail.entry)} to every replica`;
      return {
        text: `${who} ${now}, and waits for W = ${stateIn(client, world(), who)?.setup.writeQuorum} of them.`,
        title: `${who} sends v${detail.entry.version}`,
        phrases: { now },
        focus: { chain: 0 },
      };
    }
    case 'store': {
      const now = entryText(detail.entry);
      return {
        text: STORED[detail.by](who, now),
        title: TITLES[detail.by],
        weight: detail.by === 'write' ? 'detail' : 'key',
        phrases: { now },
        focus: { chain: detail.by === 'repair' ? 2 : 1 },
      };
    }
    case 'write':
      return ofWrite(step);
    case 'write-back':
      return {
        text: `${who} has found ${entryText(detail.entry)} on too few replicas, and writes it back before returning it.`,
        title: `${who} writes back`,
        weight: 'key',
        phrases: { now: 'writes it back' },
        focus: { chain: 0 },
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

function ofWrite({ process: who, detail }: Extract<StepsOf<typeof steps>, { name: 'write' }>): Telling {
  return {
    text: detail.quorum.some(isStandIn)
      ? `${who}’s write is done, but only because a stand-in counts toward W.`
      : `${who}’s write is done: ${listOf(detail.quorum)} acknowledged ${entryText(detail.entry)}.`,
    title: `v${detail.entry.version} is written`,
    phrases: { settled: `${who}’s write is done` },
    focus: {
      chain: 0,
      effects: false,
      also: [writeOf(detail.entry)],
      counted: { type: 'Ack', from: detail.quorum },
      settled: { type: 'Ack' },
    },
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
    weight: 'key',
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
  const [begin] = stepsIn('begin', past, { process: who, latest: 1 });
  const earlier = { events: begin?.id ?? 0, latest: RECENT };
  const writes = stepsIn('write', past, earlier)
    .map((one) => one.detail)
    .filter(({ entry }) => entry.key === key);
  const written = newestOf(writes.map(({ entry }) => entry));
  const read = newestOf(
    stepsIn('read', past, earlier).flatMap((one) => (one.detail.key === key ? [one.detail.entry] : [])),
  );
  const counted = { type: 'Value', from: quorum };
  const also = written === null ? [] : [writeOf(written)];
  const focus = { chain: 0, effects: false, counted, key: 'Value', settled: { type: 'Write' } };
  const now = `${who} reads ${entryText(result)}`;
  const isUnanimous = !answers.some(({ entry }) => isNewer(result, entry));
  const got = isUnanimous ? `${now} from ${listOf(quorum)}` : now;
  if (isNewer(written, result)) {
    const settled = `the write of ${entryText(written)} is done`;
    return {
      text: `${got}, although ${settled}.`,
      title: 'A stale read',
      weight: 'harm',
      phrases: { fault: now, settled },
      focus: { ...focus, also, fault: counted },
    };
  }
  if (isNewer(read, result))
    return {
      text: `${got}, although an earlier read has returned ${entryText(read)}.`,
      title: 'New, then old',
      weight: 'harm',
      phrases: { fault: now },
      focus: { ...focus, fault: counted },
    };
  const title = `${who} gets ${result === null ? 'nothing' : `v${result.version}`}`;
  if (isUnanimous) return { text: `${got}.`, title, phrases: { now }, focus };
  const { readQuorum = 0, writeQuorum = 0 } = stateIn(client, world, who)?.setup ?? {};
  const replicas = replicasOf(scenario.processes).length;
  const mustMeet = readQuorum + writeQuorum > replicas && replicas === scenario.processes.length;
  if (!mustMeet || written === null || isNewer(result, written))
    return {
      text: `The answers differ. The highest version wins, so ${now}.`,
      title,
      phrases: { now },
      focus,
    };
  const [settled, asked] = [
    `${written.writer} has acks from ${writeQuorum} of ${replicas} replicas`,
    `${who} reads ${readQuorum} of ${replicas}`,
  ];
  return {
    text: `${settled} and ${asked}. Since ${writeQuorum}+${readQuorum}>${replicas}, the two sets overlap, and ${who} finds ${entryText(result)}.`,
    title,
    weight: 'key',
    phrases: { settled, now: asked },
    focus: { ...focus, also },
  };
}

function ofDifference(who: ProcessId, peer: ProcessId, nodes: readonly number[]): string {
  if (nodes.includes(ROOT))
    return `The root hashes of ${peer} and ${who} differ. ${who} sends those of the two halves.`;
  if (nodes.every(isLeaf))
    return `${nodes.length === 1 ? 'One leaf differs' : `${nodes.length} leaves differ`}. ${who} sends only the keys that belong there.`;
  return nodes.length === 1
    ? `One half is equal and needs no more work. ${who} sends the leaf hashes of the other half.`
    : `Both halves differ. ${who} sends all leaf hashes.`;
}
