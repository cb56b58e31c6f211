/** Carries out the search's actions, on whichever page is open. */

import { FIRST_RUN } from '../../document/catalog/gallery-runs.ts';
import { currentAddress, currentEntry, currentLink } from '../../document/open/current-run.ts';
import { navigate } from '../../document/open/navigate.ts';
import { closePageRun, currentPage, getOpen } from '../../document/open/open.ts';
import { hasRun } from '../../document/session/empty-run.ts';
import { session } from '../../document/session/session.ts';
import { openShare, type ShareTab } from '../../document/session/ui.ts';
import { commandOf } from '../commands/all-commands.ts';
import { isAvailable } from '../commands/commands.ts';
import type { Actions } from './action-entries.ts';
import type { Entry } from './entry.ts';

export const PAGE_ACTIONS: Actions = { runCommand, share };

/** Tools are offered on every page. Commands such as Undo and Zoom in are offered only where the run is in sight. */
export function isOffered(entry: Entry): boolean {
  const command = commandOf(entry.id);
  return command === undefined || command.group === 'tools' || isAvailable(command);
}

function runCommand(id: string, address?: string): void {
  const command = commandOf(id);
  if (command === undefined) return;
  if (address !== undefined) {
    leaveRecording();
    void openThen(address, null, command.run);
  } else if (isAvailable(command)) command.run();
  else onWorkbench(command.run);
}

function share(tab: ShareTab, address?: string): void {
  leaveRecording();
  if (address !== undefined) void openThen(address, null, () => openShare(tab));
  else if (currentPage().kind === 'workbench' || getOpen().pageRun !== undefined) openShare(tab);
  else onWorkbench(() => openShare(tab));
}

/** Acts on the run that this page plays, or else on the workbench's run. */
function onWorkbench(act: () => void): void {
  leaveRecording();
  if (!hasRun(session.getState())) void openThen(`#/${FIRST_RUN.id}/${FIRST_RUN.path}~t=0`, null, act);
  else if (getOpen().pageRun === undefined) void openThen(currentAddress(), currentEntry(), act);
  else void openThen(currentLink(), null, act);
}

/** A recording has no link, so actions apply to the workbench's run. */
function leaveRecording(): void {
  if (getOpen().pageRun?.recorded !== undefined) closePageRun();
}

async function openThen(address: string, entry: object | null, act: () => void): Promise<void> {
  if ((await navigate(address, entry)).kind === 'workbench') act();
}
