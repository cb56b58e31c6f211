/** The sentences of lost writes, stale reads and two primaries. */
import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { isUp } from '../../common/store-work.ts';
import type { AtStep, MessageQuery, Occasion, ProcessId, Telling, Trace, World } from '../../toolkit.ts';
import { joined, stateIn, statesIn } from '../../toolkit.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { hasEnoughLogs, isNewerLog } from '../algorithm/failover.ts';
import { contains } from '../algorithm/log.ts';
import { mayCommit } from '../algorithm/members.ts';
import { type Answer, type Entry, lastStep, pairText } from '../algorithm/messages.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { mayAnswer } from '../algorithm/reads.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { lostWrites, missedWrite, newestLog, writesText } from './answers.ts';

const LOSS = { title: 'A write is lost', weight: 'harm' } as const;

function okFor(write: Answer): MessageQuery {
  return { type: 'Reply', where: (answer: Answer) => isOkFor(write, answer) };
}

function isOkFor(write: Answer, { op, index, value }: Answer): boolean {
  return op === 'write' && index === write.index && value === write.value;
}

export function ofStaleRead({ who, event, detail, world, past, decided }: AtStep<Answer>): Telling | undefined {
  const missed = missedWrite({ id: event.id, detail }, past);
  if (missed === undefined) return undefined;
  const arrival = past.cause(event.id);
  const from = past.lanes[past.from(arrival)] ?? '';
  const state = stateIn(server, world(), from);
  const isReplaced = state?.primary === from && state.epoch < (newestLog(world())?.logEpoch ?? 0);
  const isHasty = decided(mayAnswer, past.cause(arrival))?.departs;
  const how = isHasty ? say`without waiting to catch up` : say`from a log that was behind`;
  const cause = isReplaced ? say`was replaced as the primary, but still answers` : say`has answered ${how}`;
  const fault = say`${who} reads the stale ${pairText(detail)}`;
  const settled = say`${pairText(missed)} got its ok`;
  const ok = okFor(missed);
  return {
    text: say`${from} ${cause}. So <fault>${fault}</fault>, although <settled>${settled}</settled> before the read began.`,
    plain: say`${fault}, although ${settled} before the read began.`,
    title: 'A stale read',
    weight: 'harm',
    focus: { chain: isHasty ? 4 : 2, effects: false, also: [ok], settled: ok, fault: { type: 'Reply', from, to: who } },
  };
}

/** An ok that a replaced primary could give only because a backup did not reject it. */
export function ofUnfencedOk({ who, event, detail, world, past, departed }: AtStep<Answer>): Telling | undefined {
  const newest = departed(acceptsLog) && newestLog(world());
  if (newest === undefined || contains(newest.log, { ...detail, client: who })) return undefined;
  const ack = past.cause(past.cause(past.cause(event.id)));
  const [backup, old] = [past.from(ack), past.to(ack)].map((lane) => past.lanes[lane]);
  if (past.word(ack) !== 'Ack' || old === newest.id) return undefined;
  const now = say`${backup} has stored ${pairText(detail)} for ${old}, the old primary`;
  const text = say`<now>${now}</now>. So <fault>${who} gets an ok</fault> for a write that ${newest.id}, the new primary, lacks.`;
  return {
    ...LOSS,
    text,
    despite: [acceptsLog],
    focus: { chain: 4, effects: false, fault: okFor(detail) },
  };
}

/** The monitor may promote the very server that it has suspected. */
export function tellOffice(who: ProcessId, epoch: number, past: Trace): Words {
  const previous = lastStep('promote', past, ({ detail }) => detail.epoch < epoch)?.detail.process;
  const isAgain = (previous ?? lastStep('suspect', past)?.detail.process) === who;
  return isAgain ? say`${who} is the primary again` : say`${who} is the new primary`;
}

/** The last primary that took office before this one, unless that was the first, or it has lost its disk. */
function predecessorOf({ epoch }: Server, { scenario, past, world }: Occasion): Server | undefined {
  const offices = past.steps('role').flatMap((id) => {
    const step = past.seen(id);
    return step.kind === 'step' && step.detail.role === 'primary' ? [step.detail.epoch] : [];
  });
  const promotion = lastStep('promote', past, ({ detail }) => detail.epoch < epoch && offices.includes(detail.epoch));
  const former = promotion?.detail.process;
  return former && wipedAt({ scenario, trace: past }, former) < 0 ? stateIn(server, world(), former) : undefined;
}

/** A write that the primary before lacked too was lost in an earlier failover. */
export function ofLossAtTakeover(at: Occasion, state: Server): Telling | undefined {
  const { who, past, departed } = at;
  const lacked = lostWrites(state, past);
  if (lacked.length === 0) return undefined;
  const now = tellOffice(who, state.epoch, past);
  const former = predecessorOf(state, at);
  const old = former === undefined ? [] : lostWrites(former, past);
  const lost = lacked.filter((write) => !old.some((one) => isOkFor(write, one)));
  const last = lost.at(-1);
  if (last === undefined) {
    const text = say`<now>${now}</now>. This failover loses no write: ${writesText(lacked)} ${lacked.length === 1 ? 'was' : 'were'} already missing after an earlier one.`;
    return { text, title: `${who} is primary`, weight: 'key', focus: { chain: 1, effects: false } };
  }
  const fault = say`it ${lost.length < lacked.length ? 'also ' : ''}lacks ${writesText(lost)}`;
  const haste = departed(hasEnoughLogs) && 'The monitor took the first server that answered.';
  const cause = state.options.ack === 'primary' ? 'The old primary said ok without waiting for a backup.' : haste;
  const plain = say`<now>${now}</now>, but <fault>${fault}</fault>: acknowledged data is lost.`;
  return {
    ...LOSS,
    text: joined([cause, plain]),
    assumes: [mayCommit, isNewerLog],
    plain,
    rule: hasEnoughLogs,
    focus: { chain: haste ? 2 : 1, effects: false, also: [okFor(last)], fault: okFor(last) },
  };
}

export function ofReusedEpoch({ who, past }: Occasion, { epoch }: Server): Telling | undefined {
  const other = lastStep('promote', past, ({ detail }) => detail.epoch === epoch && detail.process !== who);
  if (other === undefined) return undefined;
  const now = say`promoted ${other.detail.process}`;
  const fault = say`promotes ${who}`;
  const also = [{ type: 'Promote', to: other.detail.process }];
  return {
    text: say`${other.process} <now>${now}</now> in epoch ${epoch}, and forgot that in a crash. Now it <fault>${fault}</fault> in epoch ${epoch} too: one epoch has two primaries.`,
    title: 'Two primaries in one epoch',
    weight: 'harm',
    focus: { chain: 1, effects: false, also, fault: { type: 'Promote', to: who } },
  };
}

/** A replaced primary commits a write while its successor is at work. */
export function ofSplitBrain({ id, epoch }: Server, entry: Entry, index: number, world: World): Telling | undefined {
  const rival = statesIn(server, world).find(
    (one) => one.primary === one.id && one.epoch > epoch && isUp(world, one.id),
  );
  if (rival === undefined || contains(rival.log, { ...entry, index })) return undefined;
  const also = [{ type: 'Reply', from: [id, rival.id], since: world.at }];
  return {
    text: say`Split brain: ${id} and ${rival.id} both act as the primary. <fault>${id} answers ok to ${pairText(entry)}</fault>, which ${rival.id} does not have.`,
    title: 'Split brain',
    despite: [takesWrites, mayCommit],
    weight: 'harm',
    focus: { chain: 0, effects: false, also, fault: { type: 'Reply', from: id } },
  };
}
