/** How the figures name an entry of a log. */

import type { Cell } from '../../toolkit.ts';
import { type Configuration, describeCommand, type Entry } from '../algorithm/messages.ts';
import * as strings from './log-strings.ts';

/** A configuration entry is labelled with what it changes. */
export function labelOf(entry: Entry, before: Configuration): string {
  const { command, configuration } = entry;
  if (configuration === undefined && command?.servers === undefined) return describeCommand(command) ?? strings.noOp;
  if (configuration === undefined) return strings.refused;
  if (configuration.old !== undefined) return strings.jointConfiguration;
  if (before.old !== undefined) return strings.newConfiguration;
  const added = configuration.voters.filter((one) => !before.voters.includes(one)).map((one) => `+${one}`);
  const removed = before.voters.filter((one) => !configuration.voters.includes(one)).map((one) => `−${one}`);
  return [...added, ...removed].join('') || strings.sameConfiguration;
}

export function isInitial(entry: Entry | undefined): boolean {
  return entry?.command?.client === 'initial';
}

export const COMPACTED: Cell = { text: strings.firstIsCompacted, style: 'solid' };
