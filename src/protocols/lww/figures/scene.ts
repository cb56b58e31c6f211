/** Each client above its replica: the replica's clock, and which write the timestamps keep. */

import {
  type EventId,
  type ProcessState,
  type RunSoFar,
  stateOf,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import { type Card, type Cell, cardsOf, clientCard, type Row, type Scene } from '../../../draw/scene/parts.ts';
import { messageAt, stepsIn, type Version } from '../algorithm/messages.ts';
import { type Replica, replica, timestampText } from '../algorithm/replica.ts';
import { type Accepted, happenedBefore, LOOKED_AT, wasCutOff } from '../story/losses.ts';

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const writes = stepsIn('accept', trace, { latest: LOOKED_AT });
  return {
    layout: { rows: [scenario.clients, scenario.processes] },
    cards: cardsOf(world, (process) => {
      const state = stateOf(replica, process.snapshot);
      return state === undefined
        ? { ...clientCard(process, trace), idle: !scenario.workload.some(({ client }) => client === process.id) }
        : replicaCard(state, process, writes, trace);
    }),
  };
}

/** A value travels with its timestamp. A time of day is too long for an arrow. */
export function sceneCaption(send: EventId, { scenario, trace }: RunSoFar): string | undefined {
  const message = messageAt(trace, send);
  if (message?.type === 'Request' && message.payload.op === 'write')
    return `write ${message.payload.key}=${message.payload.value}`;
  if (scenario.options.stamps === 'hybrid' || scenario.flaws.includes('wall-clock-stamps')) return undefined;
  const [only, other] = message?.type === 'Spread' ? message.payload.versions : [];
  return only === undefined || other !== undefined ? undefined : `${only.key}=${only.value}, t=${only.stamp.time}`;
}

/** It shows the key that was written last. */
function replicaCard(state: Replica, { id, clock }: ProcessState, writes: readonly Accepted[], trace: Trace): Card {
  const key = writes.at(-1)?.detail.key ?? '';
  const discard = stepsIn('discard', trace, { process: id, latest: 1 }).find(({ detail }) => detail.key === key);
  const find = (write: string | undefined) => writes.findLast(({ detail }) => detail.write === write);
  const [winner, loser] = [find(discard?.detail.winner), find(discard?.detail.loser)];
  const isLost = winner !== undefined && loser !== undefined && !happenedBefore(loser, winner, trace);
  const cellsOf = (version: Version | undefined, style: Cell['style']): readonly Cell[] =>
    version === undefined
      ? []
      : [
          { text: `${key}=${version.value}`, color: style === 'solid' ? 'green' : isLost ? 'fault' : 'grey', style },
          { text: `t=${timestampText(state, version.stamp.time)}` },
        ];
  const clockRow: Row = state.flaws.includes('wall-clock-stamps')
    ? { label: 'time of day', value: `t=${timestampText(state, clock.reading)}` }
    : {
        label: state.options.stamps === 'hybrid' ? 'hybrid clock' : 'Lamport clock',
        value: `t=${timestampText(state, state.seen)}`,
      };
  const note = isLost && loser.process === id ? noteOf(winner, loser) : undefined;
  return {
    role: note && winner && wasCutOff(winner, id, trace) ? 'was cut off' : '',
    tone: note === undefined ? 'following' : 'fault',
    rows: [
      clockRow,
      { label: 'keeps', cells: cellsOf(state.store.get(key), 'solid') },
      { label: 'discards', cells: cellsOf(loser?.detail, 'struck') },
    ],
    note,
  };
}

function noteOf(winner: Accepted, loser: Accepted): string {
  const { key, value, stamp } = loser.detail;
  if (stamp.time === winner.detail.stamp.time) return `${key}=${value} is lost: the higher replica wins a tie`;
  if (loser.id < winner.id) return `${key}=${value} is lost to a concurrent write`;
  return `${key}=${value} came later, but is lost`;
}
