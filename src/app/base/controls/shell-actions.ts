/** Callbacks that the shell passes down to controls on every page. */
import { createContext } from 'react';

/** How a file of unknown kind is treated. It depends on where the user chose the file. */
export type ExpectedFile = 'scenario' | 'history' | 'log';

export interface ShellActions {
  /** Shows a notice. */
  readonly tell: (text: string) => void;
  /** Copies the link of the shown run. */
  readonly copyLink: () => void;
  /** Saves the file of "Export all", which has the work of all pages. */
  readonly saveAll: () => void;
  /** Holds the run for play by hand, or lets it run again. */
  readonly playByHand: () => void;
  /** Opens files on the page that suits their content. */
  readonly openFiles: (files: readonly File[], expected: ExpectedFile) => void;
}

/** Outside the shell, such as in the window of the speaker's notes, they do nothing. */
export const Shell = createContext<ShellActions>({
  tell() {},
  copyLink() {},
  saveAll() {},
  playByHand() {},
  openFiles() {},
});
