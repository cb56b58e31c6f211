/** The teacher's choice of topics, and of the kinds of question in each. */

import { useRef, useState } from 'react';
import * as strings from '#strings/practice-page.ts';
import { isOffered } from '../../../core/questions/practice.ts';
import { type HomeworkPart, MAX_HOMEWORK } from '../../../teach/practice/addresses.ts';
import { defaultKinds, loadPractice, type PracticeTopic } from '../../../teach/practice/topics.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { NotFetched } from '../../../views/ui/lazy.tsx';
import { Select } from '../../../views/ui/select.tsx';
import { Button } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { kindGroups, topicGroups } from './groups.ts';
import styles from './practice.module.css';

export interface ChosenTopic {
  readonly topic: PracticeTopic;
  readonly part: HomeworkPart;
}

export function withDefaultKinds(topic: PracticeTopic): ChosenTopic {
  return { topic, part: { topic: topic.protocol.id, kinds: defaultKinds(topic.kinds).map(({ id }) => id) } };
}

interface TopicChoiceProps {
  readonly chosen: readonly ChosenTopic[];
  /** It takes an update, because the choice may change while an added topic loads. */
  readonly onChange: (update: (chosen: readonly ChosenTopic[]) => readonly ChosenTopic[]) => void;
}

export function TopicChoice({ chosen, onChange }: TopicChoiceProps) {
  const menu = useRef<HTMLSelectElement>(null);
  const [failure, setFailure] = useState<NotFetched>();
  if (failure !== undefined) throw failure;
  const others = topicGroups(chosen.map(({ topic }) => topic.protocol.id));
  const add = async (id: string) => {
    const added = await loadPractice(id).catch((cause) => setFailure(new NotFetched(cause)));
    if (added) onChange((all) => [...all.filter(({ part }) => part.topic !== id), withDefaultKinds(added)]);
  };
  const remove = (removed: ChosenTopic) => {
    onChange((all) => all.filter((one) => one !== removed));
    menu.current?.focus();
  };
  return (
    <>
      {chosen.map((own) => (
        <KindChoice
          key={own.part.topic}
          {...own}
          onChange={(part) => onChange((all) => all.map((one) => (one === own ? { ...own, part } : one)))}
          onRemove={chosen.length > 1 ? () => remove(own) : undefined}
        />
      ))}
      <div className={styles.answers}>
        <label className={styles.field}>
          {strings.anotherTopic}
          <Select ref={menu} choices={others.map(({ title, members }) => ({ title, choices: members }))} />
        </label>
        <Button
          disabled={others.length === 0 || chosen.length >= MAX_HOMEWORK}
          onClick={() => void add(menu.current?.value ?? '')}
        >
          {strings.addTopic}
        </Button>
      </div>
    </>
  );
}

interface KindChoiceProps extends ChosenTopic {
  readonly onChange: (part: HomeworkPart) => void;
  readonly onRemove: (() => void) | undefined;
}

function KindChoice({ topic: { protocol, kinds }, part, onChange, onRemove }: KindChoiceProps) {
  // A retired kind is shown only if the link has it, and stays when it is unchecked.
  const [shown] = useState(() => kinds.filter((kind) => isOffered(kind) || part.kinds.includes(kind.id)));
  const toggle = (toggled: string) =>
    onChange({
      ...part,
      kinds: shown.map(({ id }) => id).filter((id) => part.kinds.includes(id) !== (id === toggled)),
    });
  return (
    <fieldset className={styles.part} aria-label={protocol.title}>
      <div className={styles.standing}>
        <h3 className={styles.topic}>{protocol.title}</h3>
        {onRemove && (
          <button type="button" className={styles.quiet} onClick={onRemove}>
            {strings.removeTopic}
          </button>
        )}
      </div>
      {kindGroups(shown).map(({ title, members }) => (
        <fieldset key={title} className={styles.answers}>
          <legend className={styles.note}>{title}</legend>
          {members.map((kind) => (
            <Checkbox
              key={kind.id}
              className={styles.choice}
              lang={langOf(`protocol:${protocol.id}`)}
              checked={part.kinds.includes(kind.id)}
              disabled={part.kinds.join() === kind.id}
              onChange={() => toggle(kind.id)}
            >
              {kind.title}
            </Checkbox>
          ))}
        </fieldset>
      ))}
    </fieldset>
  );
}
