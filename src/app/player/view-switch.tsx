/** Figure, Timeline or Both, and the list of the protocol's figures. */
import * as strings from '#strings/workbench.ts';
import { type Choice, RadioButtons } from '../../views/ui/tabs.tsx';
import { choosePane, type Pane, useUi } from '../state/ui.ts';
import styles from './player.module.css';
import type { View } from './use-view.ts';

const PANES: readonly Choice<Pane>[] = [
  { id: 'stage', title: strings.figure },
  { id: 'timeline', title: strings.timeline },
  { id: 'both', title: strings.both },
];

export function ViewSwitch({ pane, usual, figure, figures }: View) {
  return (
    <>
      <RadioButtons
        name={strings.whatFillsTheScreen}
        choices={PANES}
        value={pane}
        onChoose={(id) => choosePane(id, usual)}
        className={styles.panes}
      />
      {figures.length > 1 && pane !== 'timeline' && (
        <select
          className={styles.figures}
          aria-label={strings.figures}
          value={figure?.id}
          onChange={({ target }) => useUi.setState({ figure: target.value, pane })}
        >
          {figures.map(({ id, title, below }) => (
            <option key={id} value={id}>
              {below === undefined ? title : strings.figure}
            </option>
          ))}
        </select>
      )}
    </>
  );
}
