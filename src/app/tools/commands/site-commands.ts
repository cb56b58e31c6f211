/** The commands of every page. Only these are part of the first load. */
import { openDialog } from '../../document/session/ui.ts';

export type Group = 'playback' | 'timeline' | 'faults' | 'edit' | 'tools' | 'view';

/** Its title is in `strings/en/commands.ts`. */
export interface Command {
  readonly id: string;
  readonly group: Group;
  /** `KeyboardEvent.key`, with the prefixes `Mod+` and `Shift+`. The first one is shown. */
  readonly keys: readonly string[];
  readonly run: () => void;
}

export const siteCommands: readonly Command[] = [
  { id: 'palette', group: 'view', keys: ['Mod+k'], run: () => openDialog('palette') },
  { id: 'keys', group: 'view', keys: ['?'], run: () => openDialog('keys') },
];
