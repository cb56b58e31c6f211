/** The search finds what people type. */
import { describe, expect, it } from 'vitest';
import { COMMAND_WORDS } from '#strings/synonyms.ts';
import { type Entry, entriesOf, searched } from '../../src/app/dialogs/search-entries.ts';
import { contents } from '../../src/protocols/contents.ts';

import { synonymKeys } from '../../src/protocols/synonyms.ts';

const { protocols, lessons } = contents;
const all: readonly Entry[] = protocols.flatMap((protocol) => entriesOf(protocol, lessons));
const actions = Object.entries(COMMAND_WORDS).map(
  ([id, words]): Entry => ({ kind: 'Action', title: '', of: '', words, address: undefined, id }),
);
const first = (typed: string) => searched([...actions, ...all], typed, 8).map(({ id }) => id);

describe('the search', () => {
  it.each([
    ['Paxos', 'Protocol consensus'],
    ['consensus', 'Protocol consensus'],
    ['2PC', 'Protocol two-phase-commit'],
    ['two phase commit', 'Protocol two-phase-commit'],
    ['split brain', 'Run raft/old-leader-comes-back'],
    ['GC pause', 'Run raft/leader-paused'],
    ['network partition', 'Run raft/old-leader-comes-back'],
    ['leader election', 'Protocol raft'],
    ['clock skew', 'Protocol drift-skew'],
    ['CAP theorem', 'Run raft/cap-refuse'],
    ['vector clock', 'Protocol vector'],
    ['distributed lock', 'Protocol lease'],
    ['svg', 'export'],
    ['pictures', 'export'],
    ['perfetto', 'export'],
    ['dark mode', 'theme'],
    ['shortcuts', 'keys'],
  ])('%s', (typed, wanted) => {
    expect(first(typed)).toContain(wanted);
  });

  it('puts the protocol of that name first', () => {
    expect(first('paxos')[0]).toBe('Protocol consensus');
    expect(first('raft')[0]).toBe('Protocol raft');
  });

  it('puts what can be done before what speaks of it', () => {
    expect(first('side by side')[0]).toBe('side-by-side');
  });

  it.each(['verify', 'model checking', 'every order'])('leads from "%s" to Find a failure', (typed) => {
    expect(first(typed)[0]).toBe('explore');
  });

  it('puts the runs and lessons that show a GC pause first', () => {
    expect(first('GC pause').filter((id) => !/^(?:Run|Lesson) /.test(id))).toEqual([]);
    expect(first('GC pause')).toContain('Run lease/pause-outlives-lease');
  });

  it('has synonyms for every protocol, and none for what there is not', () => {
    expect(protocols.map(({ id }) => id).filter((id) => !synonymKeys.includes(id))).toEqual([]);
    const names = new Set(all.map(({ id }) => id.slice(id.indexOf(' ') + 1)));
    expect(synonymKeys.filter((key) => !names.has(key))).toEqual([]);
  });
});
