/** What the counter is for: the client keeps getting true answers, and no acknowledged addition is lost. */

import { timeText } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  recurringJobs,
  type Trace,
  tellObstacles,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { counters, lastRequest, lostAt, truthBehind } from './tell.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const [, client = ''] = scenario.processes;
  const times = stepsIn('acknowledged', trace).map(({ at }) => at);
  const last = times.at(-1);
  const [down] = withStatus(world, 'crashed', scenario.processes);
  const reason = down && scenario.model.process === 'crash-stop' ? strings.endStopped(down) : undefined;
  const silence = last === undefined ? strings.noAnswer(client) : strings.noAnswerSince(client, timeText(last));
  return [
    {
      id: 'answers',
      isOngoing: true,
      jobs: recurringJobs(times, client).map((job) => ({ ...job, reason })),
      tell: ({ waiting }) => (waiting > 0 ? silence : strings.getsAnswers(client)),
      wait: strings.longestGap,
    },
  ];
}

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { scenario, trace } = run;
  const [server = '', client = ''] = scenario.processes;
  const end = (result: OutcomeTelling['result'], text: string): OutcomeTelling => ({
    result,
    text,
    safe: strings.nothingLost,
    isKey: true,
  });
  if (lostAdditions(world, trace) > 0)
    return end('harm', (hasLostDisk(run) ? strings.endWiped : strings.endLost)(server));
  const uncounted = uncountedIn(trace);
  if (uncounted > 0) return end('harm', strings.endReused(client, server, uncounted));
  if (liesIn(run) > 0) return end('harm', strings.endLied(server, client));
  if (world.processes[0]?.status === 'crashed') return end('open', tellObstacles(world, undefined, [server]));
  const restart = stepsIn('load', trace).slice(1).at(-1);
  if (restart === undefined) return end('fine', strings.endCalm(server, keptIn(world).count));
  if (trace.word(trace.cause(restart.id)) === 'wiped') return end('fine', strings.nothingLost);
  const phrases = { fault: strings.erasedMemory, settled: strings.diskKept(restart.detail.count) };
  return { ...end('fine', strings.endRecovered(phrases.fault, phrases.settled, server)), phrases };
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const harm = (name: string, value: number): Measure => ({ name, text: String(value), cost: { value, kind: 'harm' } });
  return [
    harm(strings.lostCount, lostAdditions(world, run.trace) + uncountedIn(run.trace)),
    harm(strings.lieCount, liesIn(run)),
    { name: strings.finalCount, text: String(keptIn(world).count) },
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const { client } = counters(world);
  if (client === undefined || process === client.server || lastRequest(trace) !== client.asked) return undefined;
  return { text: strings.awaitsReply(process, client.asked), needs: [client.server] };
}

/** How many acknowledged additions the server's count lacks. */
export function lostAdditions(world: World, trace: Trace): number {
  const { count, done } = keptIn(world);
  const initial = stepsIn('load', trace, { events: trace.countAt(0) })[0]?.detail.count ?? 0;
  const acknowledged = stepsIn('acknowledged', trace, { latest: 1 })[0]?.detail.number ?? 0;
  const atRestarts = stepsIn('load', trace).map((load) => lostAt(load, trace));
  return Math.max(Math.max(done, acknowledged) - (count - initial), ...atRestarts);
}

/** A crashed server has only its disk. */
function keptIn(world: World): { readonly count: number; readonly done: number } {
  const { server } = counters(world);
  return (world.processes[0]?.status === 'crashed' ? server?.disk : server?.memory) ?? { count: 0, done: 0 };
}

/** Whether the server's disk was wiped after a write to it. */
function hasLostDisk({ scenario, trace }: RunSoFar): boolean {
  const writes = [...stepsIn('flush', trace), ...stepsIn('add', trace).filter(({ detail }) => detail.written)];
  const wipes = scenario.faults.filter((fault) => fault.kind === 'wipe' && fault.process === scenario.processes[0]);
  return wipes.some((wipe) => wipe.at <= scenario.duration && writes.some(({ at }) => at < wipe.at));
}

/** Additions that the server took for repetitions, because a client without its disk numbers them from 1 again. */
function uncountedIn(trace: Trace): number {
  const counted = new Set<number>();
  let uncounted = 0;
  for (const { id, detail } of [...stepsIn('add', trace), ...stepsIn('acknowledged', trace)].sort(
    (a, b) => a.id - b.id,
  )) {
    if (trace.word(id) === 'add') counted.add(detail.number);
    else if (!counted.delete(detail.number)) uncounted += 1;
  }
  return uncounted;
}

function liesIn({ scenario, trace }: RunSoFar): number {
  if (!scenario.faults.some(({ kind }) => kind === 'corrupt')) return 0;
  return stepsIn('acknowledged', trace).filter((answer) => truthBehind(answer, trace) !== undefined).length;
}
