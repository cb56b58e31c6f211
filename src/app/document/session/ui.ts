/** UI state. Nothing here affects a run. */

import { create } from 'zustand';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { ShownClock } from '../../../core/model/trace/logical-clock.ts';
import type { EffectPath } from '../../../story/answer/effect-path.ts';
import { DIAGRAM_FIGURE, figureNamed, figureTitles, INSPECTOR_TABS } from '../../../story/figure-titles.ts';
import type { MarkTarget } from '../../../story/marks/placed-marks.ts';
import type { Selection, Target } from '../../../story/view/selection.ts';
import type { DiagramPart } from '../../../views/diagram/parts.ts';
import type { Anchor } from '../../../views/intents.ts';
import { keep, kept } from '../../base/browser/storage.ts';
import { readTheme, type ThemeChoice } from '../../base/browser/theme.ts';
import { session } from './session.ts';

export type Dialog = 'share' | 'keys' | 'palette' | 'import' | 'start';
export type QuestionKind = 'failure' | 'goal';
export type ShareTab = 'link' | 'picture' | 'embed' | 'slides' | 'handout' | 'film' | 'more';
/** What the player shows. `stage`: a figure. `both`: the figure above the timeline. */
export type Pane = 'stage' | 'timeline' | 'both';

export interface Ui {
  readonly dialog: Dialog | undefined;
  readonly shareTab: ShareTab;
  /** The text in the palette's field. */
  readonly searchText: string;
  readonly popover: OpenPopover | undefined;
  /** An armed tool. It takes the presses in the picture, and has `chosen` these processes so far. */
  readonly aim?: { readonly chosen: readonly ProcessId[]; readonly press: (target: Target) => void } | undefined;
  readonly tab: string;
  /** The Scenario tab is about to open at its settings, below the text. */
  readonly showsSettings?: boolean;
  /** The question that is unfolded in the Claims tab. */
  readonly question?: { readonly kind: QuestionKind; readonly takesFocus?: boolean } | undefined;
  /** The rule that the user has opened or closed. It gives way when the playhead or the selection moves. */
  readonly rule?: {
    readonly id: string;
    readonly isOpen: boolean;
    readonly at: TrueTime;
    readonly selection: Selection;
  };
  /** The id of the rule that the Rules tab shows open. The picture then has its comparison. */
  readonly openRule?: string | undefined;
  /** undefined: the one that suits the run and the screen. */
  readonly pane: Pane | undefined;
  /** What the player has made of that. */
  readonly shownPane: Pane;
  /** The chosen figure. If the protocol has none of that name, its first is shown. */
  readonly figure: string | undefined;
  /** The effect whose path is shown in place of the picture. */
  readonly path?: EffectPath | undefined;
  readonly statechartOf: ProcessId | undefined;
  readonly theme: ThemeChoice;
  /** Single-letter keys can be switched off (WCAG 2.1.4). */
  readonly letterKeys: boolean;
  /** The note about earlier runs was closed. */
  readonly welcomeClosed: boolean;
  /** Whether the transport's segments are drawn in the timeline. */
  readonly segments: boolean;
  /** The logical clock at the events of the timeline; undefined: the protocol's own, if it has one. */
  readonly clocks: ShownClock | 'none' | undefined;
  /** Files that were dropped on the page, for the import dialog. */
  readonly dropped: readonly File[];
  /** Processes, rows and types of messages that a lesson points to. */
  readonly pointedTo: readonly string[];
  /** The only processes that a lesson wants drawn; undefined: all. */
  readonly shownOnly: readonly ProcessId[] | undefined;
  /** Hides the notes on cards, which could give away the answer to a lesson's question. */
  readonly hidesNotes: boolean;
  /** A puzzle is solved at the playhead, so a broken claim is good news. */
  readonly isGoalReached: boolean;
  /** The kind of answer that a lesson's open question waits for. `later`: a later step asks about this run. */
  readonly asking: 'choice' | 'process' | 'link' | 'event' | 'later' | undefined;
  /** A presentation shows the run only up to the playhead, and waits after an edit. */
  readonly isStepwise: boolean;
}

export interface OpenPopover {
  readonly target: PopoverTarget;
  readonly anchor: Anchor;
  /** The panel that has replaced the target's row of actions. */
  readonly panel?: 'more' | 'clock';
}

/** Something that was pressed in a view, the time of a new fault, or the choice of processes. */
export type PopoverTarget =
  | Target
  | { readonly kind: 'add-fault'; readonly at: number }
  | { readonly kind: 'cast' }
  | { readonly kind: 'diagram'; readonly part?: DiagramPart }
  /** The editor of the moment at the playhead. `about`: what a note is about to be pinned to. */
  | { readonly kind: 'moment'; readonly about?: MarkTarget };

const LETTER_KEYS = 'lightcone.letter-keys';
const PANE = 'lightcone.pane';

export const NO_LESSON = { pointedTo: [], shownOnly: undefined, hidesNotes: false, asking: undefined } as const;

