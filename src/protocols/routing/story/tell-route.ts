/** The sentence for a change of a routing table: its cause, then the new route. */
import { say, type Words } from '#say';
import type { AtStep, Telling } from '../../toolkit.ts';
import { hopsText, lastReceived, pathText, type RouteChange } from '../algorithm/messages.ts';
import { destinationOf } from '../algorithm/state.ts';
import { acceptsPath, isBetter, isReachable } from '../algorithm/table.ts';
import { isInLoop, networkOf } from './network.ts';

type AtChange = AtStep<RouteChange>;

export function tellRoute(at: AtChange): Telling {
  const { next, hops, neighbor, reason } = at.detail;
  const focus =
    reason === 'silence' ? { missing: { type: 'Update', from: neighbor, words: 'no update' } } : { chain: 1 };
  if (next === null || hops === null) return { focus, ...ofLoss(at) };
  if (next === neighbor) return { focus, ...ofOffer(at, hops) };
  return { focus, assumes: reason === 'offer' ? [isBetter] : [], ...ofFallback(at) };
}

function ofOffer({ who, detail: { neighbor, oldHops, oldNext }, scenario }: AtChange, hops: number): Telling {
  const destination = destinationOf(scenario.processes);
  const now = hopsText(hops);
  const heard = say`${neighbor} announces ${neighbor === destination ? 'itself' : say`a route of ${hopsText(hops - 1)}`}`;
  if (hops >= scenario.processes.length)
    return {
      text: say`${heard}, so ${who} counts <fault>${now}</fault>. No real path is that long: the count has gone round a loop.`,
      title: `${who} counts ${hops}`,
    };
  if (oldHops === null)
    return {
      text: say`${heard}. ${who} writes in its routing table: ${destination} is <now>${now}</now> away${neighbor === destination ? '' : say`, via ${neighbor}`}.`,
      title: `${who} learns a route`,
    };
  if (oldNext === neighbor)
    return { text: say`${heard}, so ${who} counts <now>${now}</now>.`, title: `${who} counts ${hops}` };
  return {
    text: say`${heard}. ${who} switches to it, and counts <now>${now}</now> instead of ${oldHops}.`,
    title: `${who} switches`,
    weight: 'key',
  };
}

function ofFallback(at: AtChange): Telling {
  const { who, detail, world } = at;
  const text = say`${causeOf(at)}. ${who} now counts <now>${hopsText(detail.hops)}</now> via ${detail.next}`;
  if (!isInLoop(who, networkOf(world()))) return { text: say`${text}.`, title: `${who} switches`, weight: 'key' };
  return {
    text: say`${text}, but that route <fault>leads back to ${who}</fault>.`,
    title: 'A loop forms',
    weight: 'key',
  };
}

function ofLoss(at: AtChange): Telling {
  const { who, detail } = at;
  const why = say`${causeOf(at)}.`;
  const text = say`${why} ${who} now has no route.`;
  if (detail.reason === 'infinity') return { text, title: `${who} reaches infinity`, weight: 'key', rule: isReachable };
  const title = `${who} has no route`;
  if (detail.reason !== 'silence') return { text, title, why };
  const rejected = lastRejection(at);
  if (rejected === undefined) return { text, title, why, weight: 'key' };
  return {
    text: say`${causeOf(at)}. It has rejected the path ${pathText(rejected.payload.path)} of ${rejected.from}, because it is on that path itself. It now has no route.`,
    plain: text,
    assumes: [acceptsPath],
    title,
    why,
    weight: 'key',
    focus: { missing: { type: 'Update', from: detail.neighbor, words: 'no update' }, sends: [rejected.send] },
  };
}

/** The last update from another neighbor, if its path has this router on it. */
function lastRejection({ who, detail, past }: AtChange) {
  const update = lastReceived('Update', past, ({ from, to }) => to === who && from !== detail.neighbor);
  return update?.payload.path.includes(who) ? update : undefined;
}

function causeOf({ who, detail: { neighbor, reason }, decided }: AtChange): Words {
  if (reason === 'infinity')
    return say`The route via ${neighbor} reaches ${decided(isReachable)?.facts.hops} hops, which counts as infinity`;
  return {
    silence: say`${who} times out waiting for ${neighbor}`,
    withdrawn: say`${neighbor} offers no route any more`,
    'own-path': say`The path of ${neighbor} leads through ${who}`,
    offer: say`${neighbor} announces a longer route`,
  }[reason];
}
