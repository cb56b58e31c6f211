import type { ComponentType } from 'react';
import { present } from '../../../core/base/assert.ts';
import type { FigureProps } from '../../../views/figure.ts';

/** The view of one of the protocol's diagrams, or of `history`. */
export async function loadFigure(protocol: string, id: string): Promise<ComponentType<FigureProps>> {
  if (id === 'history') return (await import('../../../views/history/run-history.tsx')).RunHistory;
  const [{ diagramOf }, { DiagramView }] = await Promise.all([
    import('../../../protocols/diagrams.ts'),
    import('../../../views/scene/diagram-view.tsx'),
  ]);
  const diagram = present(diagramOf(protocol, id), `diagram "${id}" of ${protocol}`);
  return (props: FigureProps) => <DiagramView {...props} diagram={diagram} />;
}
