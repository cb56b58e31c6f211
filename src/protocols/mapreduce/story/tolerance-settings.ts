/** When more workers or backup tasks make a job faster. */
import { count } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { isMap, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isWorker, MASTER } from '../algorithm/options.ts';
import { worker } from '../algorithm/worker.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name === 'backupTasks') return change.now ? ofBackups(run, run) : ofBackups(before, run);
  return change.name === 'processes' && isPlain(run) && isPlain(before) ? ofWorkers(run, before) : undefined;
}

/** The job ends, on equally fast workers that run each task once. */
function isPlain({ scenario, trace, world }: FinishedRun): boolean {
  return (
    scenario.faults.length === 0 &&
    trace.steps('end').length > 0 &&
    stepsIn('start', trace).every(({ detail }) => detail.reason === 'first') &&
    new Set(statesIn(worker, world).map(({ options }) => options.slowdown)).size === 1
  );
}

function ofWorkers({ scenario, trace }: FinishedRun, before: FinishedRun): string {
  const tasks = stepsIn('complete', trace);
  const maps = tasks.filter(({ detail }) => isMap(detail.task)).length;
  const reduces = tasks.length - maps;
  const workers = scenario.processes.filter(isWorker).length;
  const earlier = before.scenario.processes.filter(isWorker).length;
  const job = `${count(maps, 'map')} and then ${count(reduces, 'reduce')}`;
  const most = Math.max(maps, reduces);
  if (Math.min(workers, earlier) >= most)
    return `The job has only ${job}, so it can use at most ${count(most, 'worker')} at a time.`;
  const rounds = (size: number) => Math.ceil(maps / size) + Math.ceil(reduces / size);
  const change = rounds(workers) === rounds(earlier) ? ', as before' : ` instead of ${rounds(earlier)}`;
  return `A worker runs one task at a time, so ${job} take ${rounds(workers)} rounds${change}.`;
}

function ofBackups(withBackups: FinishedRun, run: FinishedRun): string | undefined {
  const { trace } = withBackups;
  const hasBackups = eventsOfKind(trace, 'send').some(
    (id) => payloadAt('Assign', trace, id)?.assignment.reason === 'backup',
  );
  if (!hasBackups)
    return `${MASTER} never finds a late task while a worker is idle, so it has no use for a backup task.`;
  if (trace.steps('end').length === 0 || run.trace.steps('fail').length > 0) return undefined;
  const winner = stepsIn('complete', trace).find(({ detail }) => detail.reason === 'backup')?.detail;
  if (winner === undefined) return 'No backup task finishes before its original, so backups save no time in this run.';
  const [slow] = winner.rivals;
  if (slow === undefined) return undefined;
  return run === withBackups
    ? `The first copy of a task to finish counts, so the job no longer waits for ${winner.task} on ${slow}.`
    : `The job needs every task, and no other worker now runs a copy of ${winner.task}, so all wait for ${slow}.`;
}
