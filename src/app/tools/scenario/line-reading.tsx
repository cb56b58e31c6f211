/** Says back the line of a scenario's text that has the caret. */

import { useMemo } from 'react';
import { tellLine } from '../../../story/paraphrase/tell-line.ts';
import { ReadAs } from '../../../views/ui/read-as.tsx';
import { useSession } from '../../document/session/session.ts';

export function LineReading({ text, at }: { readonly text: string; readonly at: number }) {
  const run = useSession(({ simulation }) => simulation);
  const [line = ''] = text.slice(text.slice(0, at).lastIndexOf('\n') + 1).split('\n', 1);
  return <ReadAs words={useMemo(() => tellLine(line, run).join('; '), [line, run])} />;
}
