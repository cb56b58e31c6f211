/** At the end of a lesson or of homework: the learner's answers as a link or a file for the teacher. */
import { useState } from 'react';
import * as strings from '#strings/lessons.ts';
import { sheetAddress } from '../../../teach/answers/answer-sheet.ts';
import type { AnswerSheet } from '../../../teach/answers/sheet-schema.ts';
import controls from '../../../views/ui/controls.module.css';
import { copyText } from '../../base/browser/clipboard.ts';
import { save } from '../../base/browser/download.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { useNote } from '../../base/controls/use-note.ts';

interface HandInProps {
  /** It is called at each press, because another tab may have answered since this was drawn. */
  readonly sheetFor: (learner: string) => AnswerSheet;
  /** It changes with the answers, so that “Link copied” does not outlast them. */
  readonly version: string;
  /** Left out, the learner types it. */
  readonly learner?: string;
}

export function HandIn({ sheetFor, version, learner }: HandInProps) {
  const [open, setOpen] = useState(false);
  const [name, setName] = useState(learner ?? '');
  const [said, setSaid] = useNote(`${version} ${name}`);
  const link = async () => pageAddress(await sheetAddress(sheetFor(name)));
  const copy = async () => setSaid((await copyText(await link())) ? strings.linkCopied : strings.thisPageMayNotCopy);
  const fileName = () => (learner === undefined ? name.trim() : `${name} - ${sheetFor(name).lesson}`);
  const saveIt = async () => save(`${fileName()}.txt`, `${await link()}\n`, 'text/plain');
  const missing = name.trim() === '';
  // Start collapsed, to save space.
  if (!open) return <Button onClick={() => setOpen(true)}>{strings.handIn}</Button>;
  return (
    <fieldset className={controls.row} style={{ margin: 0, padding: 0, border: 0 }} aria-label={strings.handIn}>
      {learner === undefined && (
        <input
          className={controls.field}
          // biome-ignore lint/a11y/noAutofocus: it takes the place of the button that was pressed
          autoFocus
          aria-label={strings.yourName}
          placeholder={strings.yourName}
          maxLength={100}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      )}
      <Button disabled={missing} onClick={() => void copy()} autoFocus={learner !== undefined}>
        {strings.copyMyAnswers}
      </Button>
      <Button disabled={missing} onClick={() => void saveIt()}>
        {strings.saveAsAFile}
      </Button>
      <span role="status" className={controls.hint}>
        {said}
      </span>
    </fieldset>
  );
}
