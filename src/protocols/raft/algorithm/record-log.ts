/** An embedded Raft group as a log of records, which the protocol around it applies to a state machine of its own. */
import type { Reaction, WithReading } from '../../toolkit.ts';
import { type Member, type RaftTimer, raftOf, react, startMember, submit } from './embedded.ts';
import { entryAt, lastIndex } from './log.ts';
import type { RaftEvent } from './messages.ts';

export interface Logged<Item> {
  /** Its place in the log. The entries with which leaders begin their terms leave gaps. */
  readonly index: number;
  readonly term: number;
  readonly record: Item;
}

/** Like `startMember`, but at the start of a run the first member stands for election at once. */
export const startWithElection: typeof startMember = (input, members, stored, options) => {
  const [member, timers] = startMember(input, members, stored, options);
  if (input.incarnation > 0 || input.id !== members[0]) return [member, timers];
  return [member, timers.map(({ type, params }) => ({ type, params: Object.assign({}, params, { delay: 1 }) }))];
};

/** Like `react`, but the leader also restores a follower that has lost its disk. Plain Raft assumes that none does. */
export function replicate(member: Member, event: RaftEvent | RaftTimer): Reaction<Member> {
  if (event.type !== 'AppendEntriesReply' || event.payload.success) return react(member, event);
  const raft = raftOf(member);
  const follower = raft.self.processes.indexOf(event.from);
  const matchIndex = raft.matchIndex.map((known, place) =>
    place === follower ? Math.min(known, event.payload.match) : known,
  );
  return react({ ...member, raft: { ...member.raft, context: { ...raft, matchIndex } } }, event);
}

/** Only a leader appends. The timeline shows the entry as `type={…}`, with the other fields as JSON. */
export function appendRecord<Item extends { readonly type: string }>(
  member: Member,
  { type, ...fields }: Item,
  now: WithReading,
): Reaction<Member> {
  // Numbered by its index, a record is never taken for a retry, even after the member has lost its disk.
  const numbered = { ...member, proposals: lastIndex(raftOf(member).log) };
  return submit(numbered, { op: 'write', key: type, value: JSON.stringify(fields), expected: null }, now);
}

/** The records that one step has committed. After a restart, a member commits all of them again. */
export function committedBetween<Item>(before: Member, after: Member): readonly Logged<Item>[] {
  return recordsIn(after, raftOf(before).lastApplied + 1, raftOf(after).lastApplied);
}

/** The records at the end of the log that may yet be committed. */
export function uncommitted<Item>(member: Member): readonly Logged<Item>[] {
  const { log, lastApplied } = raftOf(member);
  return recordsIn(member, lastApplied + 1, lastIndex(log));
}

function recordsIn<Item>(member: Member, first: number, last: number): readonly Logged<Item>[] {
  const records: Logged<Item>[] = [];
  for (let index = first; index <= last; index += 1) {
    const entry = entryAt(raftOf(member).log, index);
    if (entry?.command?.value)
      records.push({
        index,
        term: entry.term,
        record: { type: entry.command.key, ...JSON.parse(entry.command.value) },
      });
  }
  return records;
}
