/** A majority of servers is enough, and a session outlives a short silence. */
import { say, type Words } from '#say';
import type { Incident, ProcessId, Tolerance } from '../../toolkit.ts';
import { durationsOnly, lengthText, majorityNeed, reasonTable } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { clientIn } from './overview.ts';

export const tolerance: Tolerance = {
  despite: ['no-second-look', 'no-guid', 'no-zxid-check'],
  needs: ({ scenario }) => [majorityNeed(scenario.processes)],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: ['pause', 'isolate'] }).ifHarmless((run) => tellSession(run.process, run.at, run.until, run)),
    when({ on: ['drop', 'delay', 'cut', 'partition'], types: ['Ping', 'Pong'] }).ifHarmless((run) => {
      const hit = run.hit();
      const id = run.scenario.clients.find((one) => hit.every(({ from, to }) => from === one || to === one));
      return id && tellSession(id, hit[0]?.at ?? 0, hit.at(-1)?.at ?? 0, run);
    }),
  ]),
};

/** The client is in touch with a server before and after a silence that is shorter than the timeout. */
function tellSession(
  id: ProcessId,
  start: number,
  end: number,
  run: Incident<typeof messages, typeof steps>,
): Words | false {
  const { scenario, world, trace, steps, received } = run;
  const client = scenario.clients.includes(id) ? clientIn(world, id) : undefined;
  if (client?.status !== 'up' || client.session === null) return false;
  const { sessionTimeout } = client.options;
  if (end - start >= sessionTimeout || steps('time-out').some(({ detail }) => detail.client === id)) return false;
  const isBack = received('Pong').some(({ to, send }) => to === id && trace.at(send) > end);
  if (!isBack || !received().some(({ to, at }) => to === id && at <= start)) return false;
  return say`A session ends only after ${lengthText(sessionTimeout)} without a heartbeat, so ${id} keeps its session.`;
}
