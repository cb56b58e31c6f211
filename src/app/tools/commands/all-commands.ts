/** All commands, for menus and the palette: those of `commands.ts`, and those that have no key. */

import * as strings from '#strings/commands.ts';
import { fitsInLink } from '../../../core/scenario/link/link.ts';
import { switchLabels } from '../../../store/name-edits.ts';
import { copyText } from '../../base/browser/clipboard.ts';
import { applyTheme, nextTheme } from '../../base/browser/theme.ts';
import { newAlgorithm } from '../../document/navigation/new-algorithm.ts';
import { backToWork } from '../../document/navigation/open-run.ts';
import { linkToShare } from '../../document/open/current-run.ts';
import { openTab } from '../../document/open/open-tab.ts';
import { sharedAddress } from '../../document/open/shared-address.ts';
import { session } from '../../document/session/session.ts';
import { openDialog, openPopover, openShare, setLetterKeys, showView, useUi } from '../../document/session/ui.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import { showDiagram, showManyRuns } from '../../player/picture/tool-views.ts';
import type { Command } from './commands.ts';
import { ask, commands, compare } from './commands.ts';

const IN_MENUS: readonly Omit<Command, 'keys'>[] = [
  { id: 'goal', group: 'tools', run: () => ask('goal') },
  { id: 'show-diagram', group: 'tools', run: showDiagram },
  { id: 'many-runs', group: 'tools', run: showManyRuns },
  { id: 'cast', group: 'tools', run: () => openPopover({ kind: 'cast' }, { x: 0, y: 0, width: 0, height: 0 }) },
  { id: 'inspect', group: 'tools', run: () => openTab('state') },
  { id: 'new-algorithm', group: 'tools', run: newAlgorithm },
  { id: 'write-lesson', group: 'tools', run: () => location.assign('#/write') },
  { id: 'share', group: 'tools', run: () => openShare() },
  { id: 'export', group: 'tools', run: () => openShare('more') },
  { id: 'import', group: 'tools', run: () => openDialog('import') },
  { id: 'yours', group: 'tools', run: () => location.assign('#/yours') },
  { id: 'history', group: 'tools', run: () => location.assign('#/history') },
  { id: 'what-if', group: 'tools', run: compare },
  { id: 'keep-new', group: 'edit', run: () => session.keepNew() },
  { id: 'back-to-old', group: 'edit', run: () => session.backToOld() },
  { id: 'export-shiviz', group: 'edit', run: saveShiviz },
  { id: 'copy-link', group: 'edit', run: copyLink },
  { id: 'fault-map', group: 'edit', run: () => showView('map') },
  { id: 'plot', group: 'edit', run: () => showView('plot') },
  { id: 'message-types', group: 'edit', run: () => switchLabels(session, strings.messageTypes) },
  { id: 'theme', group: 'view', run: switchTheme },
  { id: 'gallery', group: 'view', run: () => location.assign('#/topics') },
  { id: 'manual', group: 'view', run: () => location.assign('#/manual') },
  { id: 'work', group: 'view', run: backToWork },
  { id: 'letters', group: 'view', run: () => setLetterKeys(!useUi.getState().letterKeys) },
];

const ALL: readonly Command[] = [...commands, ...IN_MENUS.map((command) => ({ ...command, keys: [] }))];

export function commandOf(id: string): Command | undefined {
  return ALL.find((command) => command.id === id);
}

export function switchTheme(): void {
  const theme = nextTheme(useUi.getState().theme);
  applyTheme(theme);
  useUi.setState({ theme });
}

function saveShiviz(): void {
  whenLoaded(import('../share/shiviz-export.ts'), ({ saveShivizLog }) => saveShivizLog(), strings.exportNotLoaded);
}

async function copyLink(): Promise<void> {
  const link = linkToShare();
  // The Share dialog offers a file for a run that is too long for a link.
  if (fitsInLink(link) && (await copyText(sharedAddress(link)))) session.tell(strings.linkCopied);
  else openShare('link');
}
