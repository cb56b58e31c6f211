/** A test's verdict with its evidence and figures. Findings are English in every language, as on the command line. */
import { useMemo, useState } from 'react';
import * as strings from '#strings/tape.ts';
import { challengesWith, meets } from '../../../analysis/programs/challenges.ts';
import { stringifyExact } from '../../../analysis/programs/exact-json.ts';
import { explain } from '../../../analysis/programs/mistake-text.ts';
import { printable } from '../../../analysis/programs/printable.ts';
import type { ElementPath } from '../../../analysis/programs/story/element.ts';
import { causeOfLoss } from '../../../analysis/programs/story/story.ts';
import type { Flight } from '../../../analysis/programs/story/traffic.ts';
import { commandFor } from '../../../analysis/programs/test-flags.ts';
import { whatWasTried } from '../../../analysis/programs/tried.ts';
import { type Witness, witnessesOf } from '../../../analysis/programs/workloads/operation-text.ts';
import { abridged, timeText } from '../../../core/base/words.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { useSession } from '../../document/session/session.ts';
import { CommandLine } from './command-line.tsx';
import type { ShownTest } from './open-test.ts';
import styles from './tape.module.css';

interface Props {
  readonly test: ShownTest;
}

interface Row {
  readonly event: EventId;
  /** Without these two, `text` is a sentence. */
  readonly from?: string;
  readonly to?: string;
  readonly text: string;
  readonly fate?: Flight['fate'];
}

const FIRST_ROWS = 6;
const MORE_ROWS = 50;
const FATES = { arrived: strings.arrived, lost: strings.lost, 'under way': strings.underWay };

export function ResultPanel({ test }: Props) {
  const { judgement, history, answerOf, path, clues, tape, command } = test;
  const violations = judgement.checks.filter(({ verdict }) => verdict === 'violated');
  const findings = test.mistake ? [] : violations.length > 0 ? violations : [judgement];
  const rowOf = ({ operation, text }: Witness): Row => ({
    event: answerOf(operation),
    from: operation.client,
    to: operation.node,
    text,
  });
  return (
    <>
      {findings.map((finding) => (
        <section key={finding.message}>
          <p>
            <English>{abridged(finding.message, 2000)}</English>
          </p>
          <EventList test={test} rows={witnessesOf(finding, history).map(rowOf)} />
        </section>
      ))}
      {clues.length > 0 && (
        <section>
          <h2>{strings.clues}</h2>
          <EventList test={test} rows={clues.map(([event, { text }]) => ({ event, text: String(text) }))} />
        </section>
      )}
      <Explanation test={test} />
      {path?.lackingRead && <LostElement test={test} path={path} node={path.lackingRead.node} />}
      {[...(judgement.verdict === 'holds' ? whatWasTried(test) : []), ...judgement.notes].map((note) => (
        <p key={note} lang="en">
          {note}
        </p>
      ))}
      <Figures test={test} />
      {command && (
        <section>
          <h2>{strings.repeat}</h2>
          <CommandLine text={`lightcone ${commandFor(command, { bin: tape.program, args: command.args })}`} />
        </section>
      )}
      {!tape.repeatable && <p className={controls.hint}>{strings.realTime}</p>}
    </>
  );
}

function Explanation({ test }: Props) {
  const explanation = useMemo(() => explain(test), [test]);
  if (explanation === undefined) return null;
  const { node, sentence, line, advice, log } = explanation;
  return (
    <section>
      <p>
        <strong>
          <English>{printable(sentence)}</English>
        </strong>
      </p>
      {line && <pre>{printable(line)}</pre>}
      <p lang="en">{advice}</p>
      {log.length > 0 && (
        <>
          <h2>{strings.lastLines(node)}</h2>
          <pre>{log.map(printable).join('\n')}</pre>
        </>
      )}
    </section>
  );
}

function LostElement({ test, path, node }: Props & { readonly path: ElementPath; readonly node: string }) {
  const title = strings.shouldHaveCarried(String(path.element));
  const failed = new Set(path.failed);
  const others = path.carriers.filter((one) => !failed.has(one));
  const rowOf = (one: Flight): Row => ({
    ...one,
    event: one.end,
    text: abridged(stringifyExact(payloadOf(test.trace, one.send))),
  });
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <p lang="en">{String(causeOfLoss(path, node))}</p>
      <EventList test={test} rows={path.failed.map(rowOf)} />
      {others.length > 0 && (
        <details open={failed.size === 0}>
          <summary>{strings.otherCarriers(others.length)}</summary>
          <EventList test={test} rows={others.map(rowOf)} />
        </details>
      )}
      <p className={controls.hint}>
        {strings.howFound} {path.unsearched > 0 && strings.unsearched(path.unsearched)}
      </p>
    </section>
  );
}

function EventList({ test, rows }: Props & { readonly rows: readonly Row[] }) {
  const [limit, setLimit] = useState(FIRST_ROWS);
  const selected = useSession(({ selection }) => (selection?.kind === 'event' ? selection.event : undefined));
  const show = (event: EventId) => {
    goToEvent(event);
    // On a phone, this list is below the picture.
    document.querySelector('[data-testid="moment"]')?.scrollIntoView({ block: 'nearest' });
  };
  if (rows.length === 0) return null;
  return (
    <div className={styles.events}>
      {rows.slice(0, limit).map(({ event, from, to, text, fate }) => (
        <button key={event} type="button" aria-current={event === selected} onClick={() => show(event)}>
          <span>{timeText(test.trace.at(event)) + (from ? ` · ${from} → ${to}` : '')}</span>{' '}
          {fate && <b data-fate={fate}>{FATES[fate]}</b>}{' '}
          {from ? (
            <code>{text}</code>
          ) : (
            <span className={styles.sentence} lang="en">
              {text}
            </span>
          )}
        </button>
      ))}
      {rows.length > limit && (
        <button type="button" onClick={() => setLimit(limit + MORE_ROWS)}>
          {strings.showMore(rows.length - limit)}
        </button>
      )}
    </div>
  );
}

function Figures({ test: { judgement, tape, hash } }: Props) {
  const { counts, messagesPerOperation, stableLatencies } = judgement;
  return (
    <section>
      <h2>{strings.figures}</h2>
      <dl className={styles.figures}>
        <dt>{strings.operations}</dt>
        <dd>{strings.counts(counts.ok, counts.fail, counts.unknown)}</dd>
        <dt>{strings.messages}</dt>
        <dd>{strings.perOperation(messagesPerOperation.toFixed(2))}</dd>
        {stableLatencies && (
          <>
            <dt>{strings.stableLatency}</dt>
            <dd>{strings.latencies(stableLatencies.median, stableLatencies.max)}</dd>
          </>
        )}
        {tape.repeatable && (
          <>
            <dt>{strings.hash}</dt>
            <dd className={controls.value} data-testid="hash">
              {hash}
            </dd>
          </>
        )}
      </dl>
      {challengesWith(tape.settings).map(
        ({ id, thresholds: bounds }) =>
          bounds && (
            <p key={id}>
              <strong>{meets(judgement, bounds) ? strings.meets(id) : strings.misses(id)}</strong>{' '}
              {strings.thresholds(bounds.messages, bounds.median, bounds.max)}
            </p>
          ),
      )}
    </section>
  );
}
