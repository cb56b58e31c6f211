/** How the transactions ended, and whether the level allowed an anomaly. */

import { say, uncoloured, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { Anomaly, EndedRun, OutcomeTelling, RunSoFar, World } from '../../toolkit.ts';
import { count, joined, listOf, statesIn } from '../../toolkit.ts';
import { itemText, REASONS, stepsIn } from '../algorithm/messages.ts';
import type { Store } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { anomalyAt, latestAnomaly } from '../claims/anomalies.ts';
import { anomalyText } from '../claims/claims.ts';
import { explanationOf, isCurrent, messagesOf, onCall } from './explain.ts';
import { allowance, areUnused, riskOf } from './risk.ts';

const NOBODY = say`Nobody is on call`;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const [store] = statesIn(database, world);
  const lost = lostData(run);
  if (lost !== undefined) return lost;
  if (store === undefined || store.begun === 0) return { text: 'No transaction has begun.', result: 'open' };
  const isBroken = run.verdicts.some(({ holds }) => holds === false);
  const allowed = (text: Words, name: string, damage: string) => {
    const risk = isBroken ? undefined : { text: say`${allowance(store.level, name)}.`, damage };
    return { result: 'allowed', text: joined([text, risk?.text]), risk } as const;
  };
  const dirty = stepsIn('read', run.trace).find(({ detail }) => detail.dirty)?.detail;
  if (dirty !== undefined) {
    const text = say`${dirty.client} read ${itemText(dirty)}, which was not committed: <fault>a dirty read</fault>.`;
    return { ...allowed(text, 'dirty reads', 'dirty-read'), title: 'A dirty read' };
  }
  const anomaly = latestAnomaly(store) ?? firstAnomaly(store, run);
  if (anomaly === undefined) {
    const ending = withoutAnomaly(store, run);
    const risk = ending.result === 'fine' ? riskOf(store.level, run.trace) : undefined;
    return {
      ...ending,
      risk,
      safe: 'No anomaly was found.',
      toleratesFlaws: areUnused(run.scenario.flaws, store.level),
    };
  }
  const isNobodyLeft = onCall(store)?.length === 0;
  const isShown = isCurrent(anomaly, store);
  const explanation = explanationOf(anomaly);
  return {
    ...allowed(
      isNobodyLeft ? say`<fault>${NOBODY}</fault>. ${uncoloured(explanation)}` : explanation,
      anomalyText(anomaly.name),
      'cycle',
    ),
    title: isNobodyLeft ? NOBODY : undefined,
    isKey: isShown,
    focus: { also: isShown ? messagesOf(anomaly) : [] },
  };
}

export function lostData(run: RunSoFar): OutcomeTelling | undefined {
  const [id = ''] = run.scenario.processes;
  const wipe = wipedAt(run, id);
  const hadData = run.scenario.initial[id] !== undefined || stepsIn('begin', run.trace).some(({ at }) => at < wipe);
  return wipe >= 0 && hadData
    ? { result: 'allowed', text: say`${id} lost its disk, and with it all that it had stored.` }
    : undefined;
}

function firstAnomaly(store: Store, { matches, trace }: EndedRun): Anomaly | undefined {
  const event = matches.find(({ situation }) => situation === 'cycle')?.events[0];
  if (event === undefined) return undefined;
  const commits = stepsIn('decide', trace).filter(({ id, detail }) => id <= event && detail.outcome === 'commit');
  return anomalyAt(store, commits.length);
}

function withoutAnomaly(store: Store, { trace }: RunSoFar): OutcomeTelling {
  const { committed, open, begun } = store;
  const doctors = onCall(store);
  if (doctors?.length === 0) {
    const text = say`<fault>${NOBODY}</fault>, although no anomaly was found. Isolation cannot keep a rule that a transaction does not check.`;
    return { text, title: NOBODY, result: 'allowed' };
  }
  if (open.length > 0)
    return {
      text: say`${open.length > 2 ? say`${open.length} clients` : listOf(open.map(({ client }) => client))} still ${open.length === 1 ? 'has' : 'have'} an open transaction. No anomaly was found so far.`,
      result: 'open',
    };
  const aborted = begun - committed.length;
  const reasons = new Set(stepsIn('decide', trace).flatMap(({ detail }) => detail.reason ?? []));
  const [reason] = reasons;
  const why = reason !== undefined && reasons.size === 1 ? ` (${REASONS[reason]})` : '';
  const endings = say`${count(committed.length, 'transaction')} committed${aborted > 0 ? say` and ${aborted} aborted${why}` : ''}`;
  const settled =
    doctors && say`${count(doctors.length, 'doctor')} ${doctors.length === 1 ? 'is' : 'are'} still on call`;
  return {
    text: settled
      ? say`<settled>${settled}</settled>. ${endings}. No anomaly was found.`
      : say`${endings}. <settled>No anomaly</settled> was found.`,
    result: 'fine',
  };
}
