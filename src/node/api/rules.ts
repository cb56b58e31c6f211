import { listed, quote } from '../../core/base/sentences.ts';
import { needText } from '../../core/rules/listing.ts';
import { mistakesOf } from '../../core/sim/changes/rule-changes.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { load } from '../../protocols/loading.ts';
import { protocolIds } from '../../protocols/registry.ts';
import { InputError } from './input-error.ts';
import { topicSuggestion } from './topic-suggestion.ts';
import type { Rule } from './types.ts';

export async function openProtocol(name: unknown): Promise<ProtocolDefinition> {
  if (typeof name !== 'string') throw new InputError('name a protocol, such as raft');
  const protocol = await load(name.trim().toLowerCase());
  if (protocol === undefined)
    throw new InputError(`${quote(name)} is not a protocol${listed(protocolIds)}${topicSuggestion(name, protocolIds)}`);
  return protocol;
}

export function describeRules(protocol: ProtocolDefinition): readonly Rule[] {
  return (protocol.listing ?? []).flatMap(({ heading, lines, needs }) =>
    lines
      .filter((line) => typeof line !== 'string')
      .map((rule) => ({
        id: rule.id,
        text: rule.says,
        expression: rule.is,
        facts: rule.facts.map(({ name }) => name),
        meanings: Object.fromEntries(rule.facts.map(({ name, meaning }) => [name, meaning])),
        gives: rule.gives,
        when: heading,
        ...(needs && { needs: needText(needs) }),
        source: rule.source,
        ...(rule.leftOut !== undefined && { leftOut: rule.leftOut }),
        mistakes: mistakesOf(rule, protocol).map(({ title, text }) => ({ title, expression: text })),
      })),
  );
}
