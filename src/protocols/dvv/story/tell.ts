/** The sentence of the moment: which values a write replaces, and which stay as its siblings. */
import { say, type Words } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import { wipedAt } from '../../common/past-events.ts';
import type { AtStep, FoundMessage, FoundStep, MessageQuery, Telling } from '../../toolkit.ts';
import { narration, partitionedLinks } from '../../toolkit.ts';
import {
  type Basis,
  type Get,
  lastReceived,
  lastSent,
  lastStep,
  type messages,
  type Put,
  payloadAt,
  type StateDetail,
  type steps,
  type Version,
  valuesText,
} from '../algorithm/messages.ts';
import { countsByReplica, keepsDot, nextDot, replaces, usesContext, vectorPerValue } from '../algorithm/schemes.ts';
import { tellClient } from './work.ts';

/** The latest writes that a moment draws. */
const MAX_DRAWN = 3;

const CAUSES = [
  [keepsDot, say`without a dot the new vector covers the old one`],
  [vectorPerValue, say`one vector cannot tell which values were seen`],
  [countsByReplica, say`the client’s counter is now higher`],
  [usesContext, say`the write is stored as if nothing was seen`],
] as const;

type At = AtStep<StateDetail>;

export const tell = narration<typeof messages, typeof steps>({
  steps: { state: (at) => ({ get: ofRead, put: ofWrite, merge: ofMerge })[at.detail.because](at) },
  events: {
    step: tellClient,
    timer: tellClient,
  },
});

function ofRead({ who, detail: { key, siblings } }: At): Telling {
  const now = say`returns ${valuesText(siblings, `${key}=`) || 'nothing'}`;
  return {
    text: say`${who} <now>${now}</now>, with a version vector that records which writes the reader has seen.`,
    assumes: [nextDot],
    plain: say`${who} ${now}.`,
    title: `Read: ${valuesText(siblings) || 'nothing'}`,
    focus: { chain: 1, key: 'Answer' },
  };
}

function ofMerge(at: At): Telling {
  const { who, past } = at;
  const { key, siblings, arrived, stamps } = at.detail;
  const before = siblingsBefore(at);
  const isNew = siblings.some(({ id }) => !arrived.includes(id)) && siblings.some((one) => !has(before, one.id));
  const hadSeenSibling = ({ detail: { id, basis } }: FoundStep<Basis>) =>
    has(siblings, id) && basis[stamps]?.some((one) => has(siblings, one)) === true;
  if (!isNew || lastStep('basis', past, hadSeenSibling))
    return {
      text: say`${who} syncs with another replica and has ${valuesText(siblings) || 'nothing'} for ${key}.`,
      title: `${who} syncs`,
      despite: [replaces],
      weight: 'detail',
      focus: { chain: 1 },
    };
  const cause = wereParted(at)
    ? say`Both sides of a partition accepted a write`
    : say`No writer had seen another’s value`;
  return {
    text: say`${cause}. ${who} syncs, finds <now>concurrent writes</now>, and <settled>keeps ${valuesText(siblings, `${key}=`)} as siblings</settled>, for a client to merge.`,
    title: 'Concurrent writes meet',
    assumes: [replaces],
    weight: 'key',
    rule: comparison(at, false),
    focus: { chain: 1, also: writesOf(siblings) },
  };
}

/** Whether a partition separated the replicas of the first two siblings when each was stored. */
function wereParted({ detail: { siblings }, scenario, past }: At): boolean {
  const [one, other] = siblings
    .slice(0, 2)
    .map(({ id }) => lastStep('state', past, ({ detail }) => detail.because === 'put' && detail.arrived[0] === id));
  if (one === undefined || other === undefined) return false;
  const links = [`${one.process}-${other.process}`, `${other.process}-${one.process}`];
  return [one, other].every(({ at }) => links.some((link) => partitionedLinks(scenario, at).has(link)));
}

