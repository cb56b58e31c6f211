/** Says who is up and in reach, for sentences. Claims use `reach.ts`. */
import type { Words } from '#say';
import * as strings from '#strings/work.ts';
import { joined } from '../../base/words.ts';
import type { ProcessId } from '../../model/scenario.ts';
import type { ProcessStatus, World } from '../world.ts';

export function isCut({ links }: World, from: ProcessId, to: ProcessId): boolean {
  return links.some((link) => link.cut && link.from === from && link.to === to);
}

export function withStatus(world: World, status: ProcessStatus, among: readonly ProcessId[]): readonly ProcessId[] {
  return world.processes.filter((one) => one.status === status && among.includes(one.id)).map(({ id }) => id);
}

/** Those of `among` that are up and connected to `process` both ways. It counts itself. */
export function inReach(world: World, process: ProcessId, among: readonly ProcessId[]): readonly ProcessId[] {
  return withStatus(world, 'up', among).filter((id) => !isCut(world, process, id) && !isCut(world, id, process));
}

/** Sentences on those of `among` that are not in reach: "S1 and S2 are down. S4 is cut off from S5." Empty if all are. */
export function tellObstacles(world: World, process: ProcessId | undefined, among: readonly ProcessId[]): Words {
  const down = withStatus(world, 'crashed', among);
  const paused = withStatus(world, 'paused', among);
  const sentences = [
    down.length > 0 && strings.areDown(down, down.length),
    paused.length > 0 && strings.arePaused(paused, paused.length),
    process !== undefined && tellCuts(world, process, withStatus(world, 'up', among)),
  ];
  return joined(sentences);
}

/** The cut links of the process that has the most. Empty if no link is cut. */
export function tellWorstCut(world: World): Words {
  const worst = mostCutOff(world);
  return worst === undefined ? '' : tellCuts(world, worst, idsOf(world));
}

/** The same, but with all the processes on its side of a partition. */
export function tellSides(world: World): Words {
  const ids = idsOf(world);
  const worst = mostCutOff(world) ?? '';
  const others = ids.filter((id) => isCut(world, worst, id) || isCut(world, id, worst));
  const side = ids.filter((id) => others.every((other) => isCut(world, id, other) && isCut(world, other, id)));
  return others.length > 0 && side.length > 1 ? strings.areCutOffFrom(side, others) : tellWorstCut(world);
}

function idsOf({ processes }: World): readonly ProcessId[] {
  return processes.map(({ id }) => id);
}

function mostCutOff(world: World): ProcessId | undefined {
  const cuts = world.links.filter(({ cut }) => cut);
  const countAt = (id: ProcessId) => cuts.filter(({ from, to }) => from === id || to === id).length;
  return idsOf(world).toSorted((a, b) => countAt(b) - countAt(a))[0];
}

function tellCuts(world: World, process: ProcessId, among: readonly ProcessId[]): Words {
  const cut = (out: boolean, back: boolean, tell: typeof strings.isCutOffFrom) => {
    const others = among.filter(
      (id) => id !== process && isCut(world, process, id) === out && isCut(world, id, process) === back,
    );
    return others.length === 0 ? [] : [tell(process, others)];
  };
  return joined([
    ...cut(true, true, strings.isCutOffFrom),
    ...cut(true, false, strings.cannotSendTo),
    ...cut(false, true, strings.cannotHear),
  ]);
}
