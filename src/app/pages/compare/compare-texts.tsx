/** A line diff of two scenarios. Either can be edited. */

import { useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import { diffLines, shortened } from '../../../core/base/line-diff.ts';
import type { Problem } from '../../../core/base/result.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { parseNewScenario } from '../../../core/scenario/text-or-json.ts';
import type { SideBySideStore, SideName } from '../../../store/side-by-side.ts';
import controls from '../../../views/ui/controls.module.css';
import { Table } from '../../../views/ui/table.tsx';
import { useTextDraft } from '../../base/browser/use-drafts.ts';
import { ProblemList } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { readTyped } from '../../document/catalog/read-typed.ts';
import { RUN_NAMES, setComparedRun } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';

export function ComparedTexts({ store }: { readonly store: SideBySideStore }) {
  const left = useStore(store, (state) => state.left.scenario);
  const right = useStore(store, (state) => state.right.scenario);
  const [texts, rows] = useMemo(() => {
    const { left: one, right: other } = store.getState();
    const printed = { left: printCommented(left, one.protocol), right: printCommented(right, other.protocol) };
    return [printed, shortened(diffLines(lines(printed.left), lines(printed.right)))] as const;
  }, [store, left, right]);
  const [editing, setEditing] = useState<SideName>();
  return (
    <section className={`${controls.card} ${styles.fact}`} aria-label={strings.scenarios}>
      <h2>{strings.scenarios}</h2>
      <Table
        className={styles.texts}
        isBare
        columns={(['left', 'right'] as const).map((side) => (
          <span key={side}>
            <span className={styles.mark} data-side={side} aria-hidden="true" /> {strings.run(RUN_NAMES[side])}{' '}
            <Button aria-label={strings.editTheText(RUN_NAMES[side])} onClick={() => setEditing(side)}>
              {strings.edit}
            </Button>
          </span>
        ))}
      >
        {rows.map((row, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no id
          <tr key={index} data-differs={row.left !== row.right}>
            <td>{row.left}</td>
            <td>{row.right}</td>
          </tr>
        ))}
      </Table>
      {editing !== undefined && (
        <TextEditor
          key={editing}
          store={store}
          side={editing}
          text={texts[editing]}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
}

interface TextEditorProps {
  readonly store: SideBySideStore;
  readonly side: SideName;
  readonly text: string;
  readonly onClose: () => void;
}

function TextEditor({ store, side, text, onClose }: TextEditorProps) {
  const [draft, setDraft, drop] = useTextDraft(text);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const editor = useRef<HTMLDivElement>(null);
  const close = () => {
    drop();
    onClose();
  };
  const run = async () => {
    const read = await readTyped(draft, parseNewScenario);
    if (editor.current === null) return; // the editor was closed while loading
    if (!read.ok) return setProblems(read.error);
    setComparedRun(store, side, read.value);
    close();
  };
  return (
    <div ref={editor} className={styles.editor}>
      <textarea
        className={controls.field}
        aria-label={strings.textOfTheRun(RUN_NAMES[side])}
        rows={Math.min(draft.split('\n').length + 1, 14)}
        spellCheck={false}
        value={draft}
        onChange={({ target }) => setDraft(target.value)}
      />
      {problems.length > 0 && <ProblemList role="alert" problems={problems} />}
      <div className={controls.row}>
        <Button look="primary" onClick={run}>
          {strings.runThisText}
        </Button>
        <Button onClick={close}>{strings.cancel}</Button>
      </div>
    </div>
  );
}

function lines(text: string): readonly string[] {
  return text.trimEnd().split('\n');
}
