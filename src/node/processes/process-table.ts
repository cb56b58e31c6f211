/** Reads Linux's table of processes. On other systems the table is empty. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';

export interface ProcessEntry {
  readonly pid: number;
  /** It is running, or waiting only for a processor. */
  readonly isRunnable: boolean;
  /** Processor time used, in units of 10 ms. */
  readonly ticks: number;
  readonly parent: number;
  readonly group: number;
  readonly session: number;
}

/** The processes in the sessions of these leaders, and all their descendants. */
export function familyOf(leaders: readonly number[]): readonly ProcessEntry[] {
  if (leaders.length === 0 || !existsSync('/proc/self/stat')) return [];
  const table = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap(readEntry);
  const family = new Set(table.filter(({ session }) => leaders.includes(session)));
  for (const member of family)
    for (const other of table) if (other.parent === member.pid || other.session === member.session) family.add(other);
  return [...family];
}

/** The processor time of the leader's family so far; undefined if none of its threads wants the processor right now. */
export function busyTicks(leader: number): number | undefined {
  const threads = familyOf([leader]).flatMap(threadsOf);
  return threads.some(({ isRunnable }) => isRunnable) ? threads.reduce((sum, { ticks }) => sum + ticks, 0) : undefined;
}

function threadsOf({ pid }: ProcessEntry): readonly ProcessEntry[] {
  try {
    return readdirSync(`/proc/${pid}/task`).flatMap((thread) => readEntry(`${pid}/task/${thread}`));
  } catch {
    return []; // it has just ended
  }
}

/** The fields are described in proc_pid_stat(5). The name before them may contain blanks and brackets. */
function readEntry(folder: string): readonly ProcessEntry[] {
  try {
    const stat = readFileSync(`/proc/${folder}/stat`, 'latin1');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, parent, group, session] = fields;
    const entry = {
      pid: Number.parseInt(stat, 10),
      isRunnable: state === 'R',
      ticks: Number(fields[11]) + Number(fields[12]),
      parent: Number(parent),
      group: Number(group),
      session: Number(session),
    };
    // A process that is being removed has no group. To `kill`, 0 and -1 would mean other processes.
    return entry.group > 1 && entry.session > 1 ? [entry] : [];
  } catch {
    return []; // it has just ended
  }
}
