import type { ShownGrade } from '../../story/map/trial.ts';
import type { Color } from '../colors.ts';

export interface GradeStyle {
  readonly fill: Color;
  /** Of words on the fill. */
  readonly ink: Color;
  /** Of words and thin bands on the page's surface. */
  readonly strong: Color;
  /** Stands for the words in a narrow span. */
  readonly sign: string;
}

export const GRADE_STYLES: Readonly<Record<ShownGrade, GradeStyle>> = {
  untried: { fill: 'surface', ink: 'muted', strong: 'muted', sign: '' },
  impossible: { fill: 'sunken', ink: 'muted', strong: 'muted', sign: '/' },
  better: { fill: 'effect-better', ink: 'ink', strong: 'role-leading', sign: '+' },
  fine: { fill: 'role-leading-soft', ink: 'role-leading', strong: 'role-leading', sign: '' },
  same: { fill: 'role-following-soft', ink: 'muted', strong: 'muted', sign: '=' },
  undecided: { fill: 'line', ink: 'ink', strong: 'muted', sign: '?' },
  harm: { fill: 'effect-harm', ink: 'ink', strong: 'role-seeking', sign: '!' },
  broken: { fill: 'red', ink: 'surface', strong: 'red', sign: '×' },
};
