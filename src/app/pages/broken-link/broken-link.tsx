/** The page for a link that does not parse: lists the problems and lets the user correct the text or go back. */

import { useState } from 'react';
import * as strings from '#strings/pages.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { LinkFailure } from '../../../core/scenario/link/read-link.ts';
import controls from '../../../views/ui/controls.module.css';
import { currentHash } from '../../base/browser/page-address.ts';
import { useTextDraft } from '../../base/browser/use-drafts.ts';
import { ProblemList } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { readTyped } from '../../document/catalog/read-typed.ts';
import { backToWork, openRun } from '../../document/navigation/open-run.ts';
import { saveCurrentRun } from '../../document/saving/autosave.ts';
import { noteInput } from '../../document/session/input-notes.ts';
import styles from './broken-link.module.css';

export function BrokenLink({ failure, hash }: { readonly failure: LinkFailure; readonly hash: string }) {
  const [text, setText, drop] = useTextDraft(failure.text);
  const [problems, setProblems] = useState<readonly Problem[]>(failure.problems);
  const open = async () => {
    const address = currentHash();
    const read = await readTyped(text);
    if (currentHash() !== address) return; // the user has navigated away
    if (!read.ok) return setProblems(read.error);
    openRun(read.value, failure.view.at);
    if (text !== failure.text) void saveCurrentRun();
    drop();
    noteInput({ warnings: read.value.warnings });
  };
  return (
    <main className={styles.page}>
      <h1>
        {strings.thisLabel} {hash.startsWith('#/yours/') ? strings.run : strings.link} {strings.cannotBeOpened}
      </h1>
      <div role="alert" data-testid="problems">
        <ProblemList problems={problems} />
      </div>
      {!hash.startsWith('#/yours/') && <p className={controls.hint}>{strings.linksGetCut}</p>}
      {failure.text === '' ? (
        <p className={controls.hint}>
          {strings.theLinkWas} <code>{hash.slice(0, 200)}</code>
        </p>
      ) : (
        <>
          <label htmlFor="broken-text" className={controls.label}>
            {strings.itsTextCorrectItHere}
          </label>
          <textarea
            id="broken-text"
            className={`${controls.field} ${styles.text}`}
            rows={10}
            spellCheck={false}
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        </>
      )}
      <div className={controls.row}>
        {failure.text !== '' && (
          <Button look="primary" onClick={open}>
            {strings.open}
          </Button>
        )}
        <Button onClick={backToWork}>{strings.backToMyRun}</Button>
      </div>
      <p className={controls.hint}>{strings.yourOwnRunIsKept}</p>
    </main>
  );
}
