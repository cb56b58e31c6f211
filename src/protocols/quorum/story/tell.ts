/** The sentence of the moment: who has answered, which value wins, and who is repaired. */
import { say, type Words } from '#say';
import type { AtArrival, AtEvent, AtStep, MessageQuery, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { eventsOfKind, joined, listOf, narration, stateIn, whyUnanswered } from '../../toolkit.ts';
import { client, nextVersion, prefersAnswer, replyCounts, writesBack } from '../algorithm/client.ts';
import { type Entry, entryText, hasSameTag, isNewer } from '../algorithm/entry.ts';
import { isLeaf, ROOT } from '../algorithm/merkle.ts';
import {
  type Answer,
  type Detail,
  lastStep,
  type messages,
  type Route,
  stepAt,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { replaces } from '../algorithm/replica.ts';
import { hasEnoughAcks, hasEnoughAnswers } from '../algorithm/sizes.ts';
import { ORDER_RULES, QUORUM_RULES, VERSION_RULES } from './assumed.ts';
import { lossText, lostEntry, missedBy, newestBefore } from './history.ts';
import { tellAbandoned, tellOverlap } from './tell-unfinished.ts';
import { neededText, waitsFor } from './work.ts';

type AtResult<Name extends 'read' | 'write'> = Occasion & { readonly detail: Detail<Name> };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    begin: (at) => afterPrevious(at, ofBegin(at)),
    version: (at) => afterPrevious(at, ofVersion(at)),
    store: ofStore,
    write: ofWrite,
    read: ofResult,
    'write-back': ({ who, detail: { entry } }) => ({
      text: say`${who} has found ${entryText(entry)} on too few replicas: a later read could miss it. So ${who} <now>writes it back</now> before returning it.`,
      title: `${who} writes back`,
      rule: writesBack,
      weight: 'key',
      focus: { chain: 0, also: [writeOf(entry), replyWith(entry, who)], settled: { type: 'Value' } },
    }),
    hint: ({ who, detail: { hint, entry } }) => ({
      text: say`The client timed out waiting for ${hint}. ${who} keeps ${entryText(entry)} in its place, with a hint.`,
      title: 'A stand-in helps',
      weight: 'key',
      focus: { chain: 1 },
    }),
    // After a crash, the news is what the replicas exchange, and not how they find it.
    differ: (at) => ({
      ...ofDifference(at),
      weight: eventsOfKind(at.past, 'crash').length > 0 ? 'detail' : 'key',
      focus: { chain: 1 },
    }),
  },
  arrivals: { Write: ofLateWrite },
  events: {
    timer: ofTimeout,
    respond: ofResponse,
    step({ who, event }) {
      if (event.name !== 'give-up') return undefined;
      const text = say`${who} gives up: too few answers have arrived.`;
      return {
        text,
        assumes: QUORUM_RULES,
        plain: say`${who} gives up.`,
        title: `${who} gives up`,
        why: 'Too few answers have arrived.',
        weight: 'key',
        focus: { chain: 0, effects: false },
      };
    },
  },
});

/** A client begins its next operation in the instant in which one ends, and an instant has only one sentence. */
function afterPrevious({ who, past, event }: Occasion, next: Telling | undefined): Telling | undefined {
  const endedNow = <Name extends 'read' | 'write'>(name: Name) =>
    stepsIn(name, past, { process: who, since: event.at, latest: 1 }).find(({ at }) => at === event.at)?.detail;
  const [write, read] = [endedNow('write'), endedNow('read')];
  const ended = write
    ? say`${who}’s write of ${entryText(write.entry)} is done.`
    : read && say`${who} has read ${entryText(read.entry)}.`;
  return next && { ...next, text: joined([ended, next.text]) };
}

function ofResult(at: AtResult<'read'>): Telling {
  return { assumes: [replyCounts, ...VERSION_RULES, ...ORDER_RULES], despite: [hasEnoughAnswers], ...ofRead(at) };
}

