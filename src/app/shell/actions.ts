import { copyText } from '../base/browser/clipboard.ts';
import { pageAddress } from '../base/browser/page-address.ts';
import type { ShellActions } from '../base/controls/shell-actions.ts';
import { hasRun } from '../document/session/empty-run.ts';
import { session } from '../document/session/session.ts';
import { whenLoaded } from '../document/session/when-loaded.ts';
import { takeOverOrLetRun } from '../tools/commands/commands.ts';

export const ACTIONS: ShellActions = {
  tell: session.tell,
  copyLink: () =>
    whenLoaded(import('../document/open/current-run.ts'), ({ currentLink }) =>
      copyText(hasRun(session.getState()) ? pageAddress(currentLink()) : location.href),
    ),
  saveAll: () => whenLoaded(import('../pages/your-runs/export-all.ts'), ({ exportAll }) => exportAll()),
  playByHand: takeOverOrLetRun,
  openFiles: (files, expected) =>
    whenLoaded(import('./files/open-files.ts'), ({ openFiles }) => openFiles(files, expected)),
};
