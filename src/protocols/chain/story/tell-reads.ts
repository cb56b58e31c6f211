/** The sentences of reads: at the tail, and with CRAQ at any server. */
import { say } from '#say';
import type { AtArrival, AtStep, ProcessId, Telling } from '../../toolkit.ts';
import { tailOf } from '../algorithm/configuration.ts';
import { type Command, lastStep, pairText, type Read } from '../algorithm/messages.ts';
import { versionAt } from '../algorithm/objects.ts';
import { answerVersion, hasLease, isCaughtUp, isClean, readVersion, servesReads } from '../algorithm/reads.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import { inProcess, type ServerState } from '../algorithm/state.ts';
import { tellNoLease, tellUnready } from './obstacles.ts';
import { decidedChain, openQueries } from './onlooker.ts';

export function ofQuery({ who, detail }: AtStep<{ readonly key: string }>): Telling {
  const text = say`${detail.key} is dirty at ${who}: its newest write has no ack yet. So it <now>asks the tail which version is committed</now>.`;
  return {
    text,
    rule: isClean,
    title: `${who} asks the tail`,
    weight: 'key',
    focus: { chain: 1, key: 'Query' },
  };
}

/** A read that its server may not answer. */
export function ofWaitingRead({
  who,
  payload,
  world,
  decided,
  past,
  event,
}: AtArrival<{ client: ProcessId }>): Telling | undefined {
  const rule = [isCaughtUp, hasLease].find((one) => decided<unknown, boolean>(one)?.result === false);
  const state = rule && serverIn(world(), who);
  const reason = state && (rule === hasLease ? tellNoLease : tellUnready)(state, world());
  if (!reason) return undefined;
  // After a pause, a server finds requests that another has answered meanwhile.
  const sentAt = past.at(past.cause(event.id));
  if (past.operations.some((one) => one.client === payload.client && (one.return ?? 0) > sentAt)) return undefined;
  const text = say`A read of ${payload.client} <fault>must wait</fault> for a retry, because ${who} ignores it. ${reason}`;
  return { text, rule, title: `${who} ignores a read`, why: reason, focus: { chain: 1 } };
}

export function ofRead(at: AtStep<Read>): Telling | undefined {
  const { who, past, world, decided } = at;
  const { key, version, served } = at.detail;
  const servers = world().processes.flatMap(({ snapshot, status }) => (status === 'up' && serverOf(snapshot)) || []);
  const state = servers.find(({ self }) => self.id === who);
  const update = state && versionAt(state.objects, key, version);
  // A flaw can leave a gap among the versions.
  if (state === undefined || update?.version !== version) return undefined;
  const reply = { type: 'Reply', from: who };
  const focus = { chain: 1, key: 'Reply', settled: reply };
  const settled = say`answers with ${pairText(update)}`;
  if (!state.self.readsAnywhere) {
    const isTail = tailOf(decidedChain(world())) === who;
    const text = isTail
      ? say`Reads go to the tail. ${who} <settled>${settled}</settled>.`
      : say`${who} still acts as the tail and <settled>${settled}</settled>.`;
    return {
      text,
      assumes: [servesReads],
      plain: say`${who} ${settled}.`,
      rule: servesReads,
      title: `${who} answers a read`,
      focus,
    };
  }
  if (served === 'tail') {
    const now = say`version ${version} was committed`;
    const asked = {
      rule: answerVersion,
      assumes: [isClean, readVersion],
      focus: { ...focus, chain: 3 },
    };
    const dirty = inProcess(state).findLast((one) => one.key === key && one.version > version);
    if (dirty !== undefined && servers.every(({ acked }) => acked < dirty.seq)) {
      const text = say`${who} has the dirty ${pairText(dirty)}. It has asked the tail, which said that only <now>${now}</now>. So it <settled>${settled}</settled>.`;
      return { ...asked, text, title: 'An older version counts' };
    }
    const text = say`${key} was dirty at ${who}, so it asked the tail. The tail said that <now>${now}</now>, so ${who} <settled>${settled}</settled>.`;
    return { ...asked, text, title: 'The tail has answered' };
  }
  if (decided(isClean)?.departs)
    return {
      text: say`${who} <fault>${settled}</fault>, although that version is dirty.`,
      rule: isClean,
      title: 'A dirty answer',
      despite: [isClean],
      focus: { chain: 1, key: 'Reply', fault: reply },
    };
  for (const other of servers.filter((one) => one !== state && inProcess(one).some((dirty) => dirty.key === key))) {
    const query = openQueries(other, world()).findLast((one) => one.key === key);
    if (query !== undefined) return ofBoth(at, other, query.client);
  }
  return {
    text: say`${key} is clean at ${who}: it knows of no newer write. So it <settled>${settled}</settled> at once.`,
    rule: isClean,
    title: `${who} answers at once`,
    weight: lastStep('query', past) ? 'turn' : 'key',
    focus,
  };
}

/** One server answers at once, while another still waits for the tail on behalf of `client`. */
function ofBoth({ who, event, past, detail: { key } }: AtStep<Read>, asker: ServerState, client: ProcessId): Telling {
  const dirty = asker.self.id;
  const tail = tailOf(asker.configuration);
  const reader = past.lanes[past.from(past.cause(event.id))];
  const since = lastStep('query', past, ({ process }) => process === dirty)?.at;
  return {
    text: say`<now>${dirty} must ask the tail</now>: it has a dirty ${key}, which may not be committed yet. <settled>${who} answers at once</settled>: its ${key} is clean.`,
    rule: isClean,
    title: 'Dirty and clean',
    weight: 'key',
    focus: {
      chain: 1,
      also: [
        // The two reads are independent, so they share their numbers.
        {
          type: 'Request',
          where: (_, from, to) => (from === client && to === dirty) || (from === reader && to === who),
        },
        {
          type: ['Query', 'Reply'],
          since,
          where: (_, from, to) => (from === dirty && to === tail) || (from === who && to === reader),
        },
      ],
      context: [
        { type: 'Update', from: dirty },
        { type: 'Ack', to: who, where: ({ seq }: { seq: number }) => seq > asker.acked },
        { type: 'Request', to: dirty, where: (one: Command) => one.op !== 'read' && one.key === key },
      ],
      settled: { type: ['Request', 'Reply'], where: (_, from, to) => from === who || to === who },
      key: 'Query',
    },
  };
}
