/** Titles of commands and their groups, for menus, the palette and the list of keys. */
import * as strings from '#strings/commands.ts';
import { canThisHappen } from '#strings/question.ts';
import { toolsMenu } from '#strings/shell.ts';
import { own } from '../../../core/base/own.ts';
import type { Group } from './commands.ts';

/** In the order of the list of keys. */
export const GROUPS: readonly (readonly [group: Group, title: string])[] = [
  ['playback', strings.playback],
  ['timeline', strings.timeline],
  ['faults', strings.faults],
  ['edit', strings.edit],
  ['tools', toolsMenu],
  ['view', strings.view],
];

export function titleOf(id: string): string {
  return own(TITLES, id) ?? id;
}

const TITLES: Readonly<Record<string, string>> = {
  play: strings.playOrPause,
  next: strings.nextEvent,
  previous: strings.previousEvent,
  'next-moment': strings.nextKeyMoment,
  'previous-moment': strings.previousKeyMoment,
  later: strings.later100Ms,
  earlier: strings.earlier100Ms,
  start: strings.toTheStart,
  end: strings.toTheEnd,
  faster: strings.faster,
  slower: strings.slower,
  cause: strings.toTheCause,
  effect: strings.toTheEffect,
  'pan-left': strings.timelineToTheLeft,
  'pan-right': strings.timelineToTheRight,
  'zoom-in': strings.zoomIn,
  'zoom-out': strings.zoomOut,
  fit: strings.wholeRun,
  spacing: strings.foldedOrTrueTime,
  'pause-process': strings.pauseOrResume,
  crash: strings.crashTheSelectedProcess,
  restart: strings.restartTheSelectedProcess,
  cut: strings.cutTheSelectedLink,
  undo: strings.undo,
  redo: strings.redo,
  'take-over': strings.takeOver,
  'what-if': strings.whatIf,
  'side-by-side': strings.compare,
  'fault-map': strings.showTheFaultMap,
  explore: strings.findAFailure,
  goal: canThisHappen,
  present: strings.present,
  'new-algorithm': strings.newAlgorithm,
  'write-lesson': strings.writeALesson,
  share: strings.share,
  export: strings.exportLabel,
  import: strings.importALog,
  yours: strings.yourRuns,
  history: strings.checkAHistory,
  'keep-new': strings.keepTheNewRun,
  'back-to-old': strings.backToTheOldRun,
  'export-shiviz': strings.exportAShivizLog,
  'copy-link': strings.copyTheLink,
  palette: strings.searchScenariosAndActions,
  keys: strings.allKeys,
  theme: strings.switchTheme,
  gallery: strings.gallery,
  manual: strings.manual,
  work: strings.backToTheWorkbench,
  letters: strings.singleLetterKeysOnOrOff,
};

export const COMMAND_IDS: readonly string[] = Object.keys(TITLES);
