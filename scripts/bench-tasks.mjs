// Tasks that hold a page for more than 50 ms: by the clock, and by the time that its thread had a core.
// Where a machine is shared the first also counts what others did meanwhile.

const LONG_MS = 50;

/** What `act` made the page do: for each long task its ms by the clock and on a core. */
export async function longTasks(page, act) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] });
  await act();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const threadOf = ({ pid, tid }) => `${pid} ${tid}`;
  const ofPages = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf));
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && ofPages.has(threadOf(event)));
  if (tasks.length === 0) throw new Error('the trace has no task of the page');
  return tasks
    .map(({ dur, tdur }) => ({ clock: dur / 1000, core: tdur / 1000 }))
    .filter(({ clock }) => clock > LONG_MS);
}

export function sayTasks(say, what, found) {
  const onCore = found.filter(({ core }) => core > LONG_MS);
  const longest = (by) => Math.round(Math.max(...found.map((task) => task[by])));
  const more = `; by the clock ${found.length}, up to ${longest('clock')} ms, on a core up to ${longest('core')}`;
  say(`long tasks, ${what}`, onCore.length, found.length === 0 ? '0' : `0${more}`);
}