/** The lab's own sentence for the answer to a user's request would hide that of the step just before it. */
function ofResponse(at: Occasion): Telling | undefined {
  const step = stepAt(at.past, at.event.id - 1);
  if (step?.name === 'read') return ofResult({ ...at, detail: step.detail });
  return step?.name === 'write' ? ofWrite({ ...at, detail: step.detail }) : undefined;
}

function ofBegin({ who, detail: { op, key }, world }: AtStep<Detail<'begin'>>): Telling | undefined {
  const setup = stateIn(client, world(), who)?.setup;
  const focus = { chain: 0 };
  if (op === 'read') {
    const text = say`${who} <now>asks every replica for ${key}</now>, and waits for ${setup && neededText(setup, 'R')} of them.`;
    return { text, title: `${who} reads ${key}`, focus };
  }
  if (setup?.options.singleWriter) return undefined;
  return {
    text: say`Before writing, ${who} asks for the newest version of ${key}.`,
    title: `${who} reads first`,
    focus,
  };
}

function ofVersion({ who, detail: { entry }, past, world, decided }: AtStep<Detail<'version'>>): Telling {
  const now = say`sends ${entryText(entry)} to every replica`;
  const title = `${who} sends v${entry.version}`;
  const { highestVersion = 0, myVersion = 0 } = decided(nextVersion)?.facts ?? {};
  if (highestVersion <= Math.max(0, myVersion)) {
    const setup = stateIn(client, world(), who)?.setup;
    const text = say`${who} <now>${now}</now>, and waits for ${setup && neededText(setup, 'W')} of them.`;
    return { text, title, despite: [nextVersion, ...QUORUM_RULES], focus: { chain: 0 } };
  }
  const since = lastStep('begin', past, ({ process }) => process === who)?.at;
  return {
    text: say`Before writing, ${who} asked a quorum: <settled>the newest version is v${highestVersion}</settled>, by another writer. So ${who} <now>${now}</now>.`,
    title,
    assumes: [...QUORUM_RULES, ...VERSION_RULES],
    plain: say`The highest version in the answers is v${highestVersion}. ${who} ${now}.`,
    rule: nextVersion,
    weight: 'key',
    focus: { chain: 0, counted: { type: 'Value', since }, settled: { type: 'Value' } },
  };
}

function ofStore({ who, detail: { entry, by }, decided }: AtStep<Detail<'store'>>): Telling {
  const now = entryText(entry);
  // Anti-entropy decides on several keys in one step.
  const decision = by === 'anti-entropy' ? undefined : decided(replaces);
  if (decision?.departs)
    return {
      text: say`<now>${now}</now> reaches ${who} late. ${who} keeps it instead of its newer value (v${decision.facts.myVersion}).`,
      title: 'Old replaces new',
      rule: replaces,
      weight: 'key',
      focus: { chain: 1, effects: false },
    };
  const routes: Readonly<Record<Route, readonly [title: string, text: Words]>> = {
    write: ['A replica stores it', say`${who} stores <now>${now}</now> and acknowledges it.`],
    repair: [
      'Read repair',
      say`Read repair: ${who} was behind when it answered. So the reader sends it the newer <now>${now}</now>.`,
    ],
    handoff: ['Hinted handoff', say`Hinted handoff: ${who} gets <now>${now}</now>, which a stand-in kept for it.`],
    'anti-entropy': ['Anti-entropy', say`Anti-entropy: ${who} gets <now>${now}</now> from another replica.`],
  };
  const [title, text] = routes[by];
  const weight = by === 'write' ? 'detail' : 'key';
  return {
    text,
    title,
    weight,
    rule: decision && replaces,
    assumes: by === 'repair' ? VERSION_RULES : [],
    focus: { chain: by === 'repair' ? 2 : 1 },
  };
}

function ofLateWrite({ who, payload: { entry }, decided }: AtArrival<Detail<'version'>>): Telling | undefined {
  const { facts, result } = decided(replaces) ?? {};
  const isCopy = facts?.myVersion === entry.version && facts.myTag?.process === entry.writer;
  if (result !== false || isCopy) return undefined;
  return {
    text: say`${who} <now>ignores ${entryText(entry)}</now>, because it already has a newer value (v${facts?.myVersion}).`,
    title: 'An older write is ignored',
    assumes: VERSION_RULES,
    rule: replaces,
    focus: { chain: 1, effects: false },
  };
}

