/** Our topics: the file `ID.topic` in the folder of each protocol. */
import { valueOrThrow } from '../core/base/result.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { EMPTY_TOPIC, parseTopic, type TopicFile } from './topic-file.ts';

const files: Readonly<Record<string, string>> = import.meta.glob('./*/*.topic', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** By the id of the protocol. */
export const topicFiles: ReadonlyMap<string, TopicFile> = new Map(
  Object.entries(files).map(([file, text]) => [
    file.replace(/^.*\/|\.topic$/g, ''),
    valueOrThrow(parseTopic(text), file),
  ]),
);

/** A protocol without a topic file has a page with its summary and its runs. */
export function topicOf({ id, summary }: Pick<ProtocolDefinition, 'id' | 'summary'>): TopicFile {
  return topicFiles.get(id) ?? { ...EMPTY_TOPIC, idea: summary };
}
