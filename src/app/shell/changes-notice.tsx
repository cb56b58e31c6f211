/** Reports the side effects of an edit on other faults, requests and texts. Later edits do not hide the notice. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/changed-lines.ts';
import { close, undo } from '#strings/shell.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { lastChanges } from '../../store/last-changes.ts';
import { plannedRun } from '../../store/live.ts';
import type { Change } from '../../story/changed-lines.ts';
import { useTimeout } from '../../views/ui/use-timeout.ts';
import { Button } from '../base/controls/button.tsx';
import { session, useSession, useWithPlayhead } from '../document/session/session.ts';
import { useVeil } from '../document/session/veil.ts';
import styles from './notices.module.css';

const SHOWN_MS = 15_000;
const MAX_SENTENCES = 3;

interface Step {
  /** The scenario before the edit. It identifies the undo step. */
  readonly before: Scenario;
  readonly changes: readonly Change[];
}

/** `first`: the scenario before the edit that made the page load this code. */
export function ChangesNotice({ first, isAtTop }: { readonly first: Scenario; readonly isAtTop: boolean }) {
  const [steps, forget] = useSteps(first);
  const [isRead, setRead] = useState(false);
  const isVeiled = useVeil() !== undefined;
  const changes = steps.toReversed().flatMap((step) => step.changes);
  // While the future is hidden, a change is reported only once the playhead has reached it.
  const shownUntil = useWithPlayhead(({ cursor }) =>
    isVeiled ? Math.max(0, ...changes.map(({ knownAt }) => knownAt).filter((at) => at <= cursor)) : Infinity,
  );
  const texts = [...new Set(changes.filter(({ knownAt }) => knownAt <= shownUntil).map(({ text }) => text))];
  const hide = () => forget(shownUntil);
  const text = texts.join(' ');
  useTimeout(text !== '' && !isRead && SHOWN_MS, hide, [text]);
  if (text === '') return null;
  const end = () => {
    setRead(false);
    hide();
  };
  const undoAll = () => {
    const { past } = session.getState();
    const index = past.findIndex(({ scenario }) => scenario === steps[0]?.before);
    for (let count = index < 0 ? 0 : past.length - index; count > 0; count -= 1) session.undo();
    end();
  };
  return (
    <aside
      className={`${styles.notice} ${styles.changes}`}
      data-top={isAtTop}
      aria-label={strings.alsoChanged}
      onFocus={() => setRead(true)}
      onBlur={() => setRead(false)}
    >
      <div role="alert">
        {texts.slice(0, MAX_SENTENCES).join(' ')}
        {texts.length > MAX_SENTENCES && (
          <details>
            <summary>{strings.moreChanges(texts.length - MAX_SENTENCES)}</summary>
            {texts.slice(MAX_SENTENCES).join(' ')}
          </details>
        )}
      </div>
      <Button look="plain" onClick={undoAll}>
        {undo}
      </Button>
      <Button look="plain" onClick={end}>
        {close}
      </Button>
    </aside>
  );
}

/**
 * Returns the edits whose changes are shown, oldest first, and a function that drops the changes up to a given time.
 */
function useSteps(first: Scenario): readonly [readonly Step[], (until: TrueTime) => void] {
  const [steps, setSteps] = useState(() => stepsSince(first));
  const before = useSession(({ past }) => past.at(-1)?.scenario);
  const ended = useSession((state) => {
    const run = plannedRun(state);
    return run.status === 'running' ? undefined : run.scenario;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the changes are read again when the run has ended
  useEffect(() => {
    const state = session.getState();
    const changes = lastChanges(state);
    const isUndone = state.future.length > 0;
    const isDone = (step: Step) => state.past.some(({ scenario }) => scenario === step.before);
    setSteps((old) => {
      const kept = old.filter((step) => isDone(step) && (isUndone || step.before !== before));
      return before && changes.length > 0 ? [...kept, { before, changes }] : kept;
    });
  }, [before, ended]);
  const forget = (until: TrueTime) =>
    setSteps((old) =>
      old
        .map((step) => ({ ...step, changes: step.changes.filter(({ knownAt }) => knownAt > until) }))
        .filter(({ changes }) => changes.length > 0),
    );
  return [steps, forget];
}

/** The edits that were made while this module was loading, except the latest, which the effect in `useSteps` adds. */
function stepsSince(first: Scenario): readonly Step[] {
  const state = session.getState();
  const start = state.past.findIndex(({ scenario }) => scenario === first);
  return state.past.flatMap(({ scenario: before }, index) => {
    const { simulation, lineage = state.lineage } = state.past[index + 1] ?? {};
    if (start < 0 || index < start || simulation === undefined) return [];
    const changes = lastChanges({ ...state, simulation, lineage, past: state.past.slice(0, index + 1) });
    return changes.length === 0 ? [] : { before, changes };
  });
}
