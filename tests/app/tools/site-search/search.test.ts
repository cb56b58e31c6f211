/** The search finds what people type. */

import { describe, expect, it, vi } from 'vitest';
import { labAnswers } from '../../../../src/app/tools/site-search/answer.ts';
import { CONTENT_ENTRIES, KIND_NAMES } from '../../../../src/app/tools/site-search/entries.ts';
import { MISSING_SUBJECTS } from '../../../../src/app/tools/site-search/missing-subjects.ts';
import { searchIn } from '../../../../src/app/tools/site-search/search.ts';
import { stepEntries } from '../../../../src/app/tools/site-search/step-entries.ts';
import { topicNamed } from '../../../../src/app/tools/site-search/topic-named.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { drafts } from '../../../../src/protocols/registry.ts';
import { synonymKeys } from '../../../../src/protocols/synonyms.ts';
import { contents } from '../../../../src/teach/contents.ts';
import { ourLessons } from '../../../../src/teach/lesson/our-lessons.ts';
import queries from './search-queries.txt?raw';

const NOTHING = { title: '', of: '', about: '', words: '', related: '', target: '' };
const share = vi.fn();
const runCommand = vi.fn();
const answerTo = atOnce(labAnswers({ share, runCommand }, ourLessons));
const topics = contents.topics.filter(({ id }) => !drafts.includes(id));
/** Without drafts, which may rightly come first for a query. */
const search = (...query) => {
  const answer = answerTo(...query);
  return { ...answer, entries: answer.entries.filter(({ topic }) => !drafts.includes(topic)) };
};
const found = (typed: string) => search(typed).entries.map(({ id }) => id);

describe('the first result', () => {
  it.each([
    ['raft', 'topic raft'],
    ['What is Raft?', 'topic raft'],
    ['raf', 'topic raft'],
    ['Paxos', 'topic consensus'],
    ['multi paxos', 'topic multi-paxos'],
    ['PBFT', 'topic pbft'],
    ['practical byzantine', 'topic pbft'],
    ['practice', 'practice'],
    ['practise', 'practice'],
    ['raft practice', 'practice raft'],
    ['practice 2pc', 'practice two-phase-commit'],
    ['linearizability practice', 'practice quorum'],
    ['homework', 'homework'],
    ['worksheet', 'homework'],
    ['mutual exclusion', 'topic mutex'],
    ['critical section', 'topic mutex'],
    ['puzzles', 'puzzles'],
    ['figure 8 puzzle', 'puzzle figure-8'],
    ['bully', 'topic election'],
    ['fake fencing token', 'run fencing/forged-token'],
    ['two leaders idempotent update', 'run lease/idempotent-update'],
    ['DynamoDB lock client', 'run lease/clients-judge-expiry'],
    ['paxso', 'topic consensus'],
    ['concensus', 'topic consensus'],
    ['2PC', 'topic two-phase-commit'],
    ['MVCC', 'topic isolation'],
    ['two phase', 'topic two-phase-commit'],
    ['two-phase', 'topic two-phase-commit'],
    ['twophase commit', 'topic two-phase-commit'],
    ['2 phase commit', 'topic two-phase-commit'],
    ['3PC', 'topic three-phase-commit'],
    ['saga', 'topic saga'],
    ['transactional outbox', 'topic saga'],
    ['three phase commit', 'topic three-phase-commit'],
    ['fencing tokens', 'topic fencing'],
    ['fence', 'topic fencing'],
    ['Redlock', 'topic fencing'],
    ['distributed locks', 'topic lease'],
    ['leader election', 'topic raft'],
    ['clock skew', 'topic drift-skew'],
    ['vector clocks', 'topic vector'],
    ['vector clo', 'topic vector'],
    ['causal broadcast', 'topic broadcast'],
    ['Chandy Lamport', 'topic snapshot'],
    ['consistent cut', 'topic snapshot'],
    ['Lámport', 'topic lamport'],
    ['time synchronisation', 'topic ntp'],
    ['Spanner', 'topic spanner'],
    ['byzantene', 'topic byzantine-generals'],
    ['idempotent', 'topic rpc'],
    ['exponential backoff', 'topic retry-storm'],
    ['QUIC', 'topic head-of-line-blocking'],
    ['chain replication', 'topic chain'],
    ['linearizability', 'idea linearizability'],
    ['linearisability', 'idea linearizability'],
    ['linearizable', 'idea linearizability'],
    ['linearizab', 'idea linearizability'],
    ['CAP theorem', 'idea cap'],
    ['What is the CAP theorem', 'idea cap'],
    ['What happens if the raft leader crashes', 'run raft/leader-crashes'],
    ['what happens when the tail of the chain fails', 'run chain/tail-fails'],
    ['stale leader rejoins', 'run raft/old-leader-comes-back'],
    ['fencing lesson', 'lesson fencing/thirty-three-after-thirty-four'],
    ['stale read', 'lesson raft/what-a-read-may-show'],
    ['epidemic', 'topic gossip'],
    ['memberlist', 'topic swim'],
    ['Kafka', 'topic kafka'],
    ['quorum', 'topic quorum'],
    ['leaderless replication', 'topic quorum'],
    ['sharding', 'topic consistent-hashing'],
    ['DHT', 'topic chord'],
    ['master slave', 'topic primary-backup'],
    ['split brain', 'idea split-brain'],
    ['end-to-end argument', 'idea end-to-end'],
    ['end to end principle', 'idea end-to-end'],
    ['availability', 'plot load-balancer/uptime'],
    ['high availability', 'topic primary-backup'],
    ['nine processes', 'run vector/nine-processes'],
    ['cache', 'topic cache'],
    ['uptime', 'plot load-balancer/uptime'],
    ['downtime', 'plot load-balancer/uptime'],
    ['nines', 'plot load-balancer/uptime'],
    ['five nines', 'plot load-balancer/uptime'],
    ['SLA', 'plot load-balancer/uptime'],
    ['scale up', 'run load-balancer/scale-up'],
    ['scaling up', 'run load-balancer/scale-up'],
    ['vertical scaling', 'run load-balancer/scale-up'],
    ['scale out', 'run load-balancer/scale-out'],
    ['scaling out', 'run load-balancer/scale-out'],
    ['horizontal scaling', 'run load-balancer/scale-out'],
    ['scale up vs scale out', 'plot load-balancer/up-or-out'],
    ['vertical vs horizontal scaling', 'plot load-balancer/up-or-out'],
    ['cacheable', 'plot dns/cacheable'],
    ['cachable', 'plot dns/cacheable'],
    ['cacheable responses', 'plot dns/cacheable'],
    ['Cache-Control', 'plot dns/cacheable'],
    ['max-age', 'plot dns/cacheable'],
    ['no-store', 'plot dns/cacheable'],
    ['DDIA', 'course ddia'],
    ['DDIA 8', 'chapter ddia/8'],
    ['ddia ch. 5', 'chapter ddia/5'],
    ['DDIA 1', 'chapter ddia/1'],
    ['DDIA 2e chapter 10', 'chapter ddia-2/10'],
    ['DDIA second edition', 'course ddia-2'],
    ['designing data intensive', 'course ddia'],
    ['chapter 9', 'chapter ddia/9'],
    ['6.824', 'course mit'],
    ['MIT 6.5840', 'course mit'],
    ['6.824 lecture 5', 'chapter mit/5'],
    ['Cambridge', 'course cambridge'],
    ['Vitillo', 'course uds'],
    ['exercise register', 'exercise register'],
    ['DynamoDB DNS', 'failure dynamodb-dns'],
    ['svg', 'share-picture'],
    ['tikz', 'share-picture'],
    ['copy picture', 'share-picture'],
    ['lost update', 'run isolation/lost-update'],
    ['how does Kafka lose acknowledged data', 'run kafka/acks-1'],
    ['quorums tomorrow', 'topic quorum'],
    ['gif', 'share-film'],
    ['slides', 'share-slides'],
    ['sliding window', 'topic tcp-flow'],
    ['what if', 'side-by-side'],
    ['gossip glomers', 'gossip-glomers'],
    ['maelstrom', 'gossip-glomers'],
    ['dark mode', 'theme'],
    ['side by side', 'side-by-side'],
    ['model checking', 'explore'],
    ['every order', 'explore'],
    ['can this happen', 'goal'],
  ])('for "%s" is %s', (typed, wanted) => {
    expect(found(typed)[0]).toBe(wanted);
  });
});

