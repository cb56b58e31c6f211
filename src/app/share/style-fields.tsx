/** The choice of picture and theme for slides, a handout or a film. */
import { useState } from 'react';
import * as strings from '#strings/media.ts';
import { figure as figureTitle } from '#strings/workbench.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Style } from '../../media/illustrator.ts';
import { figureNamed, figureTitles, pictureIds } from '../../protocols/figure-titles.ts';
import { useUi } from '../state/ui.ts';
import { Checkbox, Select } from './fields.tsx';
import type { PanelProps } from './panel-props.ts';

interface FieldProps {
  readonly style: Style;
  readonly onChange: (style: Style) => void;
}

/** Starts with the player's figure. */
export function useStyle({ run: { protocol }, figure }: PanelProps): readonly [Style, (style: Style) => void] {
  const titles = figureTitles(protocol);
  const pane = useUi((state) => state.pane);
  const shown = pane === 'timeline' ? pane : (figureNamed(titles, figure) ?? titles[0])?.id;
  return useState<Style>({ figure: shown, theme: 'light' });
}

export function FigureField({ protocol, style, onChange }: FieldProps & { readonly protocol: ProtocolDefinition }) {
  const titles = [{ id: 'timeline', title: strings.timeline }, ...figureTitles(protocol)];
  const choices = pictureIds(protocol).map((id) => titles.find((one) => one.id === id) ?? { id, title: figureTitle });
  return (
    <Select
      name={strings.picture}
      choices={choices}
      value={style.figure ?? 'scene'}
      onChange={(figure) => onChange({ ...style, figure })}
    />
  );
}

export function ThemeField({ style, onChange }: FieldProps) {
  return (
    <Checkbox
      name={strings.dark}
      value={style.theme === 'dark'}
      onChange={(isDark) => onChange({ ...style, theme: isDark ? 'dark' : 'light' })}
    />
  );
}
