import * as strings from '#strings/presenter.ts';
import { own } from '../../../core/base/own.ts';
import { stepEvent } from '../../../store/event-steps.ts';
import { withNames } from '../../../story/names.ts';
import { copyText } from '../../base/browser/clipboard.ts';
import { isField, usesKey } from '../../base/controls/focused-control.ts';
import { getOpen } from '../../document/open/open.ts';
import { usePresenting } from '../../document/open/presenting.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { questionText } from './audience-link.ts';
import { closeTop, openNotes } from './full-screen.ts';
import { handleRemote, turnSlide } from './slides.ts';

/** The returned function stops listening. */
export function listenForPresenterKeys(): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener('keydown', onKey, { capture: true, signal });
  document.addEventListener('keydown', onArrow, { signal });
  return () => listening.abort();
}

/** Arrows turn the slide, unless a focused figure, tab row or dialog uses them. */
function onArrow(event: KeyboardEvent): void {
  const { key, target, shiftKey, ctrlKey, metaKey, altKey, defaultPrevented } = event;
  if ((key !== 'ArrowRight' && key !== 'ArrowLeft') || shiftKey || ctrlKey || metaKey || altKey) return;
  if (!isChoice(target) && (defaultPrevented || isField(target) || usesKey(target, key))) return;
  event.preventDefault();
  event.stopPropagation();
  turnSlide(key === 'ArrowRight' ? 1 : -1);
}

/** These keep the focus after a choice, and must not take the presenter's keys. ↑ and ↓ still change them. */
const CHOICES = 'select, [type="range"], [type="checkbox"], [role="radio"]';

function isChoice(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches(CHOICES) && target.closest('[role="dialog"]') === null;
}

/** Clickers send Page Down and Page Up, and `b` or `.` for a dark screen. */
function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (useUi.getState().dialog !== undefined) return; // it has its own keys
  // The browser closes it.
  if (event.key === 'Escape' && document.querySelector('[popover]:popover-open')) return event.stopPropagation();
  const { target, key } = event;
  if (isChoice(target)) onArrow(event);
  const act = own(KEYS, key);
  if (act === undefined || (target instanceof Element && isField(target) && !target.matches(CHOICES))) return;
  event.preventDefault();
  event.stopPropagation();
  act();
}

const KEYS: Readonly<Record<string, () => void>> = {
  PageDown: () => turnSlide(1),
  PageUp: () => turnSlide(-1),
  '>': () => stepEvent(session, 1),
  '<': () => stepEvent(session, -1),
  b: () => handleRemote({ kind: 'blank' }),
  '.': () => handleRemote({ kind: 'blank' }),
  q: () => handleRemote({ kind: 'code' }),
  p: togglePen,
  c: () => void copyQuestion(),
  n: openNotes,
  u: toggleFuture,
  '1': () => useUi.setState({ pane: 'stage' }),
  '2': () => useUi.setState({ pane: 'timeline' }),
  '3': toggleDetails,
  '4': () => useUi.setState({ pane: 'both' }),
  '5': toggleHistory,
  Escape: closeTop,
};

export function toggleDetails(): void {
  usePresenting.setState(({ details }) => ({ details: !details }));
}

export function toggleHistory(): void {
  usePresenting.setState(({ history }) => ({ history: !history, details: false }));
}

export function togglePen(): void {
  usePresenting.setState(({ pen }) => ({ pen: !pen }));
}

export async function copyQuestion(): Promise<void> {
  const open = getOpen().lesson;
  const question = open?.lesson.steps[open.step]?.question;
  if (question === undefined) return;
  const copied = await copyText(withNames(session.getState().simulation, questionText(question)));
  session.tell(copied ? strings.questionAndChoicesCopied : strings.thisPageMayNotCopy);
}

export function toggleFuture(): void {
  useUi.setState(({ isStepwise }) => ({ isStepwise: !isStepwise, path: undefined }));
}
