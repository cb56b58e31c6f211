/**
 * For a log with clocks: a button that opens the shown execution as a diagram, or the reason why it cannot be drawn.
 */
import { Suspense, use, useMemo } from 'react';
import * as strings from '#strings/log-diagram.ts';
import { logDiagram } from '../../../media/log/log-diagram.ts';
import { Button } from '../../base/controls/button.tsx';
import { openLogDiagram } from '../../document/navigation/drawn-log.ts';
import { useLog } from './current-log.ts';

export function DiagramOffer() {
  const log = useLog(({ open }) => open?.log);
  const execution = useLog(({ open }) => open?.view.execution);
  const name = useLog(({ open }) => open?.name ?? '');
  const diagram = useMemo(() => log && execution && logDiagram(log, execution, name), [log, execution, name]);
  return <Suspense>{diagram && <Offer diagram={diagram} />}</Suspense>;
}

function Offer({ diagram }: { readonly diagram: ReturnType<typeof logDiagram> }) {
  const made = use(diagram);
  if (!made.ok) return <p>{made.error}</p>;
  return <Button onClick={() => openLogDiagram(made.value)}>{strings.showAsDiagram}</Button>;
}
