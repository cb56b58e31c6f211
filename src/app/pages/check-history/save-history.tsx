/** The buttons that save a checked history as a diagram. */

import type { HistoryOperation } from '../../../core/check/recorded-history.ts';
import type { HistoryVerdict } from '../../../core/check/verdict.ts';
import { historyDiagram } from '../../../draw/history/history-diagram.ts';
import { onSurface } from '../../../media/illustrator.ts';
import { Downloads } from '../../tools/share/downloads.tsx';
import { CopyImage, deckOf, fileOf } from '../../tools/share/picture-downloads.tsx';

interface SaveHistoryProps {
  readonly name: string;
  readonly operations: readonly HistoryOperation[];
  readonly verdict: HistoryVerdict;
}

const FORMATS = { svg: 'SVG', png: 'PNG', pdf: 'PDF', tex: 'TikZ' } as const;

export function SaveHistory({ name, operations, verdict }: SaveHistoryProps) {
  const picture = () => ({ ...onSurface(historyDiagram(operations, verdict), 'light'), title: name });
  const maker = (format: keyof typeof FORMATS) => () => fileOf(picture(), format, undefined);
  const downloads = [
    ...(['svg', 'png', 'pdf', 'tex'] as const).map((format) => ({ label: FORMATS[format], make: maker(format) })),
    { label: 'PowerPoint', make: () => deckOf(picture()) },
  ];
  return (
    <Downloads title={name} downloads={downloads} mainButton={<CopyImage subject={verdict} make={maker('png')} />} />
  );
}
