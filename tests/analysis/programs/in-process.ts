/** Runs the programs of `js` inside the test, on the virtual clock. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { StartProgram } from '../../../src/analysis/programs/program.ts';

interface Host {
  write(line: string): void;
  log(line: string): void;
  after(ms: number, action: () => void): void;
}

export async function inProcess(name: string, exported = 'start'): Promise<StartProgram> {
  const url = pathToFileURL(join(import.meta.dirname, 'js', `${name}.mjs`)).href;
  const start: (host: Host) => (line: string) => void = (await import(/* @vite-ignore */ url))[exported];
  return () => {
    const lines: string[] = [];
    const log: string[] = [];
    const timers: { at: number; action: () => void }[] = [];
    let time = 0;
    let receive: ((line: string) => void) | undefined;
    const host: Host = {
      write: (line) => lines.push(line),
      log: (line) => log.push(line),
      after(ms, action) {
        const at = time + ms * 1000;
        timers.splice(timers.findLastIndex((timer) => timer.at <= at) + 1, 0, { at, action });
      },
    };
    return {
      step(now, line) {
        time = now;
        receive ??= start(host);
        while (timers[0] !== undefined && timers[0].at <= now) timers.shift()?.action();
        if (line !== undefined) receive(line);
        return { lines: lines.splice(0), log: log.splice(0), wakeAt: timers[0]?.at };
      },
    };
  };
}
