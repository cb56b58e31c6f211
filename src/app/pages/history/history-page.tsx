/** Check a history: from a file, pasted or dropped; against every model, with what explains or contradicts it drawn. */

import { type DragEvent, useMemo, useState } from 'react';
import { LOCALE } from '#language';
import * as strings from '#strings/history.ts';
import { HISTORY_MODELS, type HistoryModel } from '../../../check/check-history.ts';
import type { HistoryVerdict } from '../../../check/verdict.ts';
import { excerptOf } from '../../../views/history/history-part.ts';
import { HistoryPicture } from '../../../views/history/history-picture.tsx';
import { OperationTable } from '../../../views/history/operation-table.tsx';
import controls from '../../../views/ui/controls.module.css';
import { type Choice, Tabs } from '../../../views/ui/tabs.tsx';
import { backToWork } from '../../shell/address.ts';
import { Brand } from '../../shell/brand.tsx';
import { HISTORY_EXAMPLES } from './history-examples.ts';
import styles from './history-page.module.css';
import { cancelCheck, checkFile, checkText, useHistory } from './history-run.ts';

const NAMES: Readonly<Record<HistoryModel, string>> = {
  linearizable: 'linearizable',
  sequential: strings.sequentiallyConsistent,
  eventual: strings.eventuallyConsistent,
};
/** Among more operations than these a conflict is hard to see. */
const FEW = 30;
const SIGNS = { holds: '✓', violated: '✗', undecided: '?' } as const;
const FORMATS = {
  json: strings.lightconesJson,
  edn: strings.ednAsJepsenAndPorcupine,
  log: strings.linesOfAJepsenLog,
};

export function HistoryPage() {
  const [over, setOver] = useState(false);
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    const [file] = event.dataTransfer.files;
    if (file !== undefined) void checkFile(file);
  };
  return (
    <main
      className={`${controls.page} ${styles.page}`}
      data-over={over}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
      <div className={controls.top}>
        <Brand />
        <h1>{strings.checkAHistory}</h1>
        <button type="button" className={controls.button} onClick={backToWork}>
          {strings.backToTheWorkbench}
        </button>
      </div>
      <Source />
      <Outcome />
    </main>
  );
}

/** Where the history comes from. */
function Source() {
  const [text, setText] = useState('');
  const open = (next: string, name: string) => {
    setText(next);
    checkText(next, name);
  };
  return (
    <section className={`${controls.card} ${styles.card}`} aria-label={strings.theHistory}>
      <p className={controls.hint}>{strings.theOperationsOfClients}</p>
      <textarea
        className={`${controls.field} ${styles.text}`}
        aria-label={strings.historyAsText}
        spellCheck={false}
        placeholder='[{ "client": "C1", "op": "write", "key": "x", "value": "1", "invoke": 0, "return": 5, "result": null, "status": "ok" }]'
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <div className={controls.row}>
        <button
          type="button"
          className={`${controls.button} ${controls.primary}`}
          disabled={text.trim() === ''}
          onClick={() => checkText(text, strings.pastedText)}
        >
          {strings.check}
        </button>
        <label className={`${controls.button} ${styles.file}`}>
          {strings.openAFile}
          <input
            type="file"
            onChange={({ target }) => {
              const [file] = target.files ?? [];
              if (file !== undefined) void checkFile(file);
              target.value = '';
            }}
          />
        </label>
        <span className={controls.label}>{strings.examples}</span>
        {HISTORY_EXAMPLES.map((example) => (
          <button
            key={example.title}
            type="button"
            className={controls.button}
            onClick={() => open(example.text, example.title)}
          >
            {example.title}
          </button>
        ))}
      </div>
    </section>
  );
}

function Outcome() {
  const { phase, name, history, verdicts, message } = useHistory();
  const [model, setModel] = useState<HistoryModel>('linearizable');
  const [chosen, setChosen] = useState<number>();
  const verdict = verdicts[model];
  const excerpt = useMemo(
    () =>
      history !== undefined && history.operations.length > FEW ? excerptOf(history.operations, verdict) : undefined,
    [history, verdict],
  );
  if (phase === 'empty') return null;
  if (phase === 'unreadable')
    return (
      <p className={controls.error} role="alert">
        {name}: {message}
      </p>
    );
  if (history === undefined) return <p role="status">{strings.reading(name)}</p>;
  const { operations, format } = history;
  return (
    <section className={`${controls.card} ${styles.card}`} aria-label={strings.theVerdict}>
      <div className={styles.head}>
        <h2>{name}</h2>
        <p className={controls.hint}>{strings.readAs(operations.length, FORMATS[format])}</p>
      </div>
      <Tabs
        name={strings.model}
        choices={HISTORY_MODELS.map((id) => choiceOf(id, verdicts[id]))}
        value={model}
        onChoose={setModel}
        className={styles.models}
      />
      <p className={styles.says} role="status" data-verdict={verdict?.verdict ?? 'open'} data-testid="history-verdict">
        {verdict?.message ?? (phase === 'cancelled' ? strings.stopped : strings.searching)}
      </p>
      {phase === 'checking' && <Checking />}
      <HistoryPicture
        excerpt={excerpt}
        operations={operations}
        verdict={verdict}
        timeText={format === 'json' ? milliseconds : position}
        onSelect={setChosen}
      />
      <Key />
      <Sessions />
      <OperationTable
        operations={operations}
        verdict={verdict}
        chosen={chosen}
        timeText={format === 'json' ? milliseconds : position}
      />
    </section>
  );
}

function Checking() {
  const progress = useHistory((state) => state.progress);
  return (
    <div className={controls.row}>
      <progress
        className={styles.progress}
        aria-label={strings.operationsOrderedSoFar}
        max={1}
        value={progress?.share ?? 0}
      />
      <span className={controls.hint}>
        {progress === undefined
          ? strings.beginning
          : strings.stepsTried(NAMES[progress.model], progress.steps.toLocaleString(LOCALE))}
      </span>
      <button type="button" className={controls.button} onClick={cancelCheck}>
        {strings.cancel}
      </button>
    </div>
  );
}

function Sessions() {
  const sessions = useHistory((state) => state.sessions);
  if (sessions.length === 0) return null;
  return (
    <ul className={styles.sessions} aria-label={strings.guaranteesWithinASession}>
      {sessions.map((session) => (
        <li key={session.guarantee} data-verdict={session.verdict} title={session.message}>
          {SIGNS[session.verdict]} {session.guarantee}
          {session.verdict === 'violated' && <span>: {session.message.replace(/^[^:]*: /, '')}</span>}
        </li>
      ))}
    </ul>
  );
}

function choiceOf(id: HistoryModel, verdict: HistoryVerdict | undefined): Choice<HistoryModel> {
  const sign = verdict === undefined ? '…' : SIGNS[verdict.verdict];
  return { id, title: `${sign} ${NAMES[id]}`, state: verdict?.verdict ?? 'open' };
}

function Key() {
  return <p className={controls.hint}>{strings.legend}</p>;
}

/** Microseconds of true time. */
function milliseconds(at: number): string {
  return `${Number((at / 1000).toFixed(3))} ms`;
}

/** A place in the log. */
function position(at: number): string {
  return Number.isInteger(at) ? `#${at + 1}` : '';
}
