/** The choice of picture and theme for a file, slides, a handout or a film. */

import { useState } from 'react';
import { mapOf } from '#strings/map.ts';
import * as strings from '#strings/media.ts';
import { plot } from '#strings/plot.ts';
import { figure as figureTitle } from '#strings/workbench.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Style } from '../../../media/illustrator.ts';
import { figureNamed, figureTitles, pictureIds } from '../../../story/figure-titles.ts';
import { MAP_FAULTS, mapFigureId, PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { FAULT_TITLES } from '../../../story/map/tell-map.ts';
import { useUi } from '../../document/session/ui.ts';
import { useMayLookAhead } from '../../player/background/use-sees-ahead.ts';
import { useView, type View } from '../../player/picture/use-view.ts';
import { SelectField, Switch } from './fields.tsx';
import type { PanelProps } from './panel-props.ts';

interface FieldProps {
  readonly style: Style;
  readonly onChange: (style: Style) => void;
}

/** Starts with the player's figure. `hasMaps`: that may be a fault map or the plot. */
export function useStyle(
  { run: { protocol }, figure }: Pick<PanelProps, 'run' | 'figure'>,
  hasMaps = true,
): readonly [Style, (style: Style) => void] {
  const titles = figureTitles(protocol);
  const pane = useUi((state) => state.shownPane);
  const clocks = useUi((state) => state.clocks);
  const shown = pane === 'timeline' ? pane : (figureNamed(titles, figure) ?? titles[0])?.id;
  const overview = overviewIn(useView(undefined, false));
  return useState<Style>({ figure: (hasMaps && overview) || shown, theme: 'light', clocks });
}

interface FigureFieldProps extends FieldProps {
  readonly protocol: ProtocolDefinition;
  readonly hasMaps?: boolean;
}

export function FigureField({ protocol, style, onChange, hasMaps = true }: FigureFieldProps) {
  const faults = useMayLookAhead() && hasMaps ? MAP_FAULTS : [];
  const maps = faults.map((fault) => ({ id: mapFigureId(fault), title: mapOf(FAULT_TITLES[fault]) }));
  const titles = [{ id: 'timeline', title: strings.timeline }, ...figureTitles(protocol)];
  const choices = pictureIds(protocol).map((id) => titles.find((one) => one.id === id) ?? { id, title: figureTitle });
  return (
    <SelectField
      name={strings.picture}
      choices={[...choices, ...maps, ...(maps.length > 0 ? [{ id: PLOT_FIGURE, title: plot }] : [])]}
      value={style.figure ?? 'scene'}
      onChange={(figure) => onChange({ ...style, figure })}
    />
  );
}

export function ThemeField({ style, onChange }: FieldProps) {
  return (
    <Switch
      name={strings.dark}
      value={style.theme === 'dark'}
      onChange={(isDark) => onChange({ ...style, theme: isDark ? 'dark' : 'light' })}
    />
  );
}

/** The id of the figure, if it shows many runs. */
export function overviewIn({ map, hasPlot }: View): string | undefined {
  return hasPlot ? PLOT_FIGURE : map && mapFigureId(map);
}
