/** Tells which snapshot was lost or late, and how old the picture is because of it. */

import { say, type Words } from '#say';
import { hasJustResumed } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, FoundStep, Telling, Trace } from '../../toolkit.ts';
import { count, inMs, joined, narration, stateIn, statesIn, whySilent } from '../../toolkit.ts';
import { type messages, payloadAt, type steps, stepsIn } from '../algorithm/messages.ts';
import { isNewer, player } from '../algorithm/player.ts';
import { keepsNumber, server } from '../algorithm/server.ts';
import { followed, OLD, stallTime } from './pictures.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: { late: ofDropped, show: (at) => ofJumpBack(at) ?? ofShown(at) },
  events: { lost: ofLoss, send: ofFreeze },
});

function ofLoss({ event, past, scenario }: AtEvent<'lost'>): Telling | undefined {
  const to = past.lanes[past.to(event.id)];
  const snapshot = payloadAt('Snapshot', past, past.cause(event.id));
  if (snapshot === undefined || to !== followed(scenario) || event.reason === 'crashed') return undefined;
  const lost = say`${past.copy(event.id) > 1 ? say`A copy of snapshot` : 'Snapshot'} ${snapshot.number} is lost`;
  return { title: 'A snapshot is lost', text: say`<fault>${lost}</fault> on its way to ${to}.` };
}

/** No event marks a picture that stands still, so it is told at the player's first input after the game has stalled. */
function ofFreeze(at: AtEvent<'send'>): Telling | undefined {
  const { who, event, world, past } = at;
  if (event.type !== 'Input') return undefined;
  const [last] = stepsIn('show', past, { process: who, latest: 1 });
  const state = stateIn(player, world(), who);
  if (last === undefined || state?.shown !== last.detail.number) return undefined;
  const overdue = event.at - last.at - stallTime(world());
  if (overdue < 0 || overdue >= state.options.inputs) return undefined;
  const text = say`The picture of ${who} has stood still at snapshot ${state.shown} for ${inMs(event.at - last.at, 0)}.`;
  const reason = whySilent(at, [state.server], 'message');
  const cause = reason?.blames.length ? reason.why : tellLostNext(past, last);
  return { ...reason, title: `${who} is frozen`, text: joined([text, cause]) };
}

/** Losses have moments only for the followed player, so the freeze of another would have no cause. */
function tellLostNext(past: Trace, shown: FoundStep<{ readonly number: number }>): Words | undefined {
  const next = shown.detail.number + 1;
  const sent = past.cause(past.cause(shown.id));
  for (let id = past.next('lost', Math.max(0, sent)); id < past.length; id = past.next('lost', id + 1))
    if (past.lanes[past.to(id)] === shown.process && payloadAt('Snapshot', past, past.cause(id))?.number === next)
      return say`Snapshot ${next} was lost.`;
  return undefined;
}

function ofJumpBack({ who, past, decided, detail }: AtStep<{ readonly number: number }>): Telling | undefined {
  const before = stepsIn('show', past, { process: who, latest: 2 }).at(-2)?.detail.number ?? 0;
  // After a restart the screen is empty.
  if (before <= detail.number || decided(isNewer)?.facts.shown !== before) return undefined;
  return {
    title: 'The picture jumps back',
    despite: [isNewer],
    text: say`Snapshot ${detail.number} arrives after snapshot ${before}. ${who} shows it anyway, so its picture <fault>jumps back in time</fault>.`,
    weight: 'harm',
    rule: isNewer,
  };
}

function ofDropped(at: AtStep<{ readonly number: number; readonly shown: number }>): Telling | undefined {
  const { who, event, past, scenario, decided } = at;
  const { number, shown } = at.detail;
  if (who !== followed(scenario)) return undefined;
  if (decided(isNewer)?.departs)
    return {
      title: 'Waiting in vain',
      plain: say`${who} drops snapshot ${number}, although it has seen nothing newer.`,
      text: say`${who} <fault>drops snapshot ${number}</fault>, because it still waits for snapshot ${shown + 1}.${past.streams ? '' : say` UDP never sends a snapshot again, and the picture stands still.`}`,
      weight: 'harm',
      rule: isNewer,
    };
  const [last = event] = stepsIn('show', past, { process: who, latest: 1 });
  const wasSentLater = past.cause(past.cause(event.id)) > past.cause(past.cause(last.id));
  if (wasSentLater)
    return {
      title: 'Numbers start again',
      assumes: [keepsNumber],
      plain: say`Since its restart, the server counts from 1 again. ${who} has seen snapshot ${shown}, so it drops the new snapshot ${number}.`,
      text: say`Without its disk, the server counts from 1 again. ${who} has seen snapshot ${shown}, so it takes the new snapshot ${number} for an old one.`,
      weight: 'harm',
      rule: isNewer,
    };
  if (number === shown) return undefined;
  return {
    title: 'A late snapshot',
    text: say`<now>Snapshot ${number}</now> reaches ${who} after snapshot ${shown}. It is old by now, so ${who} <fault>drops it</fault>.`,
    weight: 'key',
    rule: isNewer,
  };
}

function ofShown(at: AtStep<{ readonly number: number; readonly missed: number }>): Telling | undefined {
  const { who, event, past, scenario, world } = at;
  const { number, missed } = at.detail;
  if (who !== followed(scenario) || hasJustResumed(past, who)) return undefined;
  const burst = stepsIn('show', past, { process: who, since: event.at }).filter((one) => one.at === event.at);
  if (past.streams && burst.length > 1) {
    const waited = say`${count(burst.length - 1, 'newer snapshot')} had to wait`;
    return {
      title: `${burst.length - 1} held up`,
      text: say`A stream like TCP keeps the order, so <fault>${waited}</fault> for snapshot ${burst[0]?.detail.number}. The picture of ${who} fell behind.`,
      weight: burst.length > 2 ? 'harm' : 'key',
    };
  }
  const newest = statesIn(server, world())[0]?.number ?? 0;
  if (newest - number >= OLD)
    return {
      title: 'An old picture',
      text: say`${who} sees snapshot ${number}, but the server is at ${newest}: the picture is ${count(newest - number, 'tick')} old.`,
    };
  if (missed > 0) {
    const gap = say`skips ${missed === 1 ? say`snapshot ${number - 1}` : count(missed, 'snapshot')}`;
    return {
      title: 'Skipping ahead',
      text: say`${who} <fault>${gap}</fault> and does not ask again. <now>Snapshot ${number}</now> holds the whole game, so the picture catches up at once.`,
      weight: 'key',
      rule: isNewer,
    };
  }
  if (number !== 1 || world().processes[0]?.status !== 'up') return undefined;
  return {
    title: 'Snapshots flow',
    text: 'The server sends each player a snapshot of the whole game, many times a second.',
  };
}
