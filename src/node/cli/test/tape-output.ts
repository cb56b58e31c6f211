/** `--out` and `--open`. */

import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import { messageOf, OptionError } from '../../api/input-error.ts';
import type { Page } from '../command.ts';
import { listen, serveFolder } from '../static-server.ts';
import { checkWritable } from '../write-file.ts';
import { printLines } from './terminal.ts';

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' };

/** Called before the run, because a run in real time cannot be had again. */
export function checkOut(file: string, bin: string): void {
  if (file === '' || file === '-') throw new OptionError('out', 'out takes the name of a file for the tape');
  try {
    const old = statSync(file, { throwIfNoEntry: false });
    const program = statSync(bin, { throwIfNoEntry: false });
    if (old?.isFile() && old.ino === program?.ino && old.dev === program.dev) throw new Error('it is your program');
    checkWritable(file);
  } catch (error) {
    throw new OptionError('out', `out: ${file} cannot be written: ${messageOf(error)}`);
  }
}

/** The server keeps the command running. The tape is served from memory, so there is no file to remove. */
export async function openTape(tape: Uint8Array, page: Page, port: number | undefined): Promise<void> {
  await page.build();
  // The tape has the program's logs, and other users of this computer can reach the port.
  const tapePath = `${randomUUID()}/run.tape`;
  const beforeRead = async (pathname: string): Promise<Uint8Array | undefined> => {
    if (pathname === '/lightcone.html') await page.buildSingleFile();
    return pathname === `/${tapePath}` ? tape : undefined;
  };
  const actual = await listen((chosen) => serveFolder(page.folder, chosen, beforeRead), port);
  const address = `http://localhost:${actual}/#/tape?file=${tapePath}`;
  printLines([`The run is at ${address} until you press Ctrl+C.`], process.stderr);
  const browser = process.env.BROWSER || (process.stdout.isTTY ? (OPENERS[process.platform] ?? 'xdg-open') : 'none');
  if (browser === 'none') return;
  spawn(browser, [address], { stdio: 'ignore', detached: true })
    .on('error', () => printLines(['Open that address in a browser.'], process.stderr))
    .unref();
}
