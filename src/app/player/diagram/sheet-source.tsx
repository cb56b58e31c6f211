/** Under a sheet that was a sequence diagram: the choice of its branches, and what was assumed and skipped. */

import { useMemo } from 'react';
import * as strings from '#strings/sequence.ts';
import type { Choice } from '../../../interop/sequences/sheet/steps.ts';
import controls from '../../../views/ui/controls.module.css';
import { openSequence, sourceOf } from '../../document/navigation/open-sequence.ts';
import { useSession, useSimulation } from '../../document/session/session.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import styles from './diagram.module.css';

export function SheetSource() {
  const { title, notes } = useSimulation().scenario;
  const opening = useSession((state) => state.opening);
  // biome-ignore lint/correctness/useExhaustiveDependencies: two diagrams of a file can have the same title and notes
  const found = useMemo(() => sourceOf({ title, notes }), [title, notes, opening]);
  if (hidesEvents(useVeil())) return null;
  return (
    <div className={styles.source}>
      {found && <Choices {...found} />}
      <details>
        <summary>{notes}</summary>
      </details>
    </div>
  );
}

function Choices({ source, sheet }: NonNullable<ReturnType<typeof sourceOf>>) {
  const diagrams = sheet.titles.map((title, index) =>
    [strings.diagramOf(index + 1, sheet.titles.length), title].filter(Boolean).join(': '),
  );
  return (
    <>
      {diagrams.length > 1 && (
        <Select
          name={strings.diagram}
          titles={diagrams}
          picked={sheet.diagram}
          onPick={(diagram) => openSequence({ ...source, diagram, picks: {} })}
        />
      )}
      {sheet.choices.map(({ index, titles, picked }) => (
        <Select
          key={index}
          name={strings.branch(index + 1)}
          titles={titles}
          picked={picked}
          onPick={(branch) => openSequence({ ...source, picks: { ...source.picks, [index]: branch } })}
        />
      ))}
    </>
  );
}

interface SelectProps extends Pick<Choice, 'titles' | 'picked'> {
  readonly name: string;
  readonly onPick: (index: number) => void;
}

function Select({ name, titles, picked, onPick }: SelectProps) {
  return (
    <select
      className={controls.field}
      aria-label={name}
      value={titles[picked]}
      onChange={({ target }) => onPick(target.selectedIndex)}
    >
      {titles.map((title) => (
        <option key={title} value={title}>
          {title}
        </option>
      ))}
    </select>
  );
}
