/**
 * Merges the branches of a `par`. A process that received in one branch and then sent in another would order them,
 * so a receipt waits until its process has made its sends in the other branches. Only if all branches wait does one go on.
 */
import type { Step } from './step.ts';

export function interleave(branches: readonly (readonly Step[])[]): readonly Step[] {
  let waiting = branches.map((steps) => [...steps]);
  const merged: Step[] = [];
  let current: Step[] = [];
  const mustWait = (branch: readonly Step[], step: Step | undefined) =>
    step?.kind === 'receive' &&
    !step.message.isLost &&
    waiting.some(
      (other) => other !== branch && other.some((one) => one.kind === 'send' && one.process === step.process),
    );
  for (;;) {
    waiting = waiting.filter((steps) => steps.length > 0);
    const candidates = current[0]?.kind === 'receive' ? [current, ...waiting] : waiting;
    const free = candidates.filter((steps) => !mustWait(steps, steps[0]));
    // A message reads best in one piece, so a send goes first if its receipt can follow.
    const whole = free.find((steps) => steps[0]?.kind !== 'send' || !mustWait(steps, steps[1]));
    current = whole ?? free.find((steps) => unblocks(steps, waiting)) ?? candidates[0] ?? [];
    const step = current.shift();
    if (step === undefined) return merged;
    merged.push(step);
  }
}

/** Whether the next message of another branch goes to the process that sends next in this one. */
function unblocks(branch: readonly Step[], all: readonly (readonly Step[])[]): boolean {
  const [next] = branch;
  const isWaiting = (step: Step) => step.kind === 'receive' && next?.kind === 'send' && step.process === next.process;
  return all.some((other) => other !== branch && other.slice(0, 2).some(isWaiting));
}
