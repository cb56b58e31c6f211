/** The actions and settings beside the figure of clock drift and skew. */

import { pressedNode } from '../common/pressed-process.ts';
import type { Controls, Scenario, Setting } from '../toolkit.ts';

const DRIFT = { from: -9000, to: 9000, step: 500 };

export const controls = ({ processes }: Scenario): Controls => ({
  actions: [
    { fault: (press) => `skew ${pressedNode(press)} by=100ms`, title: 'Set a clock 0.1 s ahead' },
    { fault: (press) => `skew ${pressedNode(press)} by=-100ms`, title: 'Set it 0.1 s back' },
  ],
  settings: [
    ...processes
      .slice(0, 2)
      .map((process): Setting => ({ clock: 'drift', process, title: `Drift of ${process}`, range: DRIFT })),
    { option: 'bound', title: 'Assumed drift' },
  ],
});
