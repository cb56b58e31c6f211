/** Tells which snapshot was lost or late, and how old the picture is because of it. */

import { count, inMs, joined } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import { hasJustResumed } from '../../common/past-events.ts';
import { detailOf, messageAt, stepsIn } from '../algorithm/messages.ts';
import { player as playerProcess } from '../algorithm/player.ts';
import { server } from '../algorithm/server.ts';
import { followed } from '../figures/plot.ts';
import { OLD, stallTime } from './work.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'send' && event.type === 'Input') return ofFreeze(event, world(), past);
  if (event.kind !== 'lost' && event.kind !== 'step') return undefined;
  const player = (event.kind === 'lost' ? past.lanes[past.to(event.id)] : event.process) ?? '';
  const jump = ofJumpBack(event, player, past, scenario);
  if (jump || player !== followed(scenario)) return jump;
  if (event.kind === 'step') return ofDropped(event, player, past) ?? ofShown(event, player, world, past);
  const message = messageAt(past, past.cause(event.id));
  if (message?.type !== 'Snapshot' || event.reason === 'crashed') return undefined;
  const lost = `${past.copy(event.id) > 1 ? 'A copy of snapshot' : 'Snapshot'} ${message.payload.number} is lost`;
  return { title: 'A snapshot is lost', text: `${lost} on its way to ${player}.`, phrases: { fault: lost } };
}

/** No event marks a picture that stands still, so it is told at the player's first input after the game has stalled. */
function ofFreeze(event: TraceEvent, world: World, past: Trace): Telling | undefined {
  const { process = '', at } = event;
  const [last] = stepsIn('show', past, { process, latest: 1 });
  const state = stateIn(playerProcess, world, process);
  if (last === undefined || state?.shown !== last.detail.number) return undefined;
  const overdue = at - last.at - stallTime(world);
  if (overdue < 0 || overdue >= state.options.inputs) return undefined;
  const text = `The picture of ${process} has stood still at snapshot ${state.shown} for ${inMs(at - last.at, 0)}.`;
  return { title: `${process} is frozen`, text: joined([text, tellObstacles(world, process, [state.server])]) };
}

function ofJumpBack(event: TraceEvent, player: ProcessId, past: Trace, { flaws }: Scenario): Telling | undefined {
  const number = flaws.includes('show-what-arrives') ? detailOf('show', event)?.number : undefined;
  if (number === undefined) return undefined;
  const [before] = stepsIn('show', past, { process: player, events: event.id, latest: 1 });
  if (before === undefined || before.detail.number <= number || past.next('restart', before.id) < past.length)
    return undefined;
  return {
    title: 'The picture jumps back',
    text: `Snapshot ${number} arrives after snapshot ${before.detail.number}. ${player} shows it anyway, so its picture jumps back in time.`,
    phrases: { fault: 'jumps back in time' },
    weight: 'harm',
  };
}

function ofDropped(event: TraceEvent, player: ProcessId, past: Trace): Telling | undefined {
  const late = detailOf('late', event);
  if (late === undefined) return undefined;
  const [shown = event] = stepsIn('show', past, { process: player, latest: 1 });
  const isNewer = past.cause(past.cause(event.id)) > past.cause(past.cause(shown.id));
  if (isNewer && late.number <= late.shown)
    return {
      title: 'Numbers start again',
      text: `Without its disk, the server counts from 1 again. ${player} has seen snapshot ${late.shown}, so it takes the new snapshot ${late.number} for an old one.`,
      weight: 'harm',
    };
  if (late.number === late.shown)
    return {
      title: 'The same number',
      text: `${player} already shows a snapshot ${late.number}, so it drops this one.`,
    };
  if (late.number > late.shown)
    return {
      title: 'Waiting in vain',
      text: `${player} drops snapshot ${late.number}, because it still waits for snapshot ${late.shown + 1}.${past.streams ? '' : ' UDP never sends a snapshot again, and the picture stands still.'}`,
      phrases: { fault: `drops snapshot ${late.number}` },
      weight: 'harm',
    };
  return {
    title: 'A late snapshot',
    text: `Snapshot ${late.number} reaches ${player} after snapshot ${late.shown}. It is old by now, so ${player} drops it.`,
    phrases: { fault: `Snapshot ${late.number}`, now: `snapshot ${late.shown}` },
    weight: 'key',
  };
}

function ofShown(event: TraceEvent, player: ProcessId, world: () => World, past: Trace): Telling | undefined {
  const shown = detailOf('show', event);
  if (shown === undefined) return undefined;
  const { number, missed } = shown;
  const burst = stepsIn('show', past, { process: player, since: event.at }).filter(({ at }) => at === event.at);
  if (hasJustResumed(past, event.process))
    return {
      title: `${player} reads its inbox`,
      text: `${player} runs through the snapshots that came during its pause, and shows snapshot ${number}.`,
    };
  if (past.streams && burst.length > 1) {
    const waited = `${count(burst.length - 1, 'newer snapshot')} had to wait`;
    return {
      title: `${burst.length - 1} held up`,
      text: `A stream like TCP keeps the order, so ${waited} for snapshot ${burst[0]?.detail.number}. The picture of ${player} fell behind.`,
      phrases: { fault: waited },
      weight: burst.length > 2 ? 'harm' : 'key',
    };
  }
  const newest = statesIn(server, world())[0]?.number ?? 0;
  // A picture that has jumped back skips snapshots that it has shown.
  const hasSeenGap = () =>
    stepsIn('show', past, { process: player, events: event.id, latest: 2 * OLD }).some(
      ({ detail }) => detail.number >= number - missed,
    );
  if (missed > 0 && newest - number < OLD && !hasSeenGap()) {
    const gap = `misses ${missed === 1 ? `snapshot ${number - 1}` : count(missed, 'snapshot')}`;
    return {
      title: 'Skipping ahead',
      text: `${player} ${gap} and does not ask again. Snapshot ${number} holds the whole game, so the picture catches up at once.`,
      phrases: { fault: gap, now: `Snapshot ${number}` },
      weight: 'key',
    };
  }
  if (newest - number >= OLD)
    return {
      title: 'An old picture',
      text: `${player} sees snapshot ${number}, but the server is at ${newest}: the picture is ${count(newest - number, 'tick')} old.`,
    };
  if (number !== 1 || world().processes[0]?.status !== 'up') return undefined;
  return {
    title: 'Snapshots flow',
    text: 'The server sends each player a snapshot of the whole game, many times a second.',
  };
}
