/** Grades for answers to exercises and lessons. */
import { list } from '../language.ts';

export const answersToLessons = 'Answers to lessons and homework';
export const whoSolvedWhat = 'Who solved what';
export const withSet = (homework: string, number: string) => `${homework} (set ${number})`;
export const saveAsCsv = 'Save as CSV';
export const saveWithSemicolons = 'Save with semicolons';
export const aboutSemicolons = 'For a spreadsheet that writes 0,5 with a comma, such as Excel in German or Spanish';
export const savingWaits = 'You can save the table when all answers are checked.';
export const noAnswersFound = 'No answers were found.';
export const atTheEnd =
  'At the end of a lesson or of practice homework, learners copy their answers as a link or save them as a file. Paste the links here, or open the files.';
export const linksOfAnswersToLessons = 'Links of answers to lessons and homework';
export const addTheseAnswers = 'Add these answers';
export const openAnswerFiles = 'Open answer files…';
export const removeTheseAnswers = 'Remove these answers';
export const learner = 'Learner';
export const solved = 'Solved';
export const yes = 'yes';
export const no = 'no';
export const notDecided = 'not decided';
export const gradeAnswers = 'Grade answers';
export const exercise = 'Exercise';
export const n1TheExercise = '1. The exercise';
export const itsClaimsFaultsAndSeeds =
  'Answers are checked with the claims, faults and seeds of this exercise. A learner can change only what the task allows.';
export const openAFile = 'Open a file…';
export const linkOfTheExercise = 'Link of the exercise';
export const orPasteItsLink = 'or paste its link';
export const useTheLink = 'Use the link';
export const ours = 'Examples:';
export const answers = 'Answers';
export const n2TheAnswers = '2. The answers';
export const filesAFolder =
  'Add files, a folder, or links. Put each link on its own line, after the name of the learner. The answers stay in this browser.';
export const linksOfAnswers = 'Links of answers';
export const answer = 'Answer';
export const addTheLinks = 'Add the links';
export const openFiles = 'Open files…';
export const openAFolder = 'Open a folder…';
export const removeAll = 'Remove all';
export const grades = 'Marks';
export const n3TheGrades = '3. The marks';
export const chooseTheExerciseThatThese = 'Choose the exercise that these answers belong to.';
export const claimsHold = 'Claims hold';
export const details = 'Details';
export const failingRun = 'Failing run';
export const step = (step: number) => `Step ${step}`;
export const question = (number: number) => `Question ${number}`;
export const of = (value: number, steps: number) => `${value} of ${steps}`;
export const gradingAnswerOf = (rows: number, handedIn: number) => `Marking answer ${rows} of ${handedIn}…`;
export const ofSolved = (solved: number, rows: number) => `${solved} of ${rows} solved`;
export const ofSolvedAndUndecided = (solved: number, rows: number, undecided: number) =>
  `${solved} of ${rows} solved, ${undecided} not decided`;
export const openTheFailingRun = (name: string) => `Open the failing run of ${name}`;
export const onlyTheFirstAnswersAre = (mostAnswers: number) => `Only the first ${mostAnswers} answers are marked.`;
export const partOfAnExercise = (part: string) =>
  `${part === 'claims' ? 'the claims' : part === 'code' ? 'the code' : part === 'processes' ? 'the processes' : part === 'clients' ? 'the clients' : part === 'seed' ? 'the seed' : part === 'duration' ? 'the duration' : part === 'network' ? 'the network' : part === 'model' ? 'the system model' : part === 'options' ? 'the options' : part === 'goal' ? 'the goal' : part === 'initial' ? 'the initial state' : part === 'workload' ? 'the operations of clients' : part === 'faults' ? 'the faults' : 'the broken rules'}`;
export const changedInVain = (parts: readonly string[]) => `Changed ${list(parts)}: the teacher’s version counts.`;
export const isTooLarge = (name: string, mebibytes: number) => `${name} is larger than ${mebibytes} MiB`;
export const savedInThisBrowser = 'The table is saved in this browser only.';
export const restoreAnswers = 'Restore the removed answers';
export const collectedBelow = (table: string) =>
  `Answers to lessons and homework are collected below, under “${table}”.`;