function ofTimeout(at: AtEvent<'timer'>): Telling | undefined {
  const { who, event, world } = at;
  const wait = event.timer === 'requestTimeout' ? waitsFor(who, world()) : undefined;
  if (wait === undefined || stateIn(client, world(), who)?.round?.tries === 1) return undefined;
  const reason = whyUnanswered(at, { peers: wait.needs });
  return {
    ...reason,
    text: joined([wait.text, 'It asks again.', reason?.why]),
    assumes: wait.assumes,
    plain: say`${wait.plain} It asks again.`,
    despite: QUORUM_RULES,
    title: `${who} has no quorum`,
    why: wait.text,
    focus: { chain: 0 },
  };
}

function ofWrite({ who, detail, past, world }: AtResult<'write'>): Telling {
  const missed = missedBy(detail.entry, past, world).filter((id) => !detail.quorum.includes(id));
  const done: Telling = {
    text: joined([
      detail.quorum.some(isStandIn)
        ? say`<settled>${who}’s write is done</settled>, but only because a stand-in counts toward W.`
        : say`<settled>${who}’s write is done</settled>: ${listOf(detail.quorum)} acknowledged ${entryText(detail.entry)}.`,
      missed.length > 0 && say`${listOf(missed)} missed it.`,
    ]),
    weight: missed.length > 0 ? 'key' : 'turn',
    title: `v${detail.entry.version} is written`,
    rule: hasEnoughAcks,
    assumes: [replyCounts],
    focus: {
      chain: 0,
      effects: false,
      also: [writeOf(detail.entry)],
      counted: { type: 'Ack', from: detail.quorum },
      settled: { type: 'Ack' },
    },
  };
  const earlier = newestBefore('write', who, detail.entry.key, past);
  const written = earlier?.detail.entry ?? null;
  if (hasSameTag(written, detail.entry))
    return {
      ...done,
      text: say`${done.text} The earlier write ${entryText(written)} has the same version.`,
      weight: 'key',
    };
  if (!isNewer(written, detail.entry)) return done;
  const text = say`<fault>${who}’s write is lost</fault>, although it is acknowledged: ${entryText(detail.entry)} counts as older than the earlier write ${entryText(written)}.`;
  return {
    ...done,
    text,
    assumes: ORDER_RULES,
    rule: undefined,
    title: 'A write is lost',
    weight: 'harm',
  };
}