export const useUi = create<Ui>(() => ({
  dialog: undefined,
  shareTab: 'link',
  searchText: '',
  popover: undefined,
  tab: 'guide',
  pane: undefined,
  shownPane: 'stage',
  figure: undefined,
  statechartOf: undefined,
  theme: readTheme(),
  letterKeys: kept(LETTER_KEYS) !== 'off',
  welcomeClosed: false,
  segments: false,
  clocks: undefined,
  dropped: [],
  isGoalReached: false,
  isStepwise: false,
  ...NO_LESSON,
}));

/** The inspector's tabs. Any other view name is a figure's. */
export function isTab(view: string): boolean {
  return INSPECTOR_TABS.includes(view);
}

/** Shows a figure, an inspector tab, the stage or the timeline, by its name. */
export function showView(view: string): void {
  const figure = figureNamed(figureTitles(session.getState().simulation.protocol), view);
  if (isTab(view) || view === 'code') useUi.setState({ tab: view, ...(view === 'claims' && { question: undefined }) });
  else if (view === 'timeline' && figure === undefined) showPane('timeline');
  else {
    useUi.setState({ figure: view === 'stage' ? 'scene' : view });
    showPane(figure?.below === undefined || figure.below === view ? 'stage' : 'timeline');
  }
}

export function chooseRule(id: string, isOpen = true): void {
  session.pause();
  const { cursor, selection } = session.getState();
  useUi.setState({ tab: 'rules', rule: { id, isOpen, at: cursor, selection } });
}

function showPane(wanted: Pane): void {
  useUi.setState(({ pane }) => ({ pane: pane === 'both' ? pane : wanted }));
}

/** The choice holds for the user's own runs too. Going back to the `usual` pane lets each run open with its best one again. */
export function choosePane(pane: Pane, usual: Pane): void {
  keep(PANE, pane === usual ? '' : pane);
  useUi.setState({ pane });
}

export function rememberedPane(): Pane | undefined {
  const pane = kept(PANE);
  return pane === 'stage' || pane === 'timeline' || pane === 'both' ? pane : undefined;
}

/** The element that had the focus before the first dialog opened. */
let opener: Element | null = null;

export function openDialog(dialog: Dialog | undefined): void {
  if (useUi.getState().dialog === undefined) opener = document.activeElement;
  useUi.setState({ dialog, popover: undefined, searchText: '' });
}

export function setSearchText(searchText: string): void {
  useUi.setState({ searchText });
}

export function openShare(tab?: ShareTab): void {
  const { figure, shownPane } = useUi.getState();
  useUi.setState({ shareTab: tab ?? (figure === DIAGRAM_FIGURE && shownPane === 'stage' ? 'picture' : 'link') });
  openDialog('share');
}

/** Returns the focus to where it was before the dialogs, unless something else has taken it. */
export function focusOpener(): void {
  const lost = document.activeElement === null || document.activeElement === document.body;
  if (lost && (opener instanceof HTMLElement || opener instanceof SVGElement)) opener.focus({ preventScroll: true });
}

/** No popover opens when the press is for an armed tool, or answers a lesson's question. */
export function openPopover(target: PopoverTarget, anchor: Anchor): void {
  const { asking, aim } = useUi.getState();
  const { kind } = target;
  if (aim && (kind === 'process' || kind === 'link' || kind === 'message' || kind === 'event')) aim.press(target);
  else if (asking === undefined || asking === 'choice' || asking === 'later')
    useUi.setState({ popover: { target, anchor } });
}

/** Opens the choice of a new fault, at a whole millisecond. */
export function offerFaultAt(at: number, anchor: Anchor): void {
  openPopover({ kind: 'add-fault', at: Math.round(at / 1000) * 1000 }, anchor);
}

export function expandPopover(panel: 'more' | 'clock'): void {
  useUi.setState(({ popover }) => ({ popover: popover && { ...popover, panel } }));
}

/** Shows the panel of another target in place of the open popover. */
export function retargetPopover(target: PopoverTarget): void {
  useUi.setState(({ popover }) => ({ popover: popover && { ...popover, target, panel: 'more' } }));
}

export function closePath(): void {
  useUi.setState({ path: undefined });
}

export function closePopover(): void {
  useUi.setState({ popover: undefined });
}

/**
 * The theme that is applied to the page. The media query may be a frame ahead, and a canvas would then paint the old
 * colours.
 */
export function usePageTheme(): string {
  return useUi(() => globalThis.document?.documentElement.dataset.theme ?? '');
}

/** Re-renders canvases when the system's theme changes. The rest of the page follows through `public/before-paint.js`. */
export function followSystemTheme(): () => void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const rerender = () => useUi.setState({});
  dark.addEventListener('change', rerender);
  return () => dark.removeEventListener('change', rerender);
}

export function setLetterKeys(letterKeys: boolean): void {
  keep(LETTER_KEYS, letterKeys ? 'on' : 'off');
  useUi.setState({ letterKeys });
}
