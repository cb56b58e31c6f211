/** Figure, Timeline or Both, and the choice within that view. A tool's view is a fourth choice while it is shown. */

import { diagram } from '#strings/figure-titles.ts';
import * as strings from '#strings/workbench.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { originOf } from '../../../story/origin.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { Select } from '../../../views/ui/select.tsx';
import { type Choice, RadioButtons } from '../../../views/ui/tabs.tsx';
import { session } from '../../document/session/session.ts';
import { choosePane, type Pane, useUi } from '../../document/session/ui.ts';
import { showOverview } from '../picture/tool-views.ts';
import type { View } from '../picture/use-view.ts';
import { stopWatching } from '../picture/watching.ts';
import styles from './player.module.css';

const PANES: readonly Choice<Pane | 'tool'>[] = [
  { id: 'stage', title: strings.figure },
  { id: 'timeline', title: strings.timeline },
  { id: 'both', title: strings.both },
];

const OverviewChoice = extra(async () => (await import('./overview-choice.tsx')).OverviewChoice);

export function ViewSwitch({ pane, usual, figure, figures, map, hasPlot, hasDiagram }: View) {
  const isMany = map !== undefined || hasPlot;
  const tool = isMany ? strings.manyRuns : hasDiagram ? diagram : undefined;
  const choose = (id: Pane | 'tool') => {
    if (id === 'tool') return;
    stopWatching();
    const opening = originOf(session.getState().simulation).gallery?.view;
    if (isOverview(useUi.getState().figure) || figure?.id === DIAGRAM_FIGURE)
      useUi.setState({ figure: opening === DIAGRAM_FIGURE ? undefined : opening });
    choosePane(id, usual);
  };
  return (
    <>
      <RadioButtons
        name={strings.whatFillsTheScreen}
        choices={tool ? [...PANES, { id: 'tool', title: tool }] : PANES}
        value={tool ? 'tool' : pane}
        onChoose={choose}
        className={styles.panes}
      />
      {isMany && <OverviewChoice fault={map} onChoose={showOverview} />}
      {!tool && figures.length > 1 && pane !== 'timeline' && (
        <Select
          className={styles.figures}
          aria-label={strings.figures}
          value={figure?.id}
          choices={figures.map(({ id, title, below }) => ({ id, title: below === undefined ? title : strings.figure }))}
          onChoose={(id) => useUi.setState({ figure: id, pane })}
        />
      )}
    </>
  );
}
