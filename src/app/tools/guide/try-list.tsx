/** The "Things to try" buttons. A press applies the edit, and a second press reverts it. */

import { Check, Play } from 'lucide-react';
import { useId } from 'react';
import { normalEdit } from '../../../core/scenario/normal.ts';
import type { Scenario } from '../../../core/sim/scenario.ts';
import { refusalText } from '../../../store/refusal.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { session, useScenario } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { useVeil } from '../../document/session/veil.ts';
import { isApplied } from './change.ts';
import styles from './guide.module.css';
import { pressTry } from './press-try.ts';
import { isAsWritten, scenarioAfter, type Try } from './tries.ts';
import { useTries } from './use-guide.ts';

export function TryList() {
  const tries = useTries();
  const scenario = useScenario();
  const named = useNames();
  const id = useId();
  const hasOutcomes = useVeil() === undefined && isAsWritten(scenario, tries);
  return (
    <ul className={styles.tries} lang={langOf(`protocol:${scenario.protocol}`)}>
      {tries.map((one, index) => {
        const isDone = isApplied(scenario, one);
        const Icon = isDone ? Check : Play;
        const obstacle = isDone ? undefined : obstacleTo(one, tries, scenario);
        const note = obstacle ?? (hasOutcomes ? named(one.outcome) : undefined);
        return (
          <li key={one.action}>
            <button
              type="button"
              className={styles.action}
              aria-pressed={isDone}
              disabled={obstacle !== undefined}
              aria-describedby={note !== undefined ? `${id}-${index}` : undefined}
              onClick={() => pressTry(one, tries, named(one.action))}
            >
              <Icon size={13} aria-hidden="true" />
              {named(one.action)}
            </button>
            {note !== undefined && (
              <p id={`${id}-${index}`} className={styles.outcome}>
                {note}
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** After other edits, a try may need a process that is gone or a fault that the model excludes. */
function obstacleTo(one: Try, tries: readonly Try[], scenario: Scenario): string | undefined {
  const tried = scenarioAfter(scenario, one, tries);
  const result = normalEdit(scenario, tried, session.getState().simulation.protocol);
  return result.ok ? undefined : refusalText(result.error, tried, one.action);
}
