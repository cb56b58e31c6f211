/** Under a sheet that was a sequence diagram: the choice among the file's diagrams, and among its branches. */

import { useMemo } from 'react';
import * as strings from '#strings/sequence.ts';
import { type Option, Select } from '../../../views/ui/select.tsx';
import { openSequence, sourceOf } from '../../document/navigation/open-sequence.ts';
import { useSession, useSimulation } from '../../document/session/session.ts';
import styles from './diagram.module.css';

export function BranchChoices() {
  const { title, notes } = useSimulation().scenario;
  const opening = useSession((state) => state.opening);
  // biome-ignore lint/correctness/useExhaustiveDependencies: two diagrams of a file can have the same title and notes
  const found = useMemo(() => sourceOf({ title, notes }), [title, notes, opening]);
  if (found === undefined) return null;
  const { source, sheet } = found;
  const diagrams = sheet.titles.map((title, index) =>
    [strings.diagramOf(index + 1, sheet.titles.length), title].filter(Boolean).join(': '),
  );
  return (
    <div className={styles.branches}>
      {diagrams.length > 1 && (
        <Select
          aria-label={strings.diagram}
          choices={numbered(diagrams)}
          value={sheet.diagram}
          onChoose={(diagram) => openSequence({ ...source, diagram, picks: {} })}
        />
      )}
      {sheet.choices.map(({ index, titles, picked }) => (
        <Select
          key={index}
          aria-label={strings.branch(index + 1)}
          choices={numbered(titles)}
          value={picked}
          onChoose={(branch) => openSequence({ ...source, picks: { ...source.picks, [index]: branch } })}
        />
      ))}
    </div>
  );
}

function numbered(titles: readonly string[]): Option<number>[] {
  return titles.map((title, id) => ({ id, title }));
}
