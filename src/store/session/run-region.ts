/**
 * The region that manages the session's run, and tracks whether a drag is previewing another. It raises an event for
 * the other regions after each change.
 */

import * as strings from '#strings/notices.ts';
import { assert } from '../../core/base/assert.ts';
import { isPastEnd, plannedRun } from '../live.ts';
import { nextNotice } from '../notice.ts';
import { referenceOf, restoreReference } from '../what-if.ts';
import { cursorBeforeEdit, drag, edit, isPressAtPlayhead, replace, revise } from './editing.ts';
import { change, chart } from './events.ts';
import { seek } from './moving.ts';
import { beginEagerly, openedAt } from './opening.ts';
import type { SessionData } from './state.ts';
import { returnTime, takeStep } from './undoing.ts';

const open = change<'open'>((state, { run, at, shows, recording }) => ({
  ...openedAt('trace' in run ? run : beginEagerly(state, run, at), at, shows),
  recording,
  opening: state.opening + 1,
}));

const stateBeforeEdit = (state: SessionData) => ({
  before: state.simulation.scenario,
  cursor: cursorBeforeEdit(state),
});

const applyEdit = chart.enqueueActions(({ context, event, enqueue }) => {
  assert(event.type === 'edit', 'an edit');
  const edited = edit(context, event);
  if (!edited.ok) return enqueue.assign({ draft: undefined, notice: edited.error });
  enqueue.assign(edited.value);
  const { actsAt, isExact = false } = event;
  const isActing = edited.value.past?.at(-1)?.pressed !== undefined;
  enqueue.raise({ type: 'edited', ...stateBeforeEdit(context), actsAt, isActing, isExact });
  if (isPressAtPlayhead(context, event)) enqueue.raise({ type: 'pressed' });
});

const applyDrag = chart.enqueueActions(({ context, event, enqueue }) => {
  assert(event.type === 'drag', 'a drag');
  enqueue.assign(drag(context, event));
  enqueue.raise({ type: 'dragged', ...stateBeforeEdit(context), actsAt: undefined, isActing: false, isExact: false });
});

const applyUndo = chart.enqueueActions(({ context, event, enqueue }) => {
  assert(event.type === 'undo', 'Undo or Redo');
  const entry = context[event.side].at(-1);
  if (entry === undefined) return enqueue.assign({ draft: undefined });
  if (context.isPresenting && !entry.isPresented)
    return enqueue.assign({ draft: undefined, notice: nextNotice(context.notice, strings.preparedRunStays) });
  enqueue.assign(takeStep(context, entry, event.side));
  const returns = returnTime(entry, event.side) !== undefined;
  enqueue.raise(returns ? { type: 'returned', isPress: entry.pressed !== undefined } : { type: 'changed' });
});

const changed = chart.raise({ type: 'changed' });

export const runRegion = chart.createStateConfig({
  initial: 'steady',
  states: { steady: {}, dragging: { tags: 'isDragging' } },
  on: {
    open: { target: '.steady', actions: open },
    edit: { target: '.steady', actions: applyEdit },
    drag: { target: '.dragging', actions: applyDrag },
    undo: { target: '.steady', actions: applyUndo },
    replace: {
      target: '.steady',
      actions: [change<'replace'>((state, { run, label, options }) => replace(state, run, label, options)), changed],
    },
    revise: {
      target: '.steady',
      actions: [change<'revise'>((state, { run, label, options }) => revise(state, run, label, options)), changed],
    },
    fork: {
      actions: [
        change((state) => (isPastEnd(state.simulation) ? seek(state, plannedRun(state).scenario.duration) : {})),
        change((state) => ({ reference: state.reference ?? referenceOf(state) })),
        changed,
      ],
    },
    backToOld: { target: '.steady', actions: change((state) => ({ ...restoreReference(state), draft: undefined })) },
    surround: {
      actions: change<'surround'>((state, { surroundings }) => ({
        ...surroundings,
        ...(surroundings.isPresenting !== state.isPresenting && { openCopy: undefined }),
        ...(!surroundings.keepsEnd && { stretch: undefined }),
      })),
    },
    update: { actions: change<'update'>((state, event) => event.change(state)) },
  },
});
