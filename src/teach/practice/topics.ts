/** The topics that have practice, each loaded when it is needed. */

import { present } from '../../core/base/assert.ts';
import type { QuestionKind } from '../../core/sim/protocol/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { load } from '../../protocols/loading.ts';
import { protocolIds } from '../../protocols/registry.ts';

export interface PracticeTopic {
  readonly protocol: ProtocolDefinition;
  readonly kinds: readonly QuestionKind[];
}

const files = new Map(
  Object.entries(import.meta.glob<Pick<PracticeTopic, 'kinds'>>('../../protocols/*/*-practice.ts')).map(
    ([path, file]) => [/([^/]+)-practice\.ts$/.exec(path)?.[1], file],
  ),
);

export const practiceTopics: readonly string[] = protocolIds.filter((id) => files.has(id));

/** undefined if the topic has no practice. */
export async function loadPractice(id: string): Promise<PracticeTopic | undefined> {
  const file = files.get(id);
  if (file === undefined) return undefined;
  const [protocol, { kinds }] = await Promise.all([load(id), file()]);
  return { protocol: present(protocol, `protocol ${id}`), kinds };
}

/** With only these kinds; undefined if it lacks one. */
export function withKinds({ protocol, kinds }: PracticeTopic, ids: readonly string[]): PracticeTopic | undefined {
  const chosen = ids.flatMap((id) => kinds.find((kind) => kind.id === id) ?? []);
  return chosen.length === ids.length ? { protocol, kinds: chosen } : undefined;
}
