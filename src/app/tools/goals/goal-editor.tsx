/** Edits a scenario's goal, on cards or as text. */
import { type PropsWithChildren, useEffect, useEffectEvent, useMemo, useState } from 'react';
import * as strings from '#strings/goal.ts';
import { goalWarning } from '../../../core/scenario/hints/goal-warning.ts';
import { type GoalNames, goalNames } from '../../../core/sim/goal/names.ts';
import { readGoal } from '../../../core/sim/goal/read-goal.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { ManualLink } from '../../base/controls/manual-link.tsx';
import suggestions from '../../base/controls/suggestions.module.css';
import { Cards, type EditorProps } from './cards.tsx';
import { examplesOf } from './examples.ts';
import { goalCards } from './goal-cards.ts';
import styles from './goal-editor.module.css';
import { GoalField } from './goal-field.tsx';
import { saysMore, withCondition, withPart } from './goal-text.ts';
import { useSamples } from './use-samples.ts';

/** While the text is empty or wrong, the scenario has no goal. So nobody searches for a goal that is not the one shown. */
export function GoalEditor({ scenario, protocol, onChange, children }: PropsWithChildren<EditorProps>) {
  const names = useMemo(() => goalNames(scenario, protocol), [scenario, protocol]);
  const samples = useSamples(scenario, protocol);
  const [draft, setDraft] = useState<{ readonly text: string; readonly goal: string | undefined }>();
  if (draft !== undefined && draft.goal !== scenario.goal) setDraft(undefined);
  const text = draft?.text ?? scenario.goal ?? '';
  const problem = problemOf(text, names);
  const warning = useTask([scenario, protocol], goalWarning).last;
  const type = (next: string) => {
    const { goal: before, ...rest } = scenario;
    const goal = problemOf(next, names) === undefined ? oneLine(next) : undefined;
    setDraft({ text: next, goal });
    if (goal !== before) onChange(goal === undefined ? rest : { ...rest, goal });
  };
  // A change of the processes can make a wrong text right.
  const isUnsent = problem === undefined && scenario.goal === undefined;
  const send = useEffectEvent(() => type(text));
  useEffect(() => void (isUnsent && send()), [isUnsent]);
  const cards = goalCards(text, { scenario, protocol, names, samples });
  const shown = cards.flatMap(({ id, fields }) => fields.map(({ name }) => `${id}.${name}`));
  return (
    <>
      <GoalField
        text={text}
        problem={text.trim() === '' ? undefined : problem}
        warning={warning?.inputs[0].goal === scenario.goal ? warning?.value : undefined}
        names={names}
        samples={samples}
        protocol={protocol}
        onType={type}
      />
      {children}
      <details>
        <summary>{strings.goalOnCards}</summary>
        <Cards
          cards={cards}
          scenario={scenario}
          protocol={protocol}
          onSet={({ id }, fields, value) =>
            type(fields.reduce((goal, field) => withCondition(goal, `${id}.${field}`, value), text))
          }
        />
        <p className={controls.hint}>{saysMore(text, shown) ? strings.cardsShowAPart : strings.cardsHint}</p>
      </details>
      <details>
        <summary>{strings.examples}</summary>
        <div className={styles.examples}>
          {examplesOf(protocol, names, samples).map((one) => (
            <button
              key={one.text}
              type="button"
              className={suggestions.offer}
              onClick={() => type(withPart(text, one.text))}
            >
              {one.meaning} <code>{one.text}</code>
            </button>
          ))}
          <ManualLink page="goals" />
        </div>
      </details>
    </>
  );
}

function problemOf(text: string, names: GoalNames): string | undefined {
  const read = readGoal(oneLine(text), names);
  return read.ok ? read.value.misfit : read.error;
}

function oneLine(text: string): string {
  return text.trim().replace(/\s*\n\s*/g, ' ');
}
