/** The diagrams of all protocols. They are apart from the definitions, so that a run does not wait for them to load. */
import { own } from '../core/base/own.ts';
import type { Diagram } from '../draw/diagram/diagram.ts';
import { folderOf } from './modules.ts';

const BY_FILE = import.meta.glob<Readonly<Record<string, Diagram>>>('./*/figures/diagrams.ts', {
  import: 'diagrams',
  eager: true,
});

export function diagramOf(protocol: string, figure = ''): Diagram | undefined {
  return own(BY_FILE[`./${folderOf(protocol)}/figures/diagrams.ts`] ?? {}, figure);
}
