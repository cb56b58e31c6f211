/** The nodes' standard error up to the playhead. */

import { useEffect, useMemo, useState } from 'react';
import * as strings from '#strings/tape.ts';
import { printable } from '../../../analysis/programs/printable.ts';
import { nodesOf } from '../../../analysis/programs/settings.ts';
import type { Tape } from '../../../analysis/programs/tape.ts';
import { countWhile } from '../../../core/base/count-while.ts';
import { abridged, timeText } from '../../../core/base/words.ts';
import controls from '../../../views/ui/controls.module.css';
import { plainOptions, Select } from '../../../views/ui/select.tsx';
import { Button } from '../../base/controls/button.tsx';
import { useCursor, useSession } from '../../document/session/session.ts';
import styles from './tape.module.css';

const PAGE_LINES = 100;
const MAX_LINE_LENGTH = 1000;

export function LogPanel({ tape }: { readonly tape: Tape }) {
  const nodes = nodesOf(tape.settings);
  const [chosen, setChosen] = useState('');
  const [filter, setFilter] = useState('');
  const [limit, setLimit] = useState(PAGE_LINES);
  const pressed = useSession(({ selection }) => (selection?.kind === 'process' ? selection.process : undefined));
  useEffect(() => setChosen((before) => pressed ?? before), [pressed]);
  const node = nodes.includes(chosen) ? chosen : '';
  const lines = useMemo(
    () =>
      tape.log.filter(
        (line) => (node === '' || line.node === node) && line.text.toLowerCase().includes(filter.toLowerCase()),
      ),
    [tape, node, filter],
  );
  const cursor = useCursor();
  const end = countWhile(lines, ({ at }) => at <= cursor);
  const start = Math.max(0, end - limit);
  if (tape.log.length === 0) return <p>{strings.noLog}</p>;
  const choices = [{ id: '', title: strings.allNodes }, ...plainOptions(nodes)];
  return (
    <>
      <div className={styles.filters}>
        <Select aria-label={strings.node} value={node} choices={choices} onChoose={setChosen} />
        <input
          type="search"
          className={controls.field}
          aria-label={strings.filter}
          placeholder={strings.filter}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
        />
      </div>
      <p className={controls.hint}>{strings.linesSoFar(end, lines.length)}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section className={styles.log} tabIndex={0} aria-label={strings.logs}>
        <ol>
          {lines
            .slice(start, end)
            .map((line, offset) => ({ ...line, number: start + offset }))
            .map((line) => (
              <li key={line.number}>
                <span>{`${timeText(line.at)} ${line.node}`}</span> {printable(abridged(line.text, MAX_LINE_LENGTH))}
              </li>
            ))}
        </ol>
        {start > 0 && <Button onClick={() => setLimit(limit + PAGE_LINES)}>{strings.showMore(start)}</Button>}
      </section>
    </>
  );
}
