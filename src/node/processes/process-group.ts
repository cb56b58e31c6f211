/**
 * A temporary folder and child processes that never outlive the command. Each child leads a process group and a session
 * of its own, so one signal also reaches the children of a wrapper script.
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Child, spawnPiped } from './piped-child.ts';
import { familyOf } from './process-table.ts';

export interface Scratch {
  readonly folder: string;
  spawn(file: string, args: readonly string[], options?: { cwd?: string; env?: NodeJS.ProcessEnv }): Child;
  /** Sends the signal to the child and to every process that it started. */
  signal(child: Child, signal: NodeJS.Signals): void;
  /** Kills all children and removes the folder. */
  [Symbol.dispose](): void;
}

const IS_WINDOWS = process.platform === 'win32';
const FATAL_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Cleans up if the command dies without running any handler, as after SIGKILL. Each line of its input lists the live
 * process groups, and the input ends when the command does. On Linux it then kills the rest of their sessions.
 */
const WATCHDOG = `exec 2>/dev/null
while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done
kill_if_ours() { case " $groups " in *" \${5:-none} "*) kill -s KILL "$1" ;; esac; }
for stat in /proc/[0-9]*/stat; do read -r line <"$stat" && kill_if_ours "\${line%% *}" \${line##*) }; done
rm -rf "$1" || { sleep 1; rm -rf "$1"; }`;

export function openScratch(): Scratch {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lightcone-')));
  const leaders = new Set<number>();
  const watchdog = IS_WINDOWS ? undefined : startWatchdog(folder);
  const tellWatchdog = (): void => void watchdog?.stdin.write(`${[...leaders].join(' ')}\n`);

  function close(): void {
    signalFamilies([...leaders], 'SIGKILL');
    leaders.clear();
    // A process that is dying may still create a file.
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    watchdog?.kill('SIGKILL');
    process.off('exit', close);
    for (const signal of FATAL_SIGNALS) process.off(signal, die);
  }

  /** Dies of the same signal, so that a shell loop around the command stops too. */
  function die(signal: NodeJS.Signals): void {
    close();
    process.kill(process.pid, signal);
  }

  process.on('exit', close);
  for (const signal of FATAL_SIGNALS) process.on(signal, die);
  return {
    folder,
    [Symbol.dispose]: close,
    spawn(file, args, options) {
      const child = spawnPiped(file, args, { cwd: folder, ...options, detached: !IS_WINDOWS }, folder);
      const { pid } = child;
      if (pid === undefined) return child;
      leaders.add(pid);
      tellWatchdog();
      // The system may reuse the id once the group is empty, so it must not stay on the list.
      child.once('exit', () => {
        if (!leaders.delete(pid)) return;
        signalFamilies([pid], 'SIGKILL');
        tellWatchdog();
      });
      return child;
    },
    signal({ pid }, signal) {
      if (pid !== undefined && leaders.has(pid)) signalFamilies([pid], signal);
    },
  };
}

function startWatchdog(folder: string): Child {
  const watchdog = spawn('/bin/sh', ['-c', WATCHDOG, 'lightcone-watchdog', folder], { cwd: '/', detached: true });
  // Without a watchdog, the signal handlers still clean up.
  watchdog.on('error', () => {});
  watchdog.stdin.on('error', () => {});
  return watchdog;
}

function signalFamilies(leaders: readonly number[], signal: NodeJS.Signals): void {
  if (IS_WINDOWS) {
    if (signal === 'SIGKILL') for (const pid of leaders) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    return;
  }
  // Programs such as `timeout` and `setsid` start new groups.
  for (const group of new Set([...leaders, ...familyOf(leaders).map((member) => member.group)])) {
    try {
      process.kill(-group, signal);
    } catch {
      // The group has ended already.
    }
  }
}
