/** Each client above its replica: the replica's clock, and which write the timestamps keep. */

import type { Card, Cell, EventId, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, roundedLength, stateOf, timeText } from '../../toolkit.ts';
import { compareTimes, isLater, lastStep, messageAt, type Version } from '../algorithm/messages.ts';
import { type Replica, replica, seenBy } from '../algorithm/replica.ts';
import { isHybrid, leadOf, NOTABLE_LEAD } from '../story/lead.ts';
import {
  type Accepted,
  acceptOf,
  clockOf,
  happenedBefore,
  timestampText,
  wasCutOff,
  writeText,
} from '../story/stamps.ts';

/** A higher timestamp, such as a time of day, is too long for an arrow. */
const MAX_CAPTIONED = 9_999;

export function scene(world: World, run: RunSoFar): Scene {
  const { scenario, trace } = run;
  return {
    layout: { rows: [scenario.clients, scenario.processes] },
    cards: cardsOf(world, (process) => {
      const state = stateOf(replica, process.snapshot);
      return state === undefined
        ? { ...clientCard(process, trace), idle: !scenario.workload.some(({ client }) => client === process.id) }
        : replicaCard(state, process, run);
    }),
  };
}

/** A value travels with its timestamp. */
export function sceneCaption(send: EventId, run: RunSoFar): string | undefined {
  const message = messageAt(run.trace, send);
  if (message?.type === 'Request' && message.payload.op === 'write')
    return `write ${message.payload.key}=${message.payload.value}`;
  const [only, other] = message?.type === 'Spread' ? message.payload.versions : [];
  if (only === undefined || other !== undefined || isHybrid(run) || only.stamp.time > MAX_CAPTIONED) return undefined;
  return `${only.key}=${only.value}, t=${only.stamp.time}`;
}

/** It shows the key that was written last. */
function replicaCard(state: Replica, { id, clock }: ProcessState, run: RunSoFar): Card {
  const { scenario, trace } = run;
  const latest = lastStep('accept', trace);
  const key = latest?.detail.key ?? '';
  const kept = state.store.get(key);
  const label = clockOf(state);
  const discard = lastStep('discard', trace, ({ process }) => process === id)?.detail;
  const [winner, loser] =
    discard?.key === key ? [discard.winner, discard.loser].map((one) => acceptOf(one, trace)) : [];
  const isLost = winner !== undefined && loser !== undefined && !happenedBefore(loser, winner, trace);
  const cellsOf = (version: Version | undefined, style: Cell['style']): readonly Cell[] =>
    version === undefined
      ? []
      : [
          { text: `${key}=${version.value}`, color: style === 'solid' ? 'green' : isLost ? 'fault' : 'grey', style },
          ...(isHybrid(run) ? [] : [{ text: timestampText(state, version.stamp) }]),
        ];
  const note = isLost && loser.process === id ? noteOf(winner, loser) : undefined;
  return {
    role: note && winner && wasCutOff(winner, id, scenario) ? 'was cut off' : '',
    tone: note === undefined ? 'following' : 'fault',
    rows: [
      ...(label === 'Lamport clock' ? [] : [{ label: 'time of day', value: `t=${timeText(clock.reading)}` }]),
      ...(label === 'time of day'
        ? []
        : [{ label, value: timestampText(state, { ...seenBy(state), time: state.seen }) }]),
      { label: 'keeps', cells: cellsOf(kept, 'solid') },
      // A hybrid timestamp is too long to stand beside its value.
      ...(isHybrid(run) ? [{ label: 'with', value: kept ? timestampText(state, kept.stamp) : '–' }] : []),
      { label: 'discards', cells: cellsOf(loser?.detail, 'struck') },
    ],
    note: note ?? (latest?.process === id ? leadNote(latest, run) : undefined),
  };
}

function leadNote({ detail, at }: Accepted, run: RunSoFar): string | undefined {
  const lead = leadOf(detail.stamp.time, at, run);
  return lead < NOTABLE_LEAD ? undefined : `${writeText(detail)} was stamped ${roundedLength(lead)} ahead`;
}

function noteOf(winner: Accepted, loser: Accepted): string {
  const { key, value, stamp } = loser.detail;
  if (compareTimes(stamp, winner.detail.stamp) === 0 && isLater(winner.detail.stamp, stamp))
    return `${key}=${value} is lost: the higher replica wins a tie`;
  if (loser.id < winner.id) return `${key}=${value} is lost to a concurrent write`;
  return `${key}=${value} came later, but is lost`;
}
