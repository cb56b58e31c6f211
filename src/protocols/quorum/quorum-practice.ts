import { decision, fieldOf, type Given, type PracticeSetting, type QuestionKind } from '../toolkit.ts';
import { type Client, nextVersion, prefersAnswer, writesBack } from './algorithm/client.ts';
import type { Entry } from './algorithm/entry.ts';
import type { Of } from './algorithm/messages.ts';

/** Three clients write at nearly the same time, and slow messages leave the replicas with different values. */
function setting(servers: number, options: string): PracticeSetting {
  return {
    text: `quorum processes=${servers} clients=3 duration=900ms
      network delay=5..110ms loss=10% duplicate=15%
      set ${options}
      @0s C1 write x=red
      @0s C2 write x=blue
      @0s C3 write x=green
      @100ms C1 read x
      @100ms C2 read x
      @100ms C3 write x=green
      @200ms C1 write x=red`,
  };
}

export const settings = [setting(3, 'R=2 W=2'), setting(5, 'R=3 W=3'), setting(4, 'R=2 W=3'), setting(4, 'R=3 W=2')];
export const note =
  'Of two values with the same version, Carol’s (C3) wins over Bob’s (C2), and Bob’s over Alice’s (C1).';

/** With R = W = 1 and lost writes, reads can see old values, and see them out of order. */
const histories = [
  '@0s C1 write x=1\n@0s C2 write x=2\n@50ms C3 read x\n@250ms C3 read x\n@250ms C1 read x',
  '@0s C1 write x=1\n@200ms C1 write x=2\n@150ms C2 read x\n@350ms C2 read x\n@250ms C3 read x',
  '@0s C1 write x=1\n@50ms C2 read x\n@250ms C2 write x=2\n@150ms C3 read x\n@350ms C1 read x',
].map(
  (operations): PracticeSetting => ({
    text: `quorum clients=3 duration=800ms
      network delay=5..90ms loss=25%
      set R=1 W=1 requestTimeout=150ms
      ${operations}`,
  }),
);

export function entryWords(entry: Entry | null | undefined): string {
  return entry ? `${entry.value}, v${entry.version} by ${entry.writer}` : 'never written';
}

function earlierAnswers({ round }: Client): Given {
  return Object.fromEntries((round?.answers ?? []).map(({ from, entry }) => [`${from} answered`, entryWords(entry)]));
}

export function quorumsOf({ setup }: Client): Given {
  return { quorums: `N=${setup.replicas.length}, R=${setup.readQuorum}, W=${setup.writeQuorum}` };
}

export function entryIn({ payload }: Of<'Value' | 'Write'>): Given {
  return { value: entryWords(payload.entry) };
}

function answersDiffer({ round }: Client, { payload }: Of<'Value'>): boolean {
  return new Set([...(round?.answers ?? []), payload].flatMap(({ entry }) => entry?.value ?? [])).size > 1;
}

export const kinds: readonly QuestionKind[] = [
  decision<Client, Of<'Value'>>({
    id: 'version',
    title: 'Choosing a version',
    settings,
    on: 'Value',
    rules: [nextVersion],
    asks: (client) => `${client} wants to write, and now has enough answers. Which version does the write get?`,
    why: 'The answers include the last finished write, or a newer one. A client also never uses a version of its own twice.',
    takes: 'number',
    where: ({ facts }) => facts.highestVersion !== 0,
    knows: ({ before, facts }) => ({ ...earlierAnswers(before), 'version of own last write': facts.myVersion || null }),
    carries: ({ event }) => entryIn(event),
  }),
  decision<Client, Of<'Value'>>({
    id: 'read',
    title: 'The result of a read',
    settings,
    note,
    on: 'Value',
    rules: [prefersAnswer],
    asks: (client) => `${client} reads, and now has enough answers. Which value does the read return?`,
    why: 'One answer with the newest value is enough, however many have an older one.',
    takes: { red: 'red', blue: 'blue', green: 'green' },
    where: ({ before, event }) => answersDiffer(before, event),
    knows: ({ before }) => earlierAnswers(before),
    carries: ({ event }) => entryIn(event),
    answer: ({ events }) => fieldOf(events, 'read', 'entry', 'value'),
  }),
  decision<Client, Of<'Value'>>({
    id: 'write-back',
    title: 'Writing back',
    // With R + W > N + 1, fewer than W copies would do.
    settings: [
      setting(3, 'writeBack=true'),
      setting(5, 'R=3 W=3 writeBack=true'),
      setting(4, 'R=3 W=2 writeBack=true'),
    ],
    note: `Reads must be linearizable, and should skip the write-back where they can. ${note}`,
    on: 'Value',
    rules: [writesBack],
    asks: (client) => `${client} reads, and now has enough answers. Must the read write its result back?`,
    why: {
      yes: 'Fewer than W answers have the newest value. A later read could miss it, and return an older one.',
      no: 'W replicas have the newest value already, so every later read finds it or a newer one.',
    },
    knows: ({ before }) => ({ ...quorumsOf(before), ...earlierAnswers(before) }),
    carries: ({ event }) => entryIn(event),
  }),
  { id: 'history', title: 'Linearizable histories', picture: 'history', settings: histories },
];
