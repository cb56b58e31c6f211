/** The sentences of reads: at the tail, and with CRAQ at any server. */

import type { EventId, ProcessId, StepsOf, Telling, Trace, World } from '../../../core/sim/define.ts';
import { clientIn } from '../../common/retries.ts';
import { tailOf } from '../algorithm/configuration.ts';
import { type Command, pairText, type Query, type steps, stepsIn } from '../algorithm/messages.ts';
import { answerVersion, isClean, servesReads } from '../algorithm/reads.ts';
import { serverOf } from '../algorithm/server.ts';
import { inProcess, type ServerState } from '../algorithm/state.ts';
import { decidedChain } from './decided-chain.ts';

export function ofQuery({ process, detail: { key } }: Extract<StepsOf<typeof steps>, { name: 'query' }>): Telling {
  const now = 'asks the tail which version is committed';
  return {
    text: `${key} is dirty at ${process}: its newest write has no ack yet. So it ${now}.`,
    rule: isClean,
    title: `${process} asks the tail`,
    weight: 'key',
    phrases: { now },
    focus: { chain: 1, key: 'Query' },
  };
}

export function ofRead(
  { id, process, detail }: Extract<StepsOf<typeof steps>, { name: 'read' }>,
  world: World,
  past: Trace,
): Telling | undefined {
  const { key, version, served } = detail;
  const servers = world.processes.flatMap(({ snapshot, status }) => (status === 'up' && serverOf(snapshot)) || []);
  const state = servers.find(({ self }) => self.id === process);
  if (state === undefined || version === 0) return undefined;
  const update = state.objects.versions.get(key)?.get(version - 1);
  // A flaw can leave a gap among the versions.
  if (update?.version !== version) return undefined;
  const value = `${key}=${update.value ?? 'nothing'}`;
  const reply = { type: 'Reply', from: process };
  const focus = { chain: 1, key: 'Reply', settled: reply };
  const settled = `answers with ${value}`;
  if (!state.self.readsAnywhere)
    return {
      text:
        tailOf(decidedChain(world)) === process
          ? `Reads go to the tail. ${process} ${settled}.`
          : `${process} still acts as the tail and ${settled}.`,
      rule: servesReads,
      title: `${process} answers a read`,
      phrases: { settled },
      focus,
    };
  const dirty = inProcess(state).findLast((one) => one.key === key && one.version > version);
  if (served === 'tail' && dirty !== undefined && servers.every(({ acked }) => acked < dirty.seq))
    return {
      text: `${process} has the dirty ${pairText(dirty)}. It has asked the tail, which said that only version ${version} was committed. So it ${settled}.`,
      rule: answerVersion,
      title: 'An older version counts',
      phrases: { now: `version ${version} was committed`, settled },
      focus: { ...focus, chain: 3 },
    };
  if (served === 'tail')
    return {
      text: `${key} was dirty at ${process}, so it asked the tail. The tail said that version ${version} was committed, so ${process} ${settled}.`,
      rule: answerVersion,
      title: 'The tail has answered',
      phrases: { now: `version ${version} was committed`, settled },
      focus: { ...focus, chain: 3 },
    };
  if (update.seq > state.acked)
    return {
      text: `${process} ${settled}, although that version is dirty.`,
      rule: isClean,
      title: 'A dirty answer',
      phrases: { fault: settled },
      focus: { chain: 1, key: 'Reply', fault: reply },
    };
  // A query that was lost stays in `asking` after its client has gone elsewhere.
  const isOpen = (query: Query) => {
    const reader = clientIn(world, query.client);
    return query.key === key && reader?.current && reader.request === query.request && reader.tries === 1;
  };
  const isDirty = (other: ServerState) => inProcess(other).some((one) => one.key === key);
  const asker = servers.find((other) => other !== state && other.asking.some(isOpen) && isDirty(other));
  const client = asker?.asking.findLast(isOpen)?.client;
  if (asker !== undefined && client !== undefined) return ofBoth(id, process, asker, client, key, past);
  return {
    text: `${key} is clean at ${process}: it knows of no newer write. So it ${settled} at once.`,
    rule: isClean,
    title: `${process} answers at once`,
    weight: stepsIn('query', past, { latest: 1 }).length === 0 ? 'key' : 'turn',
    phrases: { settled },
    focus,
  };
}

/** One server answers at once, while another still waits for the tail on behalf of `client`. */
function ofBoth(
  read: EventId,
  clean: ProcessId,
  asker: ServerState,
  client: ProcessId,
  key: string,
  past: Trace,
): Telling {
  const dirty = asker.self.id;
  const tail = tailOf(asker.configuration);
  const reader = past.lanes[past.from(past.cause(read))];
  const [now, settled] = [`${dirty} must ask the tail`, `${clean} answers at once`];
  const since = stepsIn('query', past, { process: dirty, latest: 1 })[0]?.at;
  return {
    text: `${now}: it has a dirty ${key}, which may not be committed yet. ${settled}: its ${key} is clean.`,
    rule: isClean,
    title: 'Dirty and clean',
    weight: 'key',
    phrases: { now, settled },
    focus: {
      chain: 1,
      also: [
        // The two reads are independent, so they share their numbers.
        {
          type: 'Request',
          where: (_, from, to) => (from === client && to === dirty) || (from === reader && to === clean),
        },
        {
          type: ['Query', 'Reply'],
          since,
          where: (_, from, to) => (from === dirty && to === tail) || (from === clean && to === reader),
        },
      ],
      context: [
        { type: 'Update', from: dirty },
        { type: 'Ack', to: clean, where: ({ seq }: { seq: number }) => seq > asker.acked },
        { type: 'Request', to: dirty, where: (one: Command) => one.op !== 'read' && one.key === key },
      ],
      settled: { type: ['Request', 'Reply'], where: (_, from, to) => from === clean || to === clean },
      key: 'Query',
    },
  };
}
