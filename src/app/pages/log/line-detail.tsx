/** One line as it is written, with the lab's guess under its words. A press on a word corrects the guess. */
import { DropdownMenu } from 'radix-ui';
import { Fragment } from 'react';
import * as strings from '#strings/plain-log.ts';
import { abridged } from '../../../core/base/words.ts';
import type { ShownLines } from '../../../interop/logs/filter-lines.ts';
import { type EntryToken, entryOf } from '../../../interop/logs/plain/entry.ts';
import { NO_HINTS } from '../../../interop/logs/plain/log-hints.ts';
import { MEANINGS, type Meaning, type PlainLog } from '../../../interop/logs/plain/plain-log.ts';
import { withFilesAsProcesses, withHint } from '../../../interop/logs/plain/with-hint.ts';
import { sourceOf } from '../../../media/log/lanes-of.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import menu from '../../base/controls/menu.module.css';
import { plainStore } from './current-log.ts';
import { changeHints, undoHint, useHinting } from './hinting.ts';
import page from './log-page.module.css';
import styles from './plain-log.module.css';
import { hasHints } from './remembered-hints.ts';

const TITLES: Readonly<Record<Meaning, string>> = { ...strings.meanings, ...strings.roles };
/** Between two words, or after the last. More would make the page slow. */
const MAX_CHARACTERS = 20_000;

export function LineDetail({ shown, entry }: { readonly shown: ShownLines; readonly entry: number | undefined }) {
  return (
    <section className={classes(page.detail, styles.detail)} aria-label={strings.theLine}>
      {entry !== undefined && <WrittenLine shown={shown} entry={entry} />}
      <Hints log={shown.log} />
    </section>
  );
}

function WrittenLine({ shown, entry }: { readonly shown: ShownLines; readonly entry: number }) {
  const { log, execution } = shown;
  const { raw, tokens } = entryOf(log, execution, entry);
  const before = (index: number) =>
    abridged(raw.slice(tokens[index - 1]?.to ?? 0, tokens[index]?.from), MAX_CHARACTERS);
  const hint = ({ from }: EntryToken, meaning: Meaning | undefined) => {
    plainStore.select(entry);
    changeHints(log, withHint(log, execution, entry, from, meaning));
  };
  return (
    <>
      <div className={controls.row}>
        <h3 className={controls.heading} aria-live="polite">
          {sourceOf(shown, entry)}
        </h3>
        <button type="button" className={controls.link} onClick={() => plainStore.zoomTo(entry)}>
          {strings.zoomHere}
        </button>
        <p className={controls.hint}>{log.lanesFrom === 'nothing' ? strings.pressTheProcess : strings.pressAWord}</p>
      </div>
      <div className={styles.written}>
        {tokens.map((token, index) => (
          <Fragment key={token.from}>
            {before(index)}
            <Word token={token} onChoose={(meaning) => hint(token, meaning)} />
          </Fragment>
        ))}
        {before(tokens.length)}
      </div>
    </>
  );
}

function Word({
  token: { text, meaning },
  onChoose,
}: {
  readonly token: EntryToken;
  readonly onChoose: (meaning: Meaning | undefined) => void;
}) {
  const isReading = useHinting(({ status }) => status === 'running');
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className={styles.word} data-meaning={meaning}>
        <span>{text}</span>
        {meaning && <small>{TITLES[meaning]}</small>}
      </DropdownMenu.Trigger>
      <DropdownMenu.Content
        className={classes(menu.menu, styles.meanings)}
        side="top"
        align="start"
        sideOffset={4}
        collisionPadding={8}
        tabIndex={0}
      >
        {[...MEANINGS, undefined]
          .filter((one) => one !== meaning)
          .map((one) => (
            <DropdownMenu.Item
              key={one ?? ''}
              className={menu.item}
              disabled={isReading}
              onSelect={() => onChoose(one)}
            >
              {one === undefined ? strings.noMeaning : TITLES[one]}
            </DropdownMenu.Item>
          ))}
      </DropdownMenu.Content>
    </DropdownMenu.Root>
  );
}

function Hints({ log }: { readonly log: PlainLog }) {
  const { earlier, note } = useHinting();
  return (
    <div className={classes(controls.row, styles.hints)}>
      <Checkbox
        className={styles.check}
        checked={log.lanesFrom === 'files'}
        onChange={(checked) => changeHints(log, withFilesAsProcesses(log.hints, checked))}
      >
        {log.paths.length > 1 ? strings.eachFileIsAProcess : strings.theFileIsAProcess}
      </Checkbox>
      {earlier.length > 0 && <Button onClick={undoHint}>{strings.undoHint}</Button>}
      {hasHints(log.hints) && <Button onClick={() => changeHints(log, NO_HINTS)}>{strings.forgetHints}</Button>}
      <p role="status" className={controls.hint}>
        {note}
      </p>
    </div>
  );
}
