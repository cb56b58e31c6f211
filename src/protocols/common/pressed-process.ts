/** The process at which one of a topic's actions is aimed. */
import type { Press, ProcessId } from '../toolkit.ts';

/** The selected one of `among`. Without a selection, the first that runs, and of those the first that is not `spent`. */
export function pressedProcess(
  { world, selected }: Press,
  among: readonly ProcessId[],
  spent: readonly ProcessId[] = [],
): ProcessId {
  const running = among.filter((one) => world.processes.some(({ id, status }) => id === one && status === 'up'));
  const usual = running.find((id) => !spent.includes(id)) ?? running[0] ?? among[0] ?? '';
  return among.find((id) => id === selected) ?? usual;
}

/** The last process comes first, so that the first one stays to watch. */
export function pressedNode(press: Press): ProcessId {
  return pressedProcess(press, press.scenario.processes.toReversed());
}
