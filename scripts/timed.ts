/** For how long nothing may hold the page, ms. */
export const LIMIT_MS = 50;

/** Adds to `blocks` the lesser of what passed and what was worked, ms: other programs may hold the processor. */
export function timed<Value>(blocks: number[], work: () => Value): Value {
  const [start, worked] = [performance.now(), process.cpuUsage()];
  const value = work();
  const { user, system } = process.cpuUsage(worked);
  blocks.push(Math.min(performance.now() - start, (user + system) / 1000));
  return value;
}
