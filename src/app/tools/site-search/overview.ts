/** Groups the topics by the registry's sections. */
import * as strings from '#strings/gallery.ts';
import { rest, sections } from '../../../protocols/registry.ts';
import { contents } from '../../../teach/contents.ts';
import { topicAddress } from '../../document/open/trail.ts';

export interface OverviewSection {
  readonly title: string;
  readonly entries: readonly OverviewEntry[];
}

interface OverviewEntry {
  readonly id: string;
  readonly address: string;
  readonly title: string;
  readonly short: string;
  /** The path of the run shown as its thumbnail. */
  readonly scene: string;
}

/** Short descriptions for parts of a topic. A whole topic has `short` in its topic file. */
const SHORT_OF_PART = new Map([
  ['raft/Elections', strings.aboutElections],
  ['raft/Consistency', strings.aboutConsistency],
]);

export const overview: readonly OverviewSection[] = [...sections, rest].map(({ title, members }) => ({
  title,
  entries: members.flatMap((member) => entryOf(member) ?? []),
}));

/** A member such as `raft/Consistency` leads to that group of the topic's runs. */
function entryOf(member: string): OverviewEntry | undefined {
  const [id = '', part] = member.split('/');
  const topic = contents.topics.find((one) => one.id === id);
  if (topic === undefined) return undefined;
  if (part === undefined) return { ...topic, address: topicAddress(id) };
  const runs = contents.protocols.find((one) => one.id === id)?.runs.filter(({ section }) => section === part) ?? [];
  const title = `${topic.title}: ${runs[0]?.heading ?? part}`;
  return {
    id,
    address: topicAddress(id, part),
    title,
    short: SHORT_OF_PART.get(member) ?? '',
    scene: runs[0]?.path ?? '',
  };
}