function ofRead(at: AtResult<'read'>): Telling {
  const { who, scenario, past, world } = at;
  const { key, entry: result, answers } = at.detail;
  const quorum = answers.map(({ from }) => from);
  const write = newestBefore('write', who, key, past);
  const written = write?.detail.entry ?? null;
  const read = newestBefore('read', who, key, past);
  const counted = { type: 'Value', from: quorum };
  const also = written === null ? [] : [writeOf(written)];
  const focus = { chain: 0, effects: false, counted, key: 'Value', settled: { type: 'Write' } };
  const now = say`${who} reads ${entryText(result)}`;
  const isUnanimous = !answers.some(({ entry }) => isNewer(result, entry));
  const got = say`<now>${now}</now>${isUnanimous ? say` from ${listOf(quorum)}` : ''}`;
  if (write && isNewer(written, result)) {
    const [why, rule] = whyStale(write.detail.quorum, at);
    const text = joined([
      say`<fault>${now}</fault>, although <settled>the write of ${entryText(written)} is done</settled>.`,
      why,
    ]);
    return {
      text,
      title: 'A stale read',
      weight: 'harm',
      rule,
      focus: { ...focus, also, fault: counted },
    };
  }
  if (read?.detail.entry && isNewer(read.detail.entry, result)) {
    const { entry } = read.detail;
    const settled = say`${read.process} has already read ${entryText(entry)}`;
    const senders = read.detail.answers.map(({ from }) => from);
    const reply = { type: 'Value', from: senders, to: read.process, until: read.at };
    return {
      text: say`<settled>${settled}</settled>, yet <fault>${now}</fault>: ${listOf(quorum)} did not have the new value. Reads go back in time.`,
      title: 'New, then old',
      weight: 'harm',
      focus: { ...focus, also: [writeOf(entry), reply], settled: reply, fault: { ...counted, to: who } },
    };
  }
  const title = `${who} gets ${result === null ? 'nothing' : `v${result.version}`}`;
  const abandoned = result && tellAbandoned(result, past);
  if (abandoned) return { text: say`${got}. ${abandoned}`, title, weight: 'key', focus };
  const overlap = tellOverlap(who, at.detail, past);
  if (overlap) return { text: say`${got}. ${overlap}`, title: 'A read during a write', weight: 'key', focus };
  if (isUnanimous) return { text: say`${got}.`, title, focus };
  const { readQuorum = 0 } = stateIn(client, world(), who)?.setup ?? {};
  // A write from before the run has no client.
  const { writeQuorum = 0 } =
    (stateIn(client, world(), written?.writer ?? who) ?? stateIn(client, world(), who))?.setup ?? {};
  const replicas = replicasOf(scenario.processes).length;
  const mustMeet = readQuorum + writeQuorum > replicas && replicas === scenario.processes.length;
  if (!mustMeet || written === null || isNewer(result, written))
    return {
      text: say`The answers differ. The highest version wins, so <now>${now}</now>.`,
      rule: prefersAnswer,
      title,
      focus,
    };
  const settled = say`${written.writer} has acks from ${writeQuorum} of ${replicas} replicas`;
  const asked = say`${who} reads ${readQuorum} of ${replicas}`;
  return {
    text: say`<settled>${settled}</settled> and <now>${asked}</now>. Since ${writeQuorum}+${readQuorum}>${replicas}, the two sets overlap, and ${who} finds ${entryText(result)}.`,
    title,
    weight: 'key',
    assumes: [...QUORUM_RULES, ...VERSION_RULES, ...ORDER_RULES],
    focus: { ...focus, also },
  };
}

/** The reason, and the rule whose comparison shows it. */
function whyStale(
  written: readonly ProcessId[],
  { detail: { key, answers }, scenario, past }: AtResult<'read'>,
): readonly [text?: Words, rule?: Telling['rule']] {
  const shared = answers.find(({ from }) => written.includes(from));
  if (shared !== undefined) {
    const lost = lostEntry(past, shared.from, key, shared.entry);
    return lost
      ? [say`${shared.from} is in both quorums, but ${lossText(lost)}.`, lost.isOverwritten ? replaces : undefined]
      : [];
  }
  if ([...written, ...answers.map(({ from }) => from)].some(isStandIn))
    return ['A stand-in counted in place of a replica, so the two quorums do not overlap.'];
  const sizes = say`${written.length} and ${answers.length} among ${replicasOf(scenario.processes).length} replicas`;
  return [say`Quorums of ${sizes} are too small: they need not overlap.`, hasEnoughAnswers];
}

function ofDifference({ who, detail: { peer, nodes } }: AtStep<Detail<'differ'>>): Telling {
  if (nodes.includes(ROOT)) {
    const text = say`The root hashes of ${peer} and ${who} differ. ${who} sends those of the two halves.`;
    return { text, title: 'The roots differ' };
  }
  if (nodes.every(isLeaf)) {
    const text = say`${peer} and ${who} follow the hashes that differ, from the root down to ${nodes.length === 1 ? 'one leaf' : say`${nodes.length} leaves`}. They exchange only the keys there, not all their data.`;
    return { text, title: 'A leaf differs' };
  }
  if (nodes.length > 1)
    return { text: say`Both halves differ. ${who} sends all leaf hashes.`, title: 'Both halves differ' };
  const text = say`One half is equal and needs no more work. ${who} sends the leaf hashes of the other half.`;
  return { text, title: 'A half differs' };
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
