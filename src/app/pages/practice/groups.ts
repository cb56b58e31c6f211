/** Every list of topics or of kinds has the exam questions first, and then the short ones. */

import * as strings from '#strings/practice-page.ts';
import { isExam, type QuestionKind } from '../../../core/questions/practice.ts';
import { contents, type ProtocolContents } from '../../../teach/contents.ts';

interface Group<Member> {
  readonly title: string;
  readonly isShort: boolean;
  readonly members: readonly Member[];
}

export function kindGroups(kinds: readonly QuestionKind[]): readonly Group<QuestionKind>[] {
  return groupsOf(kinds, isExam);
}

/** The topics that offer practice, without those in `except`. */
export function topicGroups(except: readonly string[] = []): readonly Group<ProtocolContents>[] {
  const topics = contents.protocols.filter(({ id, practice }) => practice.length > 0 && !except.includes(id));
  return groupsOf(topics, ({ practice }) => practice.some((kind) => kind.isExam));
}

function groupsOf<Member>(all: readonly Member[], isOfExam: (member: Member) => boolean): readonly Group<Member>[] {
  return [
    { title: strings.examQuestions, isShort: false, members: all.filter(isOfExam) },
    { title: strings.shortQuestions, isShort: true, members: all.filter((member) => !isOfExam(member)) },
  ].filter(({ members }) => members.length > 0);
}