function ofWrite(at: At): Telling | undefined {
  const { who, scenario, past, event } = at;
  const { key, siblings, arrived, stamps } = at.detail;
  const write = lastStep('basis', past, ({ detail }) => detail.id === arrived[0]);
  if (write === undefined) return undefined;
  const { process: client, detail } = write;
  const value = `${key}=${detail.value}`;
  const named = (versions: readonly Version[]): string => valuesText(versions, `${key}=`);
  const kept = siblings.filter(({ id }) => id !== detail.id);
  const gone = siblingsBefore(at).filter(({ id }) => !has(siblings, id));
  const wasSeen = ({ id }: Version): boolean => detail.basis[stamps]?.includes(id) === true;
  const request = payloadAt('Put', past, past.cause(event.id))?.request ?? 0;
  const answer = { type: 'Answer', to: client, where: (one: Get) => one.key === key && one.request < request };
  const focus = {
    chain: 1,
    effects: false,
    also: [...writesOf([...gone, ...kept].filter((one) => !wasSeen(one))), answer],
  };
  const shared = { focus, rule: comparison(at, kept.length === 0), despite: [replaces, nextDot] };
  const lost = named(gone.filter((one) => !wasSeen(one)));
  const stale = named(kept.filter(wasSeen));
  if (lost !== '' || stale !== '') {
    const fault = lost === '' ? say`keeps ${stale}: a false conflict` : say`discards ${lost}: a lost write`;
    const cause = lost === '' ? say`had seen ${stale}` : say`had not seen ${lost}`;
    const text = say`${client} ${cause} when it wrote ${value}. But ${whyWrong(at)}${who} <fault>${fault}</fault>.`;
    return {
      ...shared,
      text,
      title: lost === '' ? 'A false conflict' : 'A write is lost',
      weight: 'harm',
    };
  }
  if (gone.length === 0 && kept.length === 0) {
    const dot = siblings[0]?.dot;
    const text = say`<now>${client} writes ${value}</now>. ${who} stores it${dot ? say` as its write #${dot.count}. This id is called a dot` : ''}.`;
    return { text, title: `${value} is stored`, despite: [nextDot], focus: { chain: 1 } };
  }
  const now = say`${value} replaces ${named(gone)}`;
  if (kept.length === 0) {
    const text = say`${client} had seen ${named(gone)}, so its write <now>${now}</now>.`;
    return { ...shared, text, title: `Only ${value} remains` };
  }
  const settled = say`keeps ${named(siblings)} as concurrent siblings`;
  const concurrent = { ...shared, assumes: [replaces] };
  const unseen = [value, named(gone)].includes(named(kept)) ? say`the other ${named(kept)}` : named(kept);
  if (gone.length === 0) {
    const isAnswer = ({ to, payload }: FoundMessage<Get>) => to === client && answer.where(payload);
    const isMissed = lastSent('Answer', past, isAnswer)?.send !== lastReceived('Answer', past, isAnswer)?.send;
    const text = say`${isMissed ? say`A reply did not arrive. ` : ''}${client} writes ${value} without having seen ${unseen}. So ${who} <settled>${settled}</settled>.`;
    return { ...concurrent, text, title: `${value} joins ${named(kept)}`, weight: 'key' };
  }
  if (kept.length > MAX_DRAWN && stamps === 'dotted' && scenario.clients.length > scenario.processes.length)
    return ofManySiblings(at);
  return {
    ...concurrent,
    text: say`${client} had seen ${named(gone)}${dotOf(gone)}, but not ${unseen}${dotOf(kept)}. So <now>${now}</now>, and ${who} <settled>${settled}</settled>.`,
    title: now,
    weight: 'key',
  };
}

function ofManySiblings({ who, detail, scenario: { clients, processes } }: At): Telling {
  const settled = say`only ${processes.length} counters, one for each replica`;
  return {
    text: say`There are ${clients.length} clients, and ${who} keeps ${detail.siblings.length} concurrent values. Yet the vector of each value has <settled>${settled}</settled>.`,
    title: 'Vectors stay short',
    assumes: [replaces],
    weight: 'key',
    focus: { chain: 1, effects: false },
  };
}

/** The rule, if dots answer the clients and its last comparison has the result that the sentence speaks of. */
function comparison({ detail, decided }: At, isReplaced: boolean): Telling['rule'] {
  return detail.stamps === 'dotted' && decided(replaces)?.result === isReplaced ? replaces : undefined;
}

/** Names the cause only if nothing else can be to blame. */
function whyWrong({ scenario, decided, departed }: At): Words {
  if (departed(replaces) || departed(nextDot)) return '';
  const [cause, other] = CAUSES.filter(([rule]) => decided(rule)?.departs);
  return cause && other === undefined && !hasWipe(scenario.faults) ? say`${cause[1]}, so ` : '';
}

function siblingsBefore({ who, detail: { key }, event, scenario, past }: At): readonly Version[] {
  const last = lastStep(
    'state',
    past,
    ({ id, process, detail }) => id < event.id && process === who && detail.key === key,
  );
  return last && last.at >= wipedAt({ scenario, trace: past }, who) ? last.detail.siblings : [];
}

function dotOf(versions: readonly Version[]): Words {
  const dot = versions.length === 1 ? versions[0]?.dot : undefined;
  return dot ? say` (write #${dot.count})` : '';
}

function has(versions: readonly Version[], id: string): boolean {
  return versions.some((one) => one.id === id);
}

function writesOf(versions: readonly Version[]): readonly MessageQuery[] {
  return versions.slice(-MAX_DRAWN).map(({ id }) => ({ type: 'Put', where: (put: Put) => put.id === id }));
}