describe('the search', () => {
  it('puts the right topic first for the collected queries, except these', () => {
    const cases = [...queries.matchAll(/^([^#\n]+) \| (.+)$/gm)];
    const missed = cases.filter(([, typed = '', right = '']) => {
      const { entries, note } = search(typed);
      const given = note?.includes('has no topic') ? ['missing'] : [entries[0]?.id, entries[0]?.topic];
      return !right.split(', ').some((one) => given.includes(one));
    });
    expect(cases.length).toBeGreaterThan(100);
    expect(missed.map(([, typed]) => typed)).toEqual([
      'why is my replica returning old data',
      'why does paxos need two phases',
      'nodes that lie',
      'replication',
      'how many failures can 5 servers tolerate',
      'two users book the same seat',
      'thundering herd problem',
      'zombie leader writes to storage',
    ]);
  });

  it('shows a run with the lesson step that explains it, and its topic', () => {
    expect(
      search('What is write skew?')
        .entries.slice(0, 3)
        .map(({ target }) => target),
    ).toEqual(['#/isolation/write-skew', '#/lesson/isolation/two-doctors/7', '#/topic/isolation']);
  });

  it.each(contents.ideas)('answers each name of $title with its definition', ({ title, aliases, definition }) => {
    for (const typed of [title, ...aliases, `What is ${title}?`])
      expect(search(typed).entries[0].about, typed).toBe(definition);
  });

  it('makes slides of a big idea, and a film of a run on it', () => {
    search('split brain slides').entries[0].target();
    expect(share).toHaveBeenLastCalledWith('slides', '#/lesson/idea/split-brain/1');
    search('split brain gif').entries[0].target();
    expect(share).toHaveBeenLastCalledWith('film', '#/primary-backup/split-brain');
  });

  it('does not call a flaw a rule', () => {
    const { kind } = search('Vote for anyone').entries.find(({ title }) => title === 'Vote for anyone');
    expect(KIND_NAMES[kind]).toBe('Deliberate bug');
  });

  it('shares the subject that is named beside a format', () => {
    const target = search('slides for my lecture on quorums').entries[0]?.target;
    if (typeof target === 'function') target();
    expect(share).toHaveBeenLastCalledWith('slides', '#/quorum/overlap');
  });

  it('offers the deck of a lesson beside the deck of one run', () => {
    const [run, lesson] = search('quorum slides').entries;
    expect(run.about).toBe('One run: A read meets the last write');
    lesson.target();
    expect(share).toHaveBeenLastCalledWith('slides', expect.stringMatching(/^#\/lesson\/quorum\//));
  });

  it('calls processes what the run calls them', () => {
    expect(search('write skew').entries[0].about).toContain('Alice and Bob');
    const steps = ourLessons.filter(({ protocol }) => protocol === 'quorum').flatMap(stepEntries);
    expect(steps.map(({ about }) => about).join(' ')).toMatch(/^(?!.*\bC1\b).*Alice/s);
  });

  it('shows partial matches, and names the word that matched nothing', () => {
    expect(found('DDIA 9999')[0]).toBe('course ddia');
    expect(search('DDIA 9999').note).toContain('No match for “9999”');
  });

  it('says which subject is missing, and offers the nearest entries', () => {
    for (const { name, nearest } of MISSING_SUBJECTS) {
      expect(search(name).note).toContain(`no topic on “${name}”`);
      expect(found(name).slice(0, nearest.length)).toEqual(nearest);
      const advice = `remove ${name} from src/app/tools/site-search/missing-subjects.txt`;
      expect(
        topics.filter(({ title }) => title.includes(name)),
        advice,
      ).toEqual([]);
    }
  });

  it('finds runs and lessons by their synonyms', () => {
    expect(found('GC pause').slice(0, 10)).toContain('run lease/pause-outlives-lease');
    expect(found('network partition').slice(0, 10)).toContain('run raft/old-leader-comes-back');
  });

  it.each(['', '  ', '?!', 'xylophone', 'constructor'])('finds nothing for "%s"', (typed) => {
    expect(found(typed)).toEqual([]);
  });

  it('finds words in Chinese, which has no blanks', () => {
    const entry = { ...NOTHING, kind: 'topic' as const, id: 'a', title: 'Raft领导者选举' };
    expect(['选举', 'raft', '日志'].map((typed) => searchIn([entry])(typed).entries.length)).toEqual([1, 1, 0]);
  });

  it('has one id for each entry', () => {
    expect(new Set(CONTENT_ENTRIES.map(({ id }) => id)).size).toBe(CONTENT_ENTRIES.length);
  });

  it('has no synonyms for what there is not', () => {
    const names = new Set(CONTENT_ENTRIES.map(({ id }) => id.slice(id.indexOf(' ') + 1)));
    expect(synonymKeys.filter((key) => !names.has(key))).toEqual([]);
  });
});

describe('the name in a topic’s address', () => {
  it.each([
    ['paxos', 'consensus'],
    ['Raft', 'raft'],
    ['2pc', 'two-phase-commit'],
    ['3-phase-commit', 'three-phase-commit'],
    ['vector-clocks', 'vector'],
    ['blockchain', 'nakamoto'],
    ['chain_replication', 'chain'],
    ['cap-theorem', 'cap'],
    ['vectorclocks', 'vector'],
    ...[...topics, ...contents.ideas].map(({ title, id }) => [title, id]),
  ])('%s leads to %s', (name, id) => {
    expect(topicNamed(name, search(name))).toBe(`#/topic/${id}`);
  });

  it.each(['kademlia', 'nonsense', 'the', '-'])('%s leads to no topic', (name) => {
    expect(topicNamed(name, search(name))).toBeUndefined();
  });
});

describe('a question about what can happen', () => {
  it.each([
    ['can this state happen in raft', ['goal']],
    ['can these logs occur', ['goal']],
    ['is this state reachable', ['goal']],
    ['is it possible two leaders', ['goal', 'question raft/two-leaders', 'question raft/two-leaders-in-one-term']],
    ['can a replaced leader still commit', ['question raft/replaced-leader-commits', 'goal']],
    ['longest log leader', ['question raft/longest-log-wins']],
  ])('"%s" finds %j first', (typed, ids) => {
    expect(found(typed).slice(0, ids.length).sort()).toEqual([...ids].sort());
  });

  it.each(['can this happen in Paxos?', 'Paxos can this happen'])('"%s" opens the dialog on that topic', (typed) => {
    runCommand.mockClear();
    search(typed).entries[0].target();
    expect(runCommand).toHaveBeenLastCalledWith('goal', expect.stringMatching(/^#\/consensus\//));
  });

  it('finds each ready-made question by its title', () => {
    for (const { id, title } of CONTENT_ENTRIES.filter(({ kind }) => kind === 'question'))
      expect(found(title).slice(0, 3)).toContain(id);
  });
});
