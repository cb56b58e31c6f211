/** Edits a scenario's `initial` lines on cards. */

import { useMemo, useState } from 'react';
import * as strings from '#strings/goal.ts';
import { initialWarnings } from '../../../core/scenario/repair/initial-spelling.ts';
import { withNames } from '../../../story/names.ts';
import controls from '../../../views/ui/controls.module.css';
import type { Card } from './card.ts';
import { Cards, type EditorProps } from './cards.tsx';
import styles from './goal-editor.module.css';
import { startCards, withStart } from './start-cards.ts';
import { useSamples } from './use-samples.ts';

/** A card whose values were refused. It is shown until its process's line changes. */
interface Refused extends Card {
  readonly line: string | undefined;
}

/** Renders nothing if no process stores anything. Values that are refused stay on their card, and out of the scenario. */
export function StartEditor({ scenario, protocol, onChange }: EditorProps) {
  const samples = useSamples(scenario, protocol);
  const [opened] = useState(scenario.initial);
  const applied = useMemo(() => startCards(scenario, protocol, samples, opened), [scenario, protocol, samples, opened]);
  const [refused, setRefused] = useState<readonly Refused[]>([]);
  if (applied.length === 0) return null;
  const lineOf = ({ id }: Card) => JSON.stringify(scenario.initial[id]);
  const set = (card: Card, names: readonly string[], text: string) => {
    const fields = card.fields.map((field) => (names.includes(field.name) ? { ...field, text } : field));
    const next = withStart(scenario, protocol, { ...card, fields });
    const others = refused.filter(({ id }) => id !== card.id);
    setRefused(next.ok ? others : [...others, { id: card.id, fields, problem: next.error, line: lineOf(card) }]);
    if (next.ok) onChange(next.value);
  };
  const cards = applied.map((card) => refused.find(({ id, line }) => id === card.id && line === lineOf(card)) ?? card);
  const [warning] = Object.values(scenario.initial).flatMap((one) =>
    initialWarnings(one, protocol, scenario.processes),
  );
  const why = warning ?? protocol.whyImpossibleStart?.(scenario);
  return (
    <div className={styles.editor}>
      <Cards cards={cards} scenario={scenario} protocol={protocol} onSet={set} />
      <p className={controls.hint}>{strings.startHint}</p>
      <p role="status" className={styles.warning}>
        {why && withNames({ scenario, protocol }, why)}
      </p>
    </div>
  );
}
