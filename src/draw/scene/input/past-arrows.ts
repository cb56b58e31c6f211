/**
 * Handles a sentence's arrows whose messages are no longer in flight. They are drawn thin, and removed once outdated.
 */

import { group } from 'd3';
import { isCut } from '../../../core/sim/define/obstacles.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import { endsOf, triggeringMessage } from '../../../story/find-messages.ts';
import { aboutOf } from '../../../story/moments/about.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { isReplaced } from '../../../story/moments/outdated.ts';
import { isNotable } from '../../../story/notable.ts';
import { pairKey } from '../needs/space-needs.ts';
import type { FocusArrow } from './focus-arrows.ts';

/** The most arrows to keep at a crashed process. More would make it look active. */
const MAX_AT_CRASHED = 4;

/** Removes outdated arrows. Both directions of a link are removed together, so no reply is left without its request. */
export function withoutOutdated(
  arrows: readonly FocusArrow[],
  run: Simulation,
  moment: Moment,
  world: World,
): readonly FocusArrow[] {
  if (isReplaced(run, moment, world.at)) return renumbered(arrows.filter(isUnderWay));
  const gone =
    world.at > moment.at ? outdatedLinks(arrows, run, moment, world) : linksOfCrashed(arrows, run, moment, world);
  const stays = ({ from, to, weight }: FocusArrow) =>
    !gone.has(pairKey(from, to)) && (weight !== 'sibling' || world.at === moment.at);
  return renumbered(arrows.filter((arrow) => isUnderWay(arrow) || stays(arrow))).map((arrow) => ({
    ...arrow,
    isPast: !isUnderWay(arrow) && (arrow.message?.arrivesAt ?? Infinity) < world.at,
  }));
}

function isUnderWay({ message }: FocusArrow): boolean {
  return message?.fate === 'under way';
}

function renumbered(arrows: readonly FocusArrow[]): readonly FocusArrow[] {
  const steps = [...new Set(arrows.flatMap(({ step }) => step ?? []))];
  return arrows.map((arrow) => (arrow.step ? { ...arrow, step: steps.indexOf(arrow.step) + 1 } : arrow));
}

/**
 * The links to clear at the moment itself: those of a crashed process with too many arrows, unless the sentence is
 * about that process or those arrows.
 */
function linksOfCrashed(
  arrows: readonly FocusArrow[],
  run: Simulation,
  moment: Moment,
  world: World,
): ReadonlySet<string> {
  const named = aboutOf(run, moment).processes;
  const countAt = (id: string) => arrows.filter(({ from, to }) => id === from || id === to).length;
  const crashed = world.processes.filter(
    ({ id, status }) => status === 'crashed' && !named.includes(id) && countAt(id) > MAX_AT_CRASHED,
  );
  const links = group(arrows, ({ from, to }) => pairKey(from, to));
  const isDispensable = ({ from, to, weight, fate, tone }: FocusArrow) =>
    weight !== 'key' && fate === 'arrived' && !tone && crashed.some(({ id }) => id === from || id === to);
  return new Set([...links].flatMap(([key, onLink]) => (onLink.every(isDispensable) ? key : [])));
}

/**
 * The links to clear after the moment: those that a fault has hit or a newer message has used. A reply to one of the
 * arrows does not count as a newer message.
 */
function outdatedLinks(
  arrows: readonly FocusArrow[],
  run: Simulation,
  moment: Moment,
  world: World,
): ReadonlySet<string> {
  const { trace } = run;
  const isDown = (id: string) => world.processes.some((one) => one.id === id && one.status !== 'up');
  const hit = arrows.filter(
    ({ from, to, fate }) =>
      fate === 'arrived' && (isDown(from) || isDown(to) || isCut(world, from, to) || isCut(world, to, from)),
  );
  const taken = new Set(hit.map(({ from, to }) => pairKey(from, to)));
  const end = world.events;
  for (
    let send = trace.next('send', trace.countAt(moment.at), end);
    send < end;
    send = trace.next('send', send + 1, end)
  ) {
    if (!isNotable(run, send)) continue;
    const { from, to } = endsOf(trace, send);
    const request = triggeringMessage(trace, send);
    if (!arrows.some((one) => one.from === to && one.message?.send === request)) taken.add(pairKey(from, to));
  }
  return taken;
}
